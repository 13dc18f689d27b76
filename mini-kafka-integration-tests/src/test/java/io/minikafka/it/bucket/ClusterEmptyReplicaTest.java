package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.bucket.core.ObjectKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica that has lost records, in a cluster with a bucket. */
@Timeout(180)
@Tag("long")
final class ClusterEmptyReplicaTest {
    @TempDir
    private Path folder;

    @Test
    void aPartitionWhoseDiskIsGoneHasNoLeaderUntilAnOperatorDecides() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            startWithRecords(nodes);
            nodes.createTopic("unused", "2", "");
            nodes.stop(2);

            ClusterNodes.delete(nodes.data(2));
            nodes.start(2);

            eventually().until(() -> nodes.partition(1, "unused").get("leader").asInt() == 2);
            assertThat(nodes.call(1, "electLeaders", "{partitions:[{topic:'kept',partition:0}],preferred:false}")
                            .toString())
                    .contains("are empty, and the bucket may have its records");
            assertOfflineUntilDecided(nodes);
        }
    }

    @Test
    void theSameHoldsForAPartitionWhoseDirectoryIsGone() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            startWithRecords(nodes);
            nodes.stop(2);
            assertThat(nodes.call(1, "saveBucket", "{}").toString()).contains("kept-0 (it has no leader)");

            ClusterNodes.delete(nodes.data(2).resolve("kept-0"));
            ClusterNodes.delete(nodes.data(2).resolve("dropped-0"));
            nodes.start(2);

            assertOfflineUntilDecided(nodes);
        }
    }

    @Test
    void anEmptyReplicaIsNotElectedBecauseTheRestorePointsCannotBeRead() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            startWithRecords(nodes);
            while (nodes.newestPoint().isFull()) { // without a later one, the bucket would just be empty
                nodes.produce(2, "kept", "c");
                nodes.save(1);
            }
            nodes.stop(2);
            nodes.stop(1);
            ClusterNodes.delete(nodes.data(2));
            Files.delete(folder.resolve("bucket")
                    .resolve(ObjectKeys.point(nodes.newestPoint().full())));

            nodes.start(1, 2);

            nodes.awaitFault(1, "the next restore point has to be full", "its replica on broker 2 is empty");
            assertThat(nodes.partition(1, "kept").get("leader").asInt()).isEqualTo(-1);
        }
    }

    /** With the long interval, no round can take a partition out of service in time. */
    private static void startWithRecords(ClusterNodes nodes) {
        nodes.setAll("bucket.interval.ms", "3600000");
        nodes.start(1, 2);
        for (String topic : List.of("kept", "dropped")) {
            nodes.createTopic(topic, "2", "");
            nodes.produce(2, topic, "a", "b");
        }
        nodes.save(1);
    }

    private static void assertOfflineUntilDecided(ClusterNodes nodes) throws IOException {
        eventually().until(() -> {
            assertThat(nodes.call(2, "produce", ClusterNodes.records("kept", "x"))
                            .findValue("error"))
                    .isNotNull();
            return !nodes.describe(1).get("faults").isEmpty();
        });
        nodes.awaitFault(1, "broker 2", "restore --partition kept-0", "restore --partition dropped-0", "--accept-loss");

        nodes.stop(2);
        nodes.restore(2, "--partition", "kept-0");
        nodes.restore(2, "--partition", "dropped-0", "--accept-loss", "--yes");
        nodes.start(2);

        nodes.produce(1, "kept", "c");
        nodes.produce(1, "dropped", "c");
        assertThat(nodes.values(1, "kept")).containsExactly("a", "b", "c");
        assertThat(nodes.values(1, "dropped")).containsExactly("c");
        nodes.save(1);
        assertThat(nodes.describe(1).get("faults")).isEmpty();
        assertThat(nodes.describe(1).get("warnings").toString())
                .contains("dropped-0")
                .doesNotContain("kept-0");
    }

    @Test
    void afterAnUncleanElectionTheLogWinsUnlessItIsEmpty() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.startWithOneController();
            nodes.createTopic("short", "2,3", "'min.insync.replicas':'1'");
            nodes.createTopic("empty", "2,3", "'min.insync.replicas':'1'");
            nodes.produce(1, "short", "both");
            nodes.stop(3);
            nodes.produce(1, "short", "lost");
            nodes.produce(1, "empty", "saved");
            nodes.stop(2);
            nodes.start(3);

            nodes.insist(1, "electLeaders", "{partitions:[{topic:'short',partition:0}],preferred:false}");
            nodes.produce(1, "short", "new");
            assertThat(nodes.call(1, "electLeaders", "{partitions:[{topic:'empty',partition:0}],preferred:false}")
                            .toString())
                    .contains("are empty");
            assertThat(nodes.call(1, "saveBucket", "{}").toString()).contains("restore --partition empty-0");
            nodes.start(2);
            nodes.save(1);
            assertAcceptedLossEndsOnFollower(nodes);

            assertThat(nodes.values(1, "empty")).containsExactly("saved");
            Matcher time = Pattern.compile("short-0 has lost.*restore --copy --accept-incomplete --at ([^\"]+)")
                    .matcher(nodes.describe(1).get("warnings").toString());
            assertThat(time.find()).isTrue();
            nodes.stop(2, 3);
            nodes.stop(1);
            assertThat(copied(nodes, "--copy")).containsExactly("both", "new");
            assertThat(copied(nodes, "--copy", "--accept-incomplete", "--at", time.group(1)))
                    .containsExactly("both", "lost");
        }
    }

    /** Otherwise it would cover a later loss, of which no operator knows. */
    private static void assertAcceptedLossEndsOnFollower(ClusterNodes nodes) throws IOException {
        Path accepted = nodes.data(3).resolve("bucket.json");
        eventually().until(() -> nodes.partition(1, "empty").get("isr").size() == 2);
        nodes.stop(3);
        ClusterNodes.delete(nodes.data(3).resolve("empty-0"));
        nodes.restore(3, "--partition", "empty-0", "--accept-loss", "--yes");
        assertThat(accepted).content().contains("empty-0");

        nodes.start(3);

        eventually().untilAsserted(() -> assertThat(accepted).content().doesNotContain("empty-0"));
        assertThat(nodes.partition(1, "empty").get("leader").asInt()).isEqualTo(2);
        nodes.save(1);
    }

    private static List<String> copied(ClusterNodes nodes, String... flags) throws IOException {
        ClusterNodes.delete(nodes.data(1));
        nodes.set(1, "controller.quorum.voters", null);
        nodes.set(1, "cluster.joinable", null);
        nodes.set(1, "bucket.url", nodes.url());
        nodes.restore(1, flags);
        nodes.set(1, "bucket.url", "");
        nodes.start(1);
        List<String> values = nodes.values(1, "short");
        nodes.stop(1);
        return values;
    }
}

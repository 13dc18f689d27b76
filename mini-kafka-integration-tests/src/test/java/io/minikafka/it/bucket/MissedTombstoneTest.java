package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica that missed a tombstone would keep the deleted key, and save it to the bucket when it leads. */
@Timeout(180)
final class MissedTombstoneTest {
    @TempDir
    private Path folder;

    @Test
    void leaderAndFollowerKeepATombstoneUntilAllReplicasAreInSync() {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.setAll("log.cleaner.backoff.ms", "50");
            startWithAPrice(nodes);
            nodes.stop(3);
            eventually().until(() -> nodes.partition(1, "prices").get("isr").size() == 2);
            nodes.awaitMetadata();
            writeKey(nodes, "null");

            compactThreeTimes(nodes, 1, 2);

            assertThat(segments(nodes, 1)).contains("deleted key").doesNotContain("old price");
            assertThat(segments(nodes, 2)).contains("deleted key").doesNotContain("old price");
            nodes.start(3);
            compactUntilGone(nodes, "deleted key", 1, 2, 3);
        }
    }

    /** A new replica could otherwise copy the price from broker 1, and the rest of the log from the next leader. */
    @Test
    void followersKeepATombstoneWhileTheLeaderHasTheDeletedValue() {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.set(1, "log.cleaner.backoff.ms", "3600000");
            nodes.set(2, "log.cleaner.backoff.ms", "50");
            nodes.set(3, "log.cleaner.backoff.ms", "50");
            startWithAPrice(nodes);
            writeKey(nodes, "null");

            compactThreeTimes(nodes, 2, 3);

            assertThat(nodes.partition(1, "prices").get("isr")).hasSize(3);
            assertThat(segments(nodes, 1)).contains("old price");
            assertThat(segments(nodes, 2)).contains("deleted key").doesNotContain("old price");
            assertThat(segments(nodes, 3)).contains("deleted key").doesNotContain("old price");
            nodes.stop(1);
            nodes.set(1, "log.cleaner.backoff.ms", "50");
            nodes.start(1);
            compactUntilGone(nodes, "deleted key", 1, 2, 3);
        }
    }

    @Test
    void aReplicaConfirmsItsCompactionOnlyForTheTopicAndTheReplicasThatItKnows() {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.start(1, 2, 3);
            nodes.createTopic("prices", "1", "'cleanup.policy':'compact'");
            nodes.produce(1, "prices", "not compacted");
            String id = nodes.insist(1, "metadata", "{topics:['prices']}")
                    .findPath("topicId")
                    .asText();

            assertThat(isCompacted(nodes, 1, id, 0, 0)).isTrue();
            assertThat(isCompacted(nodes, 1, id, 0, 1)).isFalse();
            assertThat(isCompacted(nodes, 1, id, 1, 0)).isFalse();
            assertThat(isCompacted(nodes, 1, "other", 0, 0)).isFalse();
            assertThat(isCompacted(nodes, 2, id, 0, 0)).isFalse();
        }
    }

    private static boolean isCompacted(ClusterNodes nodes, int broker, String topicId, int epoch, long offset) {
        String params = "{topic:'prices',partition:0,topicId:'" + topicId + "',partitionEpoch:" + epoch + ",offset:"
                + offset + "}";
        return nodes.insist(broker, "checkCompaction", params).get("compacted").asBoolean();
    }

    private static void startWithAPrice(ClusterNodes nodes) {
        nodes.start(1, 2, 3);
        nodes.createTopic(
                "prices",
                "1,2,3",
                "'cleanup.policy':'compact','segment.ms':'1','delete.retention.ms':'0','min.cleanable.dirty.ratio':'0'");
        writeKey(nodes, "'old price'");
    }

    private static void compactThreeTimes(ClusterNodes nodes, int... brokers) {
        for (int pass = 0; pass < 3; pass++) {
            nodes.produce(1, "prices", "superseded");
            compactUntilGone(nodes, "superseded", brokers);
        }
    }

    private static void writeKey(ClusterNodes nodes, String value) {
        nodes.insist(
                1,
                "produce",
                "{acks:'all',partitions:[{topic:'prices',partition:0,records:[{key:'deleted key',value:" + value
                        + "}]}]}");
    }

    private static void compactUntilGone(ClusterNodes nodes, String text, int... brokers) {
        eventually().untilAsserted(() -> {
            nodes.produce(1, "prices", "filler");
            for (int id : brokers) {
                assertThat(segments(nodes, id)).doesNotContain(text);
            }
        });
    }

    /** Reads again if the cleaner has replaced a file meanwhile. */
    private static String segments(ClusterNodes nodes, int id) {
        File directory = nodes.data(id).resolve("prices-0").toFile();
        return eventually()
                .ignoreException(NoSuchFileException.class)
                .until(
                        () -> {
                            Set<String> names = Set.copyOf(List.of(directory.list()));
                            StringBuilder text = new StringBuilder();
                            for (String name : names) {
                                text.append(Files.readString(
                                        directory.toPath().resolve(name), StandardCharsets.ISO_8859_1));
                            }
                            return Optional.of(text.toString())
                                    .filter(read -> names.equals(Set.copyOf(List.of(directory.list()))));
                        },
                        Optional::isPresent)
                .orElseThrow();
    }
}

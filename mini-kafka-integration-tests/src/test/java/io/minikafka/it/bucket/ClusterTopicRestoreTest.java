package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.feature.bucket.core.ObjectKeys;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code topics restore} in a cluster of three brokers. */
@Timeout(180)
@Tag("slow")
final class ClusterTopicRestoreTest {
    @TempDir
    private Path folder;

    private ClusterNodes nodes;

    @BeforeEach
    void start() {
        nodes = new ClusterNodes(folder, 3);
        nodes.start(1, 2, 3);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void otherLeadersContinueAnInterruptedRestore() throws IOException {
        succeeds("topics create orders --partitions 3 -c segment.bytes=1024");
        for (int i = 0; i < 15; i++) {
            nodes.insist(
                    1,
                    "produce",
                    "{forward:true,acks:'all',partitions:[{topic:'orders',partition:%d,records:[{value:'%s'}]}]}"
                            .formatted(i % 3, i + "v".repeat(900)));
        }
        succeeds("topics trim orders --before 1 --yes");
        List<String> groups = List.of("a", "b");
        groups.forEach(group -> succeeds("groups reset-offsets " + group + " --topic orders --to 2 --yes"));
        List<String> before = succeeds("consume orders --json").lines().toList();
        long savedMs = nodes.save(1);
        String restore = "topics restore orders --at " + Instant.ofEpochMilli(savedMs);
        succeeds("topics delete orders --yes");
        List<Path> lost;
        try (Stream<Path> all = Files.walk(folder.resolve("bucket/segments"))) {
            lost = all.filter(file -> file.getFileName().toString().startsWith("%020d".formatted(3)))
                    .toList();
        }
        for (Path object : lost) {
            Files.move(object, folder.resolve("aside-" + lost.indexOf(object)));
        }

        assertThat(run(restore).err()).contains("offsets 3 to 3 of orders-");
        for (Path object : lost) {
            Files.createSymbolicLink(object, object); // an error of the store, which the restore waits out
        }
        CompletableFuture<String> command =
                CompletableFuture.supplyAsync(() -> succeeds(restore), task -> new Thread(task).start());
        JsonNode id = nodes.insist(1, "restoreTopic", "{topic:'orders',atMs:" + savedMs + "}")
                .get("restoreId");
        eventually(() -> assertThat(nodes.insist(1, "describeTopicRestore", "{restoreId:" + id + "}")
                        .get("waitingFor")
                        .asText())
                .contains("segments/"));
        nodes.stop(1); // the driver
        assertThat(command).isNotDone();
        for (Path object : lost) {
            Files.move(folder.resolve("aside-" + lost.indexOf(object)), object, StandardCopyOption.ATOMIC_MOVE);
        }
        assertThat(command.join()).contains("3 partitions", "groups a, b");

        assertThat(succeeds("consume orders --json").lines()).hasSize(12).containsExactlyInAnyOrderElementsOf(before);
        assertThat(nodes.partition(2, "orders").get("replicas")).hasSize(3);
        groups.forEach(group -> assertThat(nodes.insist(2, "offsetFetch", "{forward:true,groupId:'" + group + "'}")
                        .findValuesAsText("offset"))
                .containsExactly("2", "2", "2"));
    }

    @Test
    void aTransactionThatLackedOnlyItsMarkerIsCommittedUnlessTheLogsMayBeOfDifferentMoments() throws IOException {
        nodes.createTopic("other", "1", "");
        nodes.createTopic("orders", "1,3", "'min.insync.replicas':'2'");
        JsonNode producer = nodes.insist(1, "initProducerId", "{forward:true,transactionalId:'t'}");
        String sender = "{forward:true,transactionalId:'t',producerId:%s,producerEpoch:%s,"
                .formatted(producer.get("producerId"), producer.get("producerEpoch"));
        nodes.insist(
                1,
                "produce",
                sender + "partitions:[{topic:'orders',partition:0,baseSequence:0,records:[{value:'paid'}]}]}");
        nodes.stop(3); // the marker cannot be committed now
        nodes.insist(1, "endTxn", sender + "committed:true}");
        long decidedMs = System.currentTimeMillis();
        eventually(
                () -> assertThat(nodes.describe(1).get("savedUpToMs").asLong()).isGreaterThan(decidedMs));
        assertThat(nodes.insist(1, "describeTransactions", "{forward:true,transactionalIds:['t']}")
                        .toString())
                .contains("prepareCommit");

        succeeds("topics restore orders --at latest --as copy");

        assertThat(committedValues("copy")).containsExactly("paid");

        savedChange();
        long lost = savedChange().number();
        Instant at = Instant.ofEpochMilli(savedChange().timeMs());
        Files.delete(folder.resolve("bucket").resolve(ObjectKeys.point(lost)));
        succeeds("topics restore orders --as unsure --accept-incomplete --at " + at);
        assertThat(committedValues("unsure")).isEmpty();
    }

    private PointHead savedChange() throws IOException {
        nodes.produce(1, "other", "v");
        long changedMs = System.currentTimeMillis();
        eventually(
                () -> assertThat(nodes.describe(1).get("savedUpToMs").asLong()).isGreaterThan(changedMs));
        return nodes.newestPoint();
    }

    private List<String> committedValues(String topic) {
        return nodes.insist(
                        1,
                        "fetch",
                        "{forward:true,format:'json',isolationLevel:'read_committed',partitions:[{topic:'" + topic
                                + "',partition:0,offset:0}]}")
                .findValuesAsText("value");
    }

    private Ran run(String command) {
        return CliTestBase.run((command + " --bootstrap-server 127.0.0.1:" + nodes.port(2)).split(" ", -1));
    }

    private String succeeds(String command) {
        Ran ran = run(command);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out();
    }
}

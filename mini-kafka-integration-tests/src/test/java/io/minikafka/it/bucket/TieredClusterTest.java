package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tiered partition whose replicas and leader change. */
@Timeout(180)
final class TieredClusterTest {
    @TempDir
    private Path folder;

    @Test
    void aNewReplicaCopiesOnlyTheLocalLogAndServesAllRecordsAsTheLeader() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.setAll("log.retention.check.interval.ms", "50");
            nodes.setAll("bucket.interval.ms", "3600000");
            nodes.start(1, 2, 3);
            nodes.createTopic("clicks", "1,2", TieredTopic.CONFIGS);
            nodes.produce(1, "clicks", "a", "b");
            awaitLocalStart(nodes, 1, 2);
            awaitLocalStart(nodes, 2, 2);

            nodes.insist(1, "reassignPartitions", "{partitions:[{topic:'clicks',partition:0,replicas:[3]}]}");
            eventually().until(() -> nodes.partition(3, "clicks").get("leader").asInt() == 3);
            nodes.awaitMetadata();
            assertThat(segments(nodes, 3)).containsExactly("%020d.log".formatted(2));
            nodes.produce(3, "clicks", "c");
            awaitLocalStart(nodes, 3, 3);

            assertThat(nodes.values(1, "clicks")).containsExactly("a", "b");
            assertThat(nodes.describe(1).get("warnings")).isEmpty();
            JsonNode trimmed = nodes.call(3, "deleteRecords", "{partitions:[{topic:'clicks',partition:0,offset:1}]}");
            assertThat(trimmed.at("/result/partitions/0/logStartOffset").asLong())
                    .as("%s", trimmed)
                    .isEqualTo(1);

            nodes.stop(3);
            nodes.start(3);
            JsonNode earliest =
                    nodes.insist(3, "listOffsets", "{partitions:[{topic:'clicks',partition:0,timestamp:'earliest'}]}");
            assertThat(earliest.at("/partitions/0/offset").asLong()).isEqualTo(1);
        }
    }

    @Test
    void aReplicaThatNeverHadTheOldRecordsRefusesThoseOfAnotherHistory() {
        try (ClusterNodes nodes = new ClusterNodes(folder, 4)) {
            startWithOneController(nodes);
            nodes.createTopic("clicks", "2,3,4", TieredTopic.CONFIGS + ",'min.insync.replicas':'1'");
            nodes.stop(4);
            nodes.produce(1, "clicks", "common");
            nodes.stop(3);
            nodes.produce(1, "clicks", "first history");
            awaitLocalStart(nodes, 2, 2);
            nodes.start(4);
            eventually().until(() -> nodes.partition(1, "clicks").get("isr").size() == 2);
            nodes.stop(4);
            replaceLeader(nodes, 2, 3);
            nodes.produce(1, "clicks", "second history");
            awaitLocalStart(nodes, 3, 2);

            replaceLeader(nodes, 3, 4);

            eventually()
                    .untilAsserted(
                            () -> assertThat(nodes.call(1, "saveBucket", "{}").toString())
                                    .contains("unclean election", "topics trim"));
            for (int offset : List.of(0, 1)) {
                String fetch = "{format:'json',partitions:[{topic:'clicks',partition:0,offset:" + offset + "}]}";
                eventually()
                        .untilAsserted(
                                () -> assertThat(nodes.call(4, "fetch", fetch).toString())
                                        .contains("KAFKA_STORAGE_ERROR", "unclean election"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaWhoseStartWasDroppedCopiesTheRecordsBeforeIt(boolean isEmpty) {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            startWithOneController(nodes);
            nodes.createTopic("clicks", "2,3", "'min.insync.replicas':'1'");
            nodes.produce(1, "clicks", "common");
            nodes.stop(3);
            nodes.produce(1, "clicks", "dropped");
            nodes.insist(2, "deleteRecords", "{partitions:[{topic:'clicks',partition:0,offset:2}]}");
            if (!isEmpty) {
                nodes.produce(1, "clicks", "dropped too");
            }
            replaceLeader(nodes, 2, 3);
            nodes.produce(1, "clicks", "new");

            nodes.start(2);
            eventually().until(() -> nodes.partition(1, "clicks").get("isr").size() == 2);
            nodes.stop(3);

            eventually()
                    .untilAsserted(() -> assertThat(nodes.values(1, "clicks")).containsExactly("common", "new"));
        }
    }

    private static void startWithOneController(ClusterNodes nodes) {
        nodes.setAll("log.retention.check.interval.ms", "50");
        nodes.setAll("bucket.interval.ms", "3600000");
        nodes.startWithOneController();
    }

    private static void replaceLeader(ClusterNodes nodes, int leader, int outOfSync) {
        nodes.stop(leader);
        nodes.start(outOfSync);
        nodes.insist(1, "electLeaders", "{partitions:[{topic:'clicks',partition:0}],preferred:false}");
        nodes.awaitMetadata();
    }

    private static void awaitLocalStart(ClusterNodes nodes, int id, long offset) {
        eventually().untilAsserted(() -> {
            nodes.save(id);
            assertThat(segments(nodes, id)).containsExactly("%020d.log".formatted(offset));
        });
    }

    private static String[] segments(ClusterNodes nodes, int id) {
        return nodes.data(id).resolve("clicks-0").toFile().list((directory, name) -> name.endsWith(".log"));
    }
}

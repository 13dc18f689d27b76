package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that cannot save say why, and claim nothing. */
@Timeout(180)
@Tag("process")
final class ClusterFaultsTest {
    @TempDir
    private Path folder;

    @Test
    void allBrokersNeedTheSameUrl() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.set(1, "bucket.url", "");
            nodes.start(1, 2);
            assertNothingIsSaved(nodes, "broker 1 has no bucket.url", "broker 2 has bucket.url=" + nodes.url());
            eventually()
                    .untilAsserted(() -> assertThat(nodes.call(2, "describeBucket", "{forwardTo:2}")
                                    .at("/result/faults")
                                    .toString())
                            .contains("broker 1 has no bucket.url"));

            nodes.stop(2);
            nodes.stop(1);
            nodes.set(1, "bucket.url", nodes.url());
            nodes.set(2, "bucket.url", "");
            nodes.start(1, 2);
            assertNothingIsSaved(nodes, "broker 2 has no bucket.url");

            nodes.stop(2);
            nodes.set(2, "bucket.url", nodes.url() + "-other");
            nodes.start(2);
            nodes.awaitFault(2, "broker 2 has bucket.url=" + nodes.url() + "-other");
            assertThat(nodes.call(2, "saveBucket", "{}").at("/error/message").asText())
                    .contains("the same value");

            nodes.stop(2);
            nodes.set(2, "bucket.url", nodes.url());
            nodes.start(2);
            nodes.save(2);
            assertThat(nodes.describe(2).get("faults")).isEmpty();
        }
    }

    private static void assertNothingIsSaved(ClusterNodes nodes, String... fault) throws IOException {
        for (int id = 1; id <= 2; id++) {
            nodes.awaitFault(id, fault);
            assertThat(nodes.call(id, "saveBucket", "{}").has("error")).isTrue();
        }
    }

    @Test
    void aSaveDoesNotClaimAcknowledgedRecordsAboveTheHighWatermark() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.start(1, 2, 3);
            nodes.createTopic("orders", "2,3", "'min.insync.replicas':'2','flush.policy':'os'");
            nodes.produce(1, "orders", "committed");
            nodes.stop(3);
            nodes.insist(1, "produce", "{acks:1,partitions:[{topic:'orders',partition:0,records:[{value:'x'}]}]}");

            assertThat(nodes.call(1, "saveBucket", "{timeoutMs:200}").toString())
                    .contains("within 200 ms");
            assertThat(nodes.call(1, "saveBucket", "{}").toString())
                    .contains("the last records of orders-0 may be unsaved");

            nodes.start(3);
            nodes.save(1);
        }
    }

    /** The URL leads through the working directory, so it names another directory in each process. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aDirectoryThatIsNotSharedIsNoBucket() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.setAll("bucket.url", "file:///proc/self/cwd/bucket");
            try (ProcessCluster processes = nodes.asProcesses()) {
                for (int id : List.of(1, 2)) {
                    Path own = Files.createDirectory(folder.resolve("machine-" + id));
                    processes.node(id).wrapper(List.of("env", "-C", own.toString()));
                }
                processes.start(1, 2);

                assertNothingIsSaved(nodes, "broker 2 does not see", "share that directory");
            }
        }
    }

    @Test
    void noReplicaIsCompactedBeyondWhatIsSaved() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.setAll("bucket.interval.ms", "3600000");
            nodes.setAll("log.cleaner.backoff.ms", "50");
            nodes.start(1, 2);
            nodes.createTopic(
                    "prices", "1,2", "'cleanup.policy':'compact','segment.ms':'1','min.cleanable.dirty.ratio':'0'");
            nodes.save(1);
            Path segment = nodes.data(2).resolve("prices-0/00000000000000000000.log");
            nodes.produce(1, "prices", "first");
            eventually().until(() -> {
                nodes.produce(1, "prices", "later");
                return segmentCount(segment.getParent()) >= 4;
            });

            eventually().during(Duration.ofSeconds(1)).until(() -> contains(segment, "first"));
            nodes.save(1);
            eventually().until(() -> !contains(segment, "first"));
        }
    }

    private static long segmentCount(Path partition) throws IOException {
        try (Stream<Path> files = Files.list(partition)) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    private static boolean contains(Path segment, String value) throws IOException {
        try {
            return Files.readString(segment, StandardCharsets.ISO_8859_1).contains(value);
        } catch (NoSuchFileException e) {
            return false; // compaction replaces it
        }
    }
}

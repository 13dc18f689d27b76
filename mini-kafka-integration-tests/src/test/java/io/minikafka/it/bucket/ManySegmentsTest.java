package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Restores a tiered topic of many years, and runs its broker. docs/internals/bucket.md has the printed figures. */
@Tag("process")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class ManySegmentsTest {
    private static final int SAVE_TIMEOUT_MS = 600_000;
    private static final Pattern FULL_COLLECTION = Pattern.compile("Pause Full.*->(\\d+)M");

    @TempDir
    private Path folder;

    @Test
    void aPartitionWith60000RemoteSegmentsFitsIntoAHeapOf64Megabytes() throws Exception {
        restoreAndRun(1, 60_000, "-Xmx64m");
    }

    @Test
    @EnabledIfSystemProperty(named = "minikafka.million", matches = "true", disabledReason = "it takes minutes")
    void aMillionRemoteSegmentsFitIntoAHeapOf512Megabytes() throws Exception {
        restoreAndRun(25, 40_000, "-Xmx512m");
    }

    private void restoreAndRun(int partitions, int segmentsEach, String heap) throws Exception {
        String url = "bucket.url=" + generate(partitions, segmentsEach).toUri();
        Path data = folder.resolve("restored");
        List<String> program =
                new ArrayList<>(List.of(heap, "-Xms16m", "-XX:+ExitOnOutOfMemoryError", "-Xlog:gc:stderr"));
        program.addAll(BrokerProcess.classPathAndMain());
        List<String> words =
                List.of("restore", "--take-over", "--broker-id", "1", "--data-dir", data.toString(), "--set", url);

        long startNanos = System.nanoTime();
        try (BrokerProcess restore = BrokerProcess.launch(List.of(), program, folder, words)) {
            ProcessHandle.of(restore.pid())
                    .ifPresent(process -> process.onExit().join());
            assertThat(restore.awaitEnd()).as(restore.err()).isZero();
            report("restore with " + heap, restore, startNanos);
        }

        startNanos = System.nanoTime();
        try (BrokerProcess broker = BrokerProcess.start(program, data, "--set", url);
                RawClient client = broker.connect()) {
            client.socket.setSoTimeout(SAVE_TIMEOUT_MS);
            client.call("produce", ClusterNodes.records(TieredTopic.NAME, "new"))
                    .result();
            assertThat(client.call("saveBucket", "{timeoutMs:" + SAVE_TIMEOUT_MS + "}")
                            .result()
                            .has("savedUpToMs"))
                    .isTrue();
            awaitRecord(client, GeneratedSegments.READABLE_EVERY, "old");
            awaitRecord(client, segmentsEach, "new");
            report("broker with " + heap, broker, startNanos);
        }
    }

    private Path generate(int partitions, int segmentsEach) throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder, "log.retention.check.interval.ms=20").start("data")) {
            broker.call(
                    "createTopics",
                    "{topics:[{name:'" + TieredTopic.NAME + "',partitions:" + partitions + ",configs:{"
                            + TieredTopic.CONFIGS + "}}]}");
            new TieredTopic(broker).writeOld("old");
            broker.stop();
            new GeneratedSegments(broker.bucket).write(partitions, segmentsEach);
            return broker.bucket;
        }
    }

    private static void awaitRecord(RawClient client, long offset, String value) {
        String fetch =
                "{format:'json',partitions:[{topic:'" + TieredTopic.NAME + "',partition:0,offset:" + offset + "}]}";
        eventually(() -> assertThat(client.call("fetch", fetch)
                        .result()
                        .at("/partitions/0/records/0/value")
                        .asText())
                .isEqualTo(value));
    }

    private static void report(String what, BrokerProcess process, long startNanos) {
        int live = FULL_COLLECTION
                .matcher(process.err())
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .max()
                .orElse(0);
        System.out.println(what + ": " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)
                + " s, and up to " + live + " MB after a full collection");
    }
}

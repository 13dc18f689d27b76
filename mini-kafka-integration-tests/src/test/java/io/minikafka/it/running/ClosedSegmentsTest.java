package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The segments are in one partition, because opening that takes the most heap. */
@Tag("process")
@Timeout(600)
final class ClosedSegmentsTest {
    private static final int SEGMENTS = 200_000;

    private final List<String> program = Stream.concat(Stream.of("-Xmx256m"), BrokerProcess.classPathAndMain().stream())
            .toList();

    @Test
    void twoHundredThousandFitTheDefaultHeapWithoutAWarning(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        try (BrokerProcess broker = BrokerProcess.start(program, data)) {
            run(broker, "", "topics", "create", "orders", "-c", "retention.ms=-1");
            run(broker, "old", "produce", "orders");
            broker.terminate();
        }
        repeatFirstSegment(data.resolve("orders-0"));

        try (BrokerProcess broker = BrokerProcess.start(program, data)) {
            run(broker, "new", "produce", "orders");

            assertThat(run(broker, "", "consume", "orders", "--max", "1").lines())
                    .containsExactly("old");
            assertThat(run(broker, "", "consume", "orders", "--last", "2").lines())
                    .containsExactly("old", "new");
            assertThat(run(broker, "", "doctor"))
                    .containsPattern("ok +budgets +all have room; segments of broker 1 is 7\\d %");
            try (MiniKafkaAdmin admin = new MiniKafkaAdmin(
                    Map.of("bootstrap.servers", "127.0.0.1:" + broker.address().getPort()))) {
                assertThat(admin.rpc("describeBroker", "{}").join()).containsPattern("\"name\" ?: ?\"heap\"");
            }
        }
    }

    private static void repeatFirstSegment(Path partition) throws IOException {
        byte[] batch = Files.readAllBytes(SegmentFiles.path(partition, 0, SegmentFiles.LOG));
        for (long offset = 1; offset < SEGMENTS; offset++) {
            ByteBuffer.wrap(batch).putLong(offset);
            Files.write(SegmentFiles.path(partition, offset, SegmentFiles.LOG), batch);
            Files.createFile(SegmentFiles.path(partition, offset, SegmentFiles.INDEX));
            Files.createFile(SegmentFiles.path(partition, offset, SegmentFiles.TIME_INDEX));
        }
    }

    private static String run(BrokerProcess broker, String input, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--bootstrap-server", "127.0.0.1:" + broker.address().getPort(), "--timeout", "2m"));
        return CliTestBase.ok(CliTestBase.run(input, Terminals.NONE, all.toArray(String[]::new)))
                .out();
    }
}

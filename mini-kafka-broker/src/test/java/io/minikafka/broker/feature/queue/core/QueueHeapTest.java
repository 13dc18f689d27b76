package io.minikafka.broker.feature.queue.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures in a process of its own, where nothing else allocates. */
@Tag("slow")
final class QueueHeapTest {
    private static final int RECORDS = 100_000;

    @Test
    void aHundredThousandWaitingRecordsTakeAtMost16MegabytesWithTheirStoredState() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Measurement.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<Long> bytes = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .map(Long::valueOf)
                .toList();
        assertThat(process.waitFor()).isZero();
        System.out.println("bytes of heap: measured, estimated, measured when all are finished: " + bytes);

        assertThat(bytes.get(0)).isBetween(8_000_000L, 16_000_000L);
        assertThat(bytes.get(1)).as("the estimate").isBetween(bytes.get(0), bytes.get(0) * 5 / 4);
        assertThat(bytes.get(2)).as("when all are finished").isLessThan(500_000);
    }

    /** Each record has its own key and due time. */
    static final class Measurement {
        private Measurement() {}

        public static void main(String[] arguments) {
            TestQueue queue = new TestQueue(TestQueue.settings(true, 2_000, RECORDS), RECORDS);
            long before = usedBytes();
            queue.readAhead(
                    offset -> new ReadRecord(offset, (offset + 1) * 0x9E3779B97F4A7C15L, queue.wallMs + 1 + offset));
            long waiting = usedBytes() - before;
            long estimate = queue.partition.heapBytes() + queue.stored.bytes();
            long delayed = queue.counts().delayed();

            queue.wallMs += RECORDS;
            for (long first = 0; first < RECORDS; first += 1_000) {
                queue.acquire(1_000);
                queue.say(first, first + 999, AcknowledgeType.ACCEPT);
                queue.settle();
            }
            long finished = usedBytes() - before;
            if (delayed == RECORDS && queue.partition.finishedBefore() == RECORDS) {
                List.of(waiting, estimate, finished).forEach(System.out::println);
            }
        }

        private static long usedBytes() {
            ManagementFactory.getMemoryMXBean().gc();
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }
    }
}

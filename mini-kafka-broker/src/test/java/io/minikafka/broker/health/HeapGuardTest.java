package io.minikafka.broker.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeapGuardTest {
    private static final int STATUS = 7;

    private record Ended(int status, String output) {}

    private static Ended run(String collector, Class<?> program) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        collector,
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(process.waitFor(40, TimeUnit.SECONDS))
                    .as("the process has ended")
                    .isTrue();
            return new Ended(
                    process.exitValue(), new String(process.getInputStream().readAllBytes(), UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void aProcessWhoseHeapStaysFullEndsWithTheCause(String collector) throws Exception {
        Ended ended = run(collector, FullHeap.class);

        assertThat(ended.output).contains("it is out of memory").containsPattern("-Xmx6\\dm");
        assertThat(ended.status).isEqualTo(STATUS);
    }

    @Test
    void garbageAndAllocationsThatAreTooLargeEndNothing() throws Exception {
        assertThat(run("-XX:+UseSerialGC", BusyHeap.class)).isEqualTo(new Ended(0, ""));
    }

    /** Fills the heap to the last byte, and survives that, as the broker's threads do. */
    static final class FullHeap {
        private record Link(Link next, Object bytes) {}

        private static Link chain;

        private FullHeap() {}

        public static void main(String[] arguments) throws InterruptedException {
            new HeapGuard(STATUS, Duration.ofMillis(20)).start();
            LockSupport.parkNanos(1);
            int size = 100_000;
            while (true) {
                try {
                    chain = new Link(chain, new byte[size]);
                } catch (OutOfMemoryError e) {
                    size /= 10;
                    LockSupport.parkNanos(10_000_000);
                }
            }
        }
    }

    /** Keeps half of the heap, and makes garbage. */
    static final class BusyHeap {
        private BusyHeap() {}

        public static void main(String[] arguments) throws InterruptedException {
            new HeapGuard(STATUS, Duration.ofMillis(5)).start();
            List<byte[]> kept = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                kept.add(new byte[100_000]);
                if (kept.size() > 160) {
                    kept.remove(0);
                }
                try {
                    if (i % 100 == 0) {
                        Thread.sleep(10);
                        kept.add(new byte[64 << 20]);
                    }
                } catch (OutOfMemoryError e) {
                    // as a request that is too large
                }
            }
        }
    }
}

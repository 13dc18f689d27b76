package io.minikafka.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.overload.ThreadCounts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class DefaultThreadsTest {
    /** Prints the numbers of event loops and of workers. */
    static final class Counts {
        private Counts() {}

        public static void main(String[] args) {
            int loops = BrokerConfig.of(Map.of("broker.id", "1")).network().threads();
            System.out.println(loops + " " + ThreadCounts.offloadThreads(loops));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 48m, 2 1", "16, 256m, 8 4", "16, 1g, 16 16"})
    void theThreadsFollowTheCoresAsFarAsTheHeapAllows(int cores, String heap, String counts) throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:ActiveProcessorCount=" + cores,
                        "-Xmx" + heap,
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Counts.class.getName())
                .redirectErrorStream(true)
                .start();

        String printed = new String(java.getInputStream().readAllBytes(), UTF_8);

        assertThat(java.waitFor()).as(printed).isZero();
        assertThat(printed.lines()).contains(counts);
    }
}

package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Timeout(120)
final class ProcessExitTest {
    @TempDir
    private Path folder;

    @Test
    void openBrokersServeTheShutdownHooksAndThenLeaveNothing() throws Exception {
        Path output = folder.resolve("output");
        Path temporary = folder.resolve("tmp");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-Dminikafka.test.timeout=60s",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Forgetful.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().contains("at exit: [one coffee, one tea]");
        assertThat(temporary).isEmptyDirectory();
    }

    static final class Forgetful {
        public static void main(String[] args) {
            MiniKafkaCluster.start(2).createTopic("orders", 1, 2);
            MiniKafka kafka = MiniKafka.start().send("orders", "ann", "one coffee");
            kafka.queue("mailers").configure("share.auto.offset.reset", "earliest");
            Runnable closing = () -> System.out.println("at exit: "
                    + kafka.send("orders", "ann", "one tea").topic("orders").awaitValues(2));
            Runtime.getRuntime().addShutdownHook(new Thread(closing));
        }
    }
}

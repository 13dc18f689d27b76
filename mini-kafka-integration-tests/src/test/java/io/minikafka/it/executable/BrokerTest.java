package io.minikafka.it.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.Executable;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.cli.Ran;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The broker of the executable: its memory, its diagnostics, and what it shares with the broker on Java. */
@Tag("native")
@Timeout(180)
final class BrokerTest {
    private static final double MIB = 1 << 20;

    @TempDir
    private Path folder;

    private static List<String> program(String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(BrokerProcess.classPathAndMain());
        return words;
    }

    private BrokerProcess start(String... options) throws IOException {
        return BrokerProcess.start(program(options), folder.resolve("data"));
    }

    private Terminal terminalOf(BrokerProcess broker) {
        return new Terminal(folder, "127.0.0.1:" + broker.address().getPort());
    }

    private static double sum(String metrics, String prefix) {
        return metrics.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** The files of the limit are those of both versions of control groups. */
    @ParameterizedTest
    @CsvSource({
        "'', max, 256",
        "-Xmx1g, max, 1024",
        "-Xmx32m, max, 32",
        "'', 209715200, 100",
        "-XX:MaxRAMPercentage=25, 2147483648, 512",
    })
    void theHeapFollowsTheOptionsAndTheContainer(String options, String limit, int mebibytes) throws Exception {
        String metrics = new Terminal(folder, "").output("""
                mount -t tmpfs limits /sys/fs/cgroup
                mkdir /sys/fs/cgroup/memory
                echo %s | tee /sys/fs/cgroup/memory.max | sed s/max/-1/ >/sys/fs/cgroup/memory/memory.limit_in_bytes
                MINI_KAFKA_OPTS=%s $MK broker --broker-id 1 --port 0 >ready &
                until grep -q ready ready; do kill -0 $!; sleep 0.05; done
                curl -s "http://$(grep -o '127.0.0.1:[0-9]*' ready)/metrics"
                kill $!
                wait
                """.formatted(limit, options));

        assertThat(sum(metrics, "jvm_memory_max_bytes{area=\"heap\"") / MIB).isCloseTo(mebibytes, withinPercentage(5));
    }

    @Test
    void itReportsItsThreadsAndItsCollectorWithoutAWarning() throws Exception {
        try (BrokerProcess broker = start();
                RawHttp http = new RawHttp(broker.address());
                RawClient client = broker.connect()) {
            await().untilAsserted(() -> assertThat(sum(http.get("/metrics").body(), "jvm_gc_pause_seconds_count"))
                    .isPositive());
            String metrics = http.get("/metrics").body();
            JsonNode threads = client.call("describeBroker", "{}").result().get("threads");

            assertThat(sum(metrics, "jvm_threads_states_threads{state=\"runnable\""))
                    .isPositive();
            assertThat(sum(metrics, "jvm_threads_live_threads")).isGreaterThan(3);
            assertThat(sum(metrics, "jvm_memory_used_bytes")).isPositive();
            assertThat(sum(metrics, "process_files_open_files")).isPositive();
            assertThat(threads.findValuesAsText("name")).anyMatch(name -> name.startsWith("mini-kafka-"));
            assertThat(threads.findValues("cpuMs")).anyMatch(time -> time.asLong() > 0);
            assertThat(broker.err()).doesNotContain("WARN", "ERROR");
        }
    }

    @Test
    void sigquitPrintsTheStacksAndEndsNothing() throws Exception {
        try (BrokerProcess broker = start()) {
            Terminal terminal = terminalOf(broker);

            terminal.output("kill -QUIT " + broker.pid());

            await().untilAsserted(() -> assertThat(broker.out() + broker.err()).contains("EpollIoHandler"));
            terminal.output("$MK topics list");
        }
    }

    @Test
    void aFileOfLogbackMaySendTheLogToRollingFiles() throws Exception {
        Path log = folder.resolve("broker.log");
        String appender = """
                <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
                    <file>%s</file>
                    <filter class="ch.qos.logback.classic.filter.ThresholdFilter"><level>INFO</level></filter>
                    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
                        <fileNamePattern>%<s.%%d.%%i.gz</fileNamePattern><maxFileSize>1MB</maxFileSize><maxHistory>3</maxHistory>
                    </rollingPolicy>
                    <encoder><charset>UTF-8</charset><pattern>mine: %%msg%%n</pattern></encoder>
                </appender>
                <logger name="io.minikafka"><appender-ref ref="FILE"/></logger>
                """.formatted(log);
        String settings = Files.readString(Path.of("../config/logback.xml")).replace("<root ", appender + "<root ");
        Path file = Files.writeString(folder.resolve("logback.xml"), settings);

        try (BrokerProcess broker = start("-Dlogback.configurationFile=" + file)) {
            assertThat(log).content().contains("mine: Started broker 1");
            assertThat(broker.err()).contains("INFO  [main] Broker: Started broker 1");
            assertThat(broker.out()).hasLineCount(1);
        }
    }

    @Test
    void anErrorInAFileOfLogbackIsNamed() throws Exception {
        Path file = Files.writeString(folder.resolve("logback.xml"), "<configuration><root></configuration>");

        Ran ran = new Terminal(folder, "").run("""
                MINI_KAFKA_OPTS=-Dlogback.configurationFile=%s $MK broker --broker-id 1 --port 0 >out &
                until grep -q 'mini-kafka ready' out; do kill -0 $!; sleep 0.05; done
                kill $!
                wait
                cat out
                """.formatted(file));

        assertThat(ran.out() + ran.err()).contains("must be terminated").doesNotContain("MissingResourceException");
    }

    @Test
    void itAndTheBrokerOnJavaOpenEachOthersDirectoryAfterAKill() throws Exception {
        List<String> codecs = List.of("gzip", "snappy", "lz4", "zstd");
        for (int turn = 0; turn < codecs.size(); turn++) {
            try (BrokerProcess broker = turn % 2 == 0 ? start(Executable.ON_JAVA) : start()) {
                Terminal terminal = terminalOf(broker);
                String codec = codecs.get(turn);

                terminal.output("$MK topics create orders -p 1 --if-not-exists");
                terminal.output("echo " + codec.repeat(50) + " | $MK produce orders --set compression.type=" + codec);

                assertThat(terminal.output("$MK consume orders --group readers"))
                        .isEqualTo(codec.repeat(50) + "\n");
                assertThat(terminal.output("$MK consume orders")).hasLineCount(turn + 1);
            }
        }
    }

    @Test
    void itFormsAClusterWithBrokersOnJavaAndEachKindTakesOverFromTheOther() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(folder, FreePorts.choose(3))) {
            cluster.node(2).program(program(Executable.ON_JAVA));
            cluster.start(1, 2, 3);
            Terminal terminal = new Terminal(folder, cluster.addresses());
            terminal.output("$MK topics create orders -p 3 --replication-factor 3");

            for (int id = 1; id <= 3; id++) {
                cluster.kill(id);
                terminal.output("seq 300 | $MK produce orders --timeout 60");
                cluster.start(id);
                terminal.output("until $MK cluster can-stop " + (id % 3 + 1) + "; do sleep 0.2; done");
            }

            assertThat(terminal.output("$MK consume orders")).hasLineCount(900);
        }
    }
}

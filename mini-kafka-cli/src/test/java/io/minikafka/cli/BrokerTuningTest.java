package io.minikafka.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The collector and the compiler that a real Java gets from the launcher. It prints them instead of running the jar. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher needs a POSIX shell")
final class BrokerTuningTest extends LauncherFixture {
    private static final String TUNING = "config/broker-java.sh";

    private Path home;

    @BeforeEach
    void install() throws IOException {
        home = unpacked("17");
        Files.copy(SCRIPT.resolveSibling(TUNING), home.resolve(TUNING));
        new JarOutputStream(Files.newOutputStream(home.resolve("lib/mini-kafka-broker.jar")), new Manifest()).close();
    }

    private Ended start(String jit, String options) throws Exception {
        return broker(
                home,
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_TOOL_OPTIONS",
                        "",
                        "MINI_KAFKA_TRAINING",
                        "off",
                        "MINI_KAFKA_JIT",
                        jit,
                        "MINI_KAFKA_OPTS",
                        options + " -XX:+PrintCommandLineFlags -version"));
    }

    @ParameterizedTest
    @CsvSource({
        "4, -Xmx1g, G1",
        "3, -Xmx1g, Serial",
        "16, -Xmx1000m, Serial",
        "16, -XX:MaxRAM=8g, Serial",
        "16, -Xmx1g -XX:+UseSerialGC, Serial",
        "16, -Xmx1g -XX:+UseParallelGC, Parallel"
    })
    void aLargeBrokerGetsG1UnlessTheUserChooses(int cores, String options, String collector) throws Exception {
        Ended ended = start("", "-XX:ActiveProcessorCount=" + cores + " " + options);

        assertThat(ended.status()).as(ended.err()).isZero();
        assertThat(ended.out()).contains("-XX:+Use" + collector + "GC").doesNotContain("TieredStopAtLevel");
    }

    @ParameterizedTest
    @CsvSource({"Serial, G1", "Parallel, Parallel"})
    void theFileOfOptionsCountsToo(String inFile, String collector) throws Exception {
        Files.writeString(home.resolve(OPTIONS), "-XX:MaxRAM=2g\n-XX:MaxRAMPercentage=50\n-XX:+Use" + inFile + "GC\n");

        Ended ended = start("full", "-XX:ActiveProcessorCount=16");

        assertThat(ended.status()).as(ended.err()).isZero();
        assertThat(ended.out()).contains("-XX:+Use" + collector + "GC");
    }

    @Test
    void theQuickModeHasOnlyTheFirstCompiler() throws Exception {
        assertThat(start("quick", "").out()).contains("-XX:TieredStopAtLevel=1");
    }

    @Test
    void anUnknownModeIsRefused() throws Exception {
        assertThat(start("fast", ""))
                .isEqualTo(new Ended(1, "", "mini-kafka: MINI_KAFKA_JIT is fast; it must be quick or full\n"));
    }
}

package io.minikafka.it.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Main;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code java -jar mini-kafka-broker.jar} runs. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("quick")
final class RunnableJarTest {
    private static final String CODECS = "io/netty/handler/codec/";

    private static Path jar;

    /** Beside the classes, or the plain jar, that this test runs with. */
    @BeforeAll
    static void findJar() throws URISyntaxException {
        URI classes =
                Main.class.getProtectionDomain().getCodeSource().getLocation().toURI();
        jar = Path.of(classes).resolveSibling("mini-kafka-broker.jar");
        Prerequisite.require(Files.exists(jar), "mini-kafka-broker.jar is not built yet");
    }

    @Test
    void inTheBuildItFindsTheJarsForSchemasAndClusters(@TempDir Path folder) throws IOException {
        String port = Integer.toString(FreePorts.choose(1).get(0));
        try (BrokerProcess broker = BrokerProcess.start(
                        List.of("-jar", jar.toString()),
                        folder.resolve("data"),
                        "--port",
                        port,
                        "--cluster",
                        "127.0.0.1:" + port);
                RawClient client = broker.connect()) {
            String schema = "{\"subject\":\"names-value\",\"schema\":\"\\\"string\\\"\"}";

            assertThat(client.call("registerSchema", schema).result().get("id").asInt())
                    .isEqualTo(1);
            assertThat(folder.resolve("data/quorum")).isDirectory();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker", "cli"})
    @Tag("install")
    void anOlderJavaIsToldWhichOneIsNeeded(String module) throws IOException, InterruptedException {
        String jdk = System.getenv("MINI_KAFKA_TEST_JDK_17");
        Prerequisite.require(jdk != null, "MINI_KAFKA_TEST_JDK_17 is not set; .ci/run install sets it");
        String runnable = "../mini-kafka-%1$s/target/mini-kafka-%1$s.jar".formatted(module);

        Process java = new ProcessBuilder(jdk + "/bin/java", "-jar", runnable, "--version").start();

        assertThat(java.getErrorStream()).asString(UTF_8).contains("is Java 17; Java 25 or newer is needed");
        assertThat(java.waitFor()).isEqualTo(1);
    }

    @Test
    void ofNettyItHasOnlyWhatTheBrokerUses() throws IOException {
        try (ZipFile files = new ZipFile(jar.toFile())) {
            Set<String> names = files.stream().map(ZipEntry::getName).collect(Collectors.toSet());

            assertThat(names)
                    .contains("META-INF/native/libnetty_transport_native_epoll_x86_64.so")
                    .noneMatch(name -> name.startsWith("io/netty/channel/kqueue/"))
                    .noneMatch(name -> name.startsWith("io/netty/channel/uring/"));
            assertThat(names)
                    .filteredOn(name -> name.startsWith(CODECS) && name.indexOf('/', CODECS.length()) > 0)
                    .extracting(name -> name.substring(CODECS.length(), name.indexOf('/', CODECS.length())))
                    .as("what comes with HTTP and compression")
                    .containsOnly(
                            "base64",
                            "bytes",
                            "compression",
                            "http",
                            "json",
                            "rtsp",
                            "serialization",
                            "spdy",
                            "string");
        }
    }
}

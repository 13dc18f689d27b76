package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher trains a real broker, in a folder like the unpacked archive. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("install")
final class QuickStartsTest {
    /** A class of each protocol, and of groups. No start of a broker loads them. */
    private static final List<String> TRAINED = List.of(
            "io.minikafka.wire.message.ProduceRequest",
            "io.minikafka.wire.message.FetchRequest",
            "io.minikafka.wire.message.JoinGroupRequest",
            "io.minikafka.broker.http.HttpServer");

    @TempDir
    private Path folder;

    private Path home;
    private Shell shell;

    private void unpack(String name) throws IOException {
        home = folder.resolve(name);
        copy("mini-kafka", "mini-kafka");
        copy("config/training.sh", "config/training.sh");
        copy("config/broker-jvm.options", "config/broker-jvm.options");
        copy("mini-kafka-broker/target/mini-kafka-broker.jar", "lib/mini-kafka-broker.jar");
        shell = new Shell(home, folder);
    }

    @Test
    void java25StartsFromACacheWithProfilesAndGoesWithoutWhereItDoesNotFit() throws Exception {
        unpack("mini kafka");
        String java = "JAVA_HOME=" + java25();
        shell.run("env", java, "MINI_KAFKA_TRAINING=foreground", "./mini-kafka", "broker", "--version");

        // With this mode, Java does not start without the cache.
        String cached = shell.run(
                "sh",
                "-c",
                "\"$0/bin/java\" @config/broker-jvm.options -XX:AOTMode=on -XX:AOTCache=\"$(ls .build/*.aot)\""
                        + " -XX:+UnlockDiagnosticVMOptions -XX:+AOTPrintTrainingInfo -XX:+PrintSharedArchiveAndExit"
                        + " -cp \"$PWD/lib/mini-kafka-broker.jar\"",
                java25().toString());
        assertThat(TRAINED).allMatch(cached::contains);
        assertThat(cached.lines().anyMatch(line -> line.matches(".* M io/minikafka/.*")))
                .as("it has profiles of methods")
                .isTrue();
        assertThat(shell.run("env", java, "MINI_KAFKA_OPTS=-Xlog:class+load", "./mini-kafka", "broker", "--version"))
                .contains("io.minikafka.broker.Main source: shared objects file");
        for (String options : List.of(
                "-XX:+UseG1GC",
                "-XX:+UseZGC",
                "-Xshare:off",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:0")) {
            assertThat(shell.run("env", java, "MINI_KAFKA_OPTS=" + options, "./mini-kafka", "broker", "--version"))
                    .as(options)
                    .startsWith("mini-kafka ")
                    .hasLineCount(1);
        }
    }

    @Test
    void theArchiveHasTheClassesThatReadTheEnvironment() throws Exception {
        unpack("mini-kafka"); // Java 17 takes no class of a jar from the archive if its path has a blank

        String output = shell.run(
                "sh",
                "-c",
                "MINI_KAFKA_TRAINING=foreground MINI_KAFKA_OPTS=-Xlog:class+load"
                        + " ./mini-kafka broker --broker-id 1 --port none 2>&1 || true");

        assertThat(output.lines()
                        .filter(line -> line.contains(" io.minikafka.broker.config.kafka.ZooKeeperVariables source")))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    private static Path java25() throws IOException {
        Path all = Path.of("/usr/lib/jvm");
        if (Files.isDirectory(all)) {
            try (Stream<Path> homes = Files.list(all)) {
                for (Path release : homes.map(home -> home.resolve("release")).toList()) {
                    if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"25")) {
                        return release.getParent();
                    }
                }
            }
        }
        return Prerequisite.missing("there is no Java 25 in " + all);
    }

    private void copy(String from, String to) throws IOException {
        Files.createDirectories(home.resolve(to).getParent());
        Files.copy(Path.of("..", from), home.resolve(to), StandardCopyOption.COPY_ATTRIBUTES);
    }
}

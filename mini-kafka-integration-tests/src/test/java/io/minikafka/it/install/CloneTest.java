package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.common.SoftwareVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** A new clone of the last commit, outside the checkout. Changes that are not committed are not in it. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("install")
final class CloneTest {
    @TempDir(factory = TempDirFactory.Standard.class) // too large for the memory
    private Path folder;

    @Test
    void theLauncherBuildsOnceAndRunsTheDemo() throws Exception {
        Path checkout = Path.of("..").toRealPath();
        assumeTrue(Files.exists(checkout.resolve(".git")), "these sources are not in git");
        new Shell(folder, folder)
                .run("git", "clone", "--quiet", "--depth=1", checkout.toUri().toString(), "my clone");
        Shell clone = new Shell(folder.resolve("my clone"), folder);
        String commit = clone.run("git", "rev-parse", "--short=12", "HEAD").strip();
        String version = "mini-kafka " + SoftwareVersion.CURRENT + " (commit " + commit + ")";

        assertThat(clone.run("./mini-kafka", "--version")).contains("building Mini Kafka", version);
        assertThat(clone.run("./mini-kafka", "broker", "--version")).isEqualTo(version + "\n");
        clone.run("env", "MINI_KAFKA_TRAINING=foreground", "./mini-kafka", "broker", "--version");
        assertThat(clone.run("./mini-kafka", "--print-archive"))
                .as("the archive for the demo's broker")
                .contains("mini-kafka-broker-");
        assertThat(clone.run("./mini-kafka", "demo"))
                .containsPattern("lost +nothing")
                .doesNotContain("building Mini Kafka");
        assertThat(clone.run("git", "status", "--porcelain")).isEmpty();
    }
}

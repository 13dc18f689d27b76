package io.minikafka.broker.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the advice has POSIX commands")
final class StartFailureTest {
    @TempDir
    private Path folder;

    @Test
    void aFileOfTheDataDirectoryNeedsChown() {
        assertThat(advice(folder.resolve("topics.json"), folder))
                .contains("no permission for " + folder + "/topics.json.", "chown -R ")
                .endsWith(" '" + folder + "/'");
    }

    @Test
    void aDirectoryThatCannotBeCreatedNeedsInstall() {
        assertThat(advice(folder.resolve("new"), folder.resolve("new/data"))).contains("install -d -m 700 -o ");
    }

    @Test
    void otherFailuresGetNoCommand() {
        assertThat(advice(Path.of("/etc/key.pem"), folder)).endsWith("no permission for /etc/key.pem.");
        assertThat(StartFailure.advice(new IOException("the disk is full"), folder))
                .isEmpty();
    }

    private static String advice(Path denied, Path dataDir) {
        return StartFailure.advice(new UncheckedIOException(new AccessDeniedException(denied.toString())), dataDir)
                .orElseThrow();
    }
}

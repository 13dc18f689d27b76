package io.minikafka.broker.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class ResetAdminTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... args) {
        return ResetAdmin.run(args, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    private DataFolder open() {
        return DataFolder.open(folder.resolve("data"), 1, FileSystem.local());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void thePasswordForTheNextStartIsPrintedAndInAFileOfTheOwner() throws IOException {
        open().close();

        assertThat(run("--data-dir", folder.resolve("data").toString())).isZero();

        Path next = folder.resolve("data").resolve("admin-password.next");
        assertThat(out.toString(UTF_8).replace(System.lineSeparator(), "\n"))
                .hasSize(25)
                .isEqualTo(Files.readString(next));
        assertThat(Files.getPosixFilePermissions(next)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
    void nothingIsWrittenThroughALinkThatTheBrokersUserHasLeft() throws IOException {
        open().close();
        Path secret = Files.writeString(folder.resolve("secret"), "of root");
        Files.createSymbolicLink(folder.resolve("data/admin-password.next.tmp"), secret);

        assertThat(run("--data-dir", folder.resolve("data").toString())).isEqualTo(1);

        assertThat(secret).hasContent("of root");
    }

    @Test
    void aBrokerThatRunsIsLeftAlone() {
        DataFolder data = open();
        try {
            assertThat(run("--data-dir", data.path().toString())).isEqualTo(1);
            assertThat(err.toString(UTF_8)).contains("a broker runs on " + data.path());
            assertThat(data.path()).isDirectoryNotContaining("glob:**admin*");
        } finally {
            data.close();
        }
    }

    @Test
    void anotherFolderIsRefused() {
        assertThat(run("--data-dir", folder.toString())).isEqualTo(1);
        assertThat(run()).isEqualTo(2);
        assertThat(folder).isEmptyDirectory();
    }
}

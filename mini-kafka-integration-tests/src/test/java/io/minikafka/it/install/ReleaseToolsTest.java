package io.minikafka.it.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows, and what {@code scripts/release.sh} refuses before it builds. */
@Tag("install")
final class ReleaseToolsTest {
    private static final Path SCRIPT = Path.of("../scripts/release.sh").toAbsolutePath();

    @TempDir
    private Path folder;

    @Test
    void actionlintAcceptsTheWorkflows() throws Exception {
        Shell shell = new Shell(Path.of(".."), folder);
        Prerequisite.require(shell.has("actionlint"), "actionlint is not on the PATH");

        assertThat(shell.run("sh", "-c", "actionlint .github/workflows/*")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1.2", "v1.2.0", "1.02.0", "1.2.0-", "1.2.0 rc"})
    void theVersionHasToSuitMavenDebianAndHelm(String version) throws Exception {
        assertThat(refusal(SCRIPT, version)).contains("the version is '" + version + "'; it must look like 1.2.0");
    }

    @Test
    void anOptionIsNotTakenForTheDirectory() throws Exception {
        Shell shell = new Shell(folder, folder);

        assertThat(shell.run("bash", SCRIPT.toString(), "1.2.0", "--help")).startsWith("Usage:");
        assertThat(shell.run("sh", "-c", "bash \"$0\" 1.2.0 --dry-run; [ $? = 2 ]", SCRIPT.toString()))
                .contains("the only options are --native and --help");
    }

    @Test
    void aDirectoryWithFilesIsLeftAlone() throws Exception {
        Path file = Files.createFile(
                Files.createDirectory(folder.resolve("release")).resolve("mine"));

        assertThat(refusal(SCRIPT, "1.2.0")).contains("release is not an empty directory");
        assertThat(file).exists();
    }

    @Test
    void changesHaveToBeCommitted() throws Exception {
        Shell shell = new Shell(folder, folder);
        Prerequisite.require(shell.has("helm"), "helm is not on the PATH");
        Path copy = Files.copy(
                SCRIPT, Files.createDirectory(folder.resolve("scripts")).resolve("release.sh"));
        shell.run("sh", "-ec", """
                git init -q
                git -c user.name=test -c user.email=test commit -q --no-gpg-sign --allow-empty -m first
                git add scripts
                """);

        assertThat(refusal(copy, "1.2.0")).contains("has changes that the release would lack");
    }

    @Test
    void aGivenExecutableMustBeOfThisCommitAndVersionAndHaveItsNotices() throws Exception {
        Shell shell = new Shell(folder, folder);
        Prerequisite.require(shell.has("helm") && shell.has("buildah"), "helm or buildah is not on the PATH");
        Files.copy(SCRIPT, Files.createDirectory(folder.resolve("scripts")).resolve("release.sh"));
        String commit = shell.run("sh", "-ec", """
                git init -q
                git -c user.name=test -c user.email=test commit -q --no-gpg-sign --allow-empty -m first
                git rev-parse --short=12 HEAD
                """).strip();
        String refused = "bash scripts/release.sh --native=built 1.2.0 release; [ $? = 2 ]";
        assertThat(shell.run("sh", "-c", refused)).contains("built is not an executable file");

        Files.writeString(folder.resolve("built"), "#!/bin/sh\necho 'mini-kafka 1.1.0 (commit " + commit + ")'\n");
        assertThat(shell.run("sh", "-c", "chmod +x built; " + refused)).contains("built-notices is missing");

        Files.createFile(Files.createDirectory(folder.resolve("built-notices")).resolve("release"));
        assertThat(shell.run("sh", "-c", refused))
                .contains("is 'mini-kafka 1.1.0", "this release needs 'mini-kafka 1.2.0 (commit " + commit + ")'");
        assertThat(folder.resolve("release")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"2.17, 0, runs with glibc 2.34", "2.34, 0, runs with glibc 2.34", "2.35, 2, needs glibc 2.35"})
    void anExecutableMustNotNeedANewerGlibcThanTheManualPromises(String needed, int status, String said)
            throws Exception {
        Shell shell = new Shell(Path.of(".."), folder);
        Prerequisite.require(shell.has("readelf"), "readelf is not on the PATH");
        String program =
                Files.readString(Path.of("/bin/sh"), ISO_8859_1).replaceAll("GLIBC_2\\.\\d\\d", "GLIBC_" + needed);
        Path file = Files.writeString(folder.resolve("program"), program, ISO_8859_1);

        assertThat(shell.run(
                        "sh",
                        "-c",
                        "mini-kafka-native/check-glibc.sh \"$0\"; [ $? = " + status + " ]",
                        file.toString()))
                .contains(said);
        assertThat(Path.of("../docs/native.md")).content().contains("glibc 2.34 or newer");
    }

    private String refusal(Path script, String version) throws Exception {
        return new Shell(folder, folder)
                .run("sh", "-c", "bash \"$0\" \"$1\" release; [ $? = 2 ]", script.toString(), version);
    }
}

package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.cli.doctor.Finding.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

final class FolderChecksTest {
    @TempDir(factory = TempDirFactory.Standard.class) // not in memory
    private Path folder;

    @BeforeEach
    void makeADataDirectory() throws IOException {
        Files.writeString(folder.resolve("meta.json"), "{}");
    }

    @Test
    void aTemporaryDirectoryGetsOneWarning() {
        assertThat(warnings("durability")).singleElement(STRING).contains(folder.toString());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX owners")
    void aFileThatRootHasPutAmongThoseOfTheBrokerIsNamed() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give files away");
        Path partition = Files.createDirectory(folder.resolve("orders-0"));
        Path segment = Files.createFile(partition.resolve("0.log"));
        Files.createDirectory(folder.resolve("lost+found"));
        assertThat(warnings("folder")).isEmpty();

        giveAway(folder.resolve("meta.json"), partition);
        assertThat(warnings("folder")).singleElement(STRING).contains(segment + " belongs to root", "chown -R ");

        giveAway(segment);
        assertThat(warnings("folder")).isEmpty();
    }

    private void giveAway(Path... files) throws IOException {
        for (Path file : files) {
            Files.setAttribute(file, "unix:uid", 4711);
        }
    }

    private List<String> warnings(String check) {
        return FolderChecks.findings(folder).stream()
                .filter(finding ->
                        finding.level() == Level.WARN && finding.check().equals(check))
                .map(finding -> finding.found() + "; " + finding.todo())
                .toList();
    }
}

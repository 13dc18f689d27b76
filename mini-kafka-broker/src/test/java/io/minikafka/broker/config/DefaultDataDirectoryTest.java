package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The option {@code --default-data-dir}, with which the systemd unit starts a broker. */
final class DefaultDataDirectoryTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "data.dir="})
    void itAppliesIfTheFileNamesNoDirectory(String line) throws IOException {
        assertThat(chosen(line, Map.of())).isEqualTo(folder.resolve("default"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.dir", "log.dirs", "log.dir"})
    void theFileOverridesIt(String name) throws IOException {
        assertThat(chosen(name + "=disk", Map.of())).isEqualTo(Path.of("disk"));
    }

    @Test
    void aBrokerDoesNotStartEmptyBesideItsDataUnlessItIsToldTo() throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("default")).resolve("meta.json"));

        assertThatThrownBy(() -> chosen("data.dir=disk", Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(
                        folder.resolve("default") + " has the data of a broker, which would be left behind");
        assertThat(chosen("data.dir=disk", Map.of("MINI_KAFKA_DATA_DIR", "disk")))
                .isEqualTo(Path.of("disk"));
    }

    @Test
    void aWarningNamesBothDirectoriesIfBothHaveData() throws IOException {
        Path trial = withData("trial");
        assertThat(parse("data.dir=" + slashed(trial), Map.of()).warnings()).isEmpty();

        Path usual = withData("default");

        assertThat(parse("data.dir=" + slashed(trial), Map.of()).warnings())
                .singleElement(STRING)
                .contains(usual + " has the data of a broker", "the data directory is " + trial, "broker.properties");
        assertThat(parse("", Map.of()).warnings()).isEmpty();
    }

    @Test
    void aVariableOrAnOptionDoesNotLeadAwayFromTheDataSilently() throws IOException {
        Path usual = withData("default");

        assertThat(parse("", Map.of("MINI_KAFKA_DATA_DIR", "disk")).warnings())
                .singleElement(STRING)
                .contains(usual + " has the data of a broker", "from MINI_KAFKA_DATA_DIR");
        assertThat(parse("", Map.of(), "--data-dir=disk").warnings())
                .singleElement(STRING)
                .contains(usual + " has the data of a broker", "from --data-dir");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege there")
    void aLinkToTheDefaultIsNoSecondDirectory() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), withData("default"));

        assertThat(parse("data.dir=" + link, Map.of()).warnings()).isEmpty();
    }

    private Path withData(String name) throws IOException {
        return Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("meta.json"))
                .getParent();
    }

    private static String slashed(Path path) {
        return path.toString().replace('\\', '/');
    }

    private Path chosen(String line, Map<String, String> variables) throws IOException {
        return parse(line, variables).config().dataDir();
    }

    private CommandLineOptions parse(String line, Map<String, String> variables, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("broker.properties"), "broker.id=1\n" + line);
        List<String> words =
                new ArrayList<>(List.of("--config=" + file, "--default-data-dir=" + folder.resolve("default")));
        words.addAll(List.of(options));
        return CommandLineOptions.parse(words.toArray(String[]::new), variables);
    }
}

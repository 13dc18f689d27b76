package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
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

    private Path chosen(String line, Map<String, String> variables) throws IOException {
        Path file = Files.writeString(folder.resolve("broker.properties"), "broker.id=1\n" + line);
        String[] words = {"--config=" + file, "--default-data-dir=" + folder.resolve("default")};
        return CommandLineOptions.parse(words, variables).config().dataDir();
    }
}

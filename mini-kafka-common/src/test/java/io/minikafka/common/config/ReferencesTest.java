package io.minikafka.common.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReferencesTest {
    @TempDir
    Path folder;

    private static String resolved(String value) {
        Map<String, String> settings = new HashMap<>(Map.of("name", value));
        References.resolve(settings);
        return settings.get("name");
    }

    @Test
    void referencesWorkInsideAValue() throws IOException {
        Path file = Files.writeString(folder.resolve("pod"), "kafka-1\r\n", UTF_16);

        assertThat(resolved("${file:" + file + "}.kafka:${env:PATH}"))
                .isEqualTo("kafka-1.kafka:" + System.getenv("PATH"));
    }

    @Test
    void whatAReferenceGivesStaysAsItIs() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "$1\\${env:PATH}");

        assertThat(resolved("${file:" + file + "}")).isEqualTo("$1\\${env:PATH}");
        assertThat(resolved("a${b}${env:")).isEqualTo("a${b}${env:");
    }

    @Test
    void anErrorShowsTheReferenceAndNotTheRestOfTheValue() {
        assertThatThrownBy(() -> resolved("password=hush user=${env:NO_SUCH_VARIABLE}"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("name has \"${env:NO_SUCH_VARIABLE}\", which cannot be read: there is no such variable");
    }
}

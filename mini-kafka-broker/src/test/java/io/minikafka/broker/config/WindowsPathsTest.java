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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A properties file takes a single backslash for an escape, so a path of Windows becomes another path. */
final class WindowsPathsTest {
    private static final String HINT = "write / or \\\\ for each backslash";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data.dir=C:\\kafka\\data",
                "log.dirs = C:\\temp\\new",
                "log.dir=\\\\server\\share",
                "data.dir=.\\data",
                "data.dir=C:\\\\kafka\\data",
                "data.dir=D:\\\nport=0",
                "bucket.url=file:///D:\\backup",
                "process.roles=controller\nmetadata.log.dir=C:\\kafka"
            })
    void aNewBrokerRefusesThemWhereItWouldStore(String line) {
        assertThatThrownBy(() -> parse(line))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(HINT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data.dir=C:/kafka/data",
                "data.dir=C:\\\\kafka\\\\data",
                "data.dir=C\\:\\\\my\\ data",
                "data.dir=d\\u0061ta",
                "data.dir=kafka\\/data",
                "data.dir=kafka/\\\n  data",
                "# C:\\kafka\\\ndata.dir=data",
                "admin.password=c:\\left-as-it-is"
            })
    void otherBackslashesAreMeant(String line) throws IOException {
        assertThat(parse(line).warnings()).isEmpty();
    }

    @Test
    void aValueThatDoesNotCountIsNoReasonToRefuse() throws IOException {
        assertThat(parse("data.dir=C:\\kafka", "--data-dir=data").warnings()).isEmpty();
    }

    @Test
    void aBrokerThatHasItsDataThereGoesOnWithAWarning() throws IOException {
        Path data = Files.createDirectory(folder.resolve("kafkadata"));
        Files.createFile(data.resolve("meta.json"));

        CommandLineOptions options = parse("data.dir=" + folder.toString().replace('\\', '/') + "/kafka\\data");

        assertThat(options.config().dataDir()).isEqualTo(data);
        assertThat(options.warnings())
                .singleElement(STRING)
                .contains(HINT, data.toString().replace('\\', '/'));
    }

    @Test
    void thePathOfAnotherFileGetsAWarning() throws IOException {
        assertThat(parse("ssl.truststore.location=C:\\keys\\ca.pem").warnings())
                .singleElement(STRING)
                .contains("ssl.truststore.location", HINT);
    }

    private CommandLineOptions parse(String line, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("broker.properties"), "broker.id=4712\n" + line);
        List<String> words = new ArrayList<>(List.of("--config=" + file));
        words.addAll(List.of(options));
        return CommandLineOptions.parse(words.toArray(String[]::new), Map.of());
    }
}

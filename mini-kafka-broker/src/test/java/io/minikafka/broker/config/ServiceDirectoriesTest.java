package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a broker does with a directory that systemd deletes. {@code SystemdServiceTest} has the real systemd. */
@EnabledOnOs(OS.LINUX)
final class ServiceDirectoriesTest {
    private static final String DELETED = "is deleted by systemd whenever the service stops";

    private final Map<String, String> variables = new HashMap<>(Map.of("INVOCATION_ID", "1f"));

    @TempDir
    private Path folder;

    private Path runtime;
    private String asService;

    @BeforeEach
    void nameTheDirectories() throws IOException {
        runtime = folder.toRealPath().resolve("run");
        asService = "--default-data-dir=" + folder.resolve("default");
        variables.put("RUNTIME_DIRECTORY", "/run/other:" + runtime);
    }

    @Test
    void theServiceRefusesItFromAFileOrAVariable() {
        assertThatThrownBy(() -> parse("log.dirs=" + runtime + "/logs", asService))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(runtime + "/logs " + DELETED, "Remove log.dirs from " + folder);

        variables.put("MINI_KAFKA_DATA_DIR", runtime.toString());
        assertThatThrownBy(() -> parse("", asService)).hasMessageContainingAll(DELETED, "Remove MINI_KAFKA_DATA_DIR");
    }

    @Test
    void aUnitOfTheOperatorIsAServiceToo() {
        variables.put("SYSTEMD_EXEC_PID", Long.toString(ProcessHandle.current().pid()));

        assertThatThrownBy(() -> parse("log.dirs=" + runtime)).hasMessageContaining(DELETED);
    }

    @Test
    void aLinkDoesNotHideIt() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("run/missing"));

        assertThatThrownBy(() -> parse("data.dir=" + link + "/logs", asService)).hasMessageContaining(DELETED);
    }

    @Test
    void theServiceRefusesABucketThere() {
        assertThatThrownBy(() -> parse("bucket.url=file://" + runtime + "/backup", asService))
                .hasMessageContaining("the bucket " + runtime + "/backup " + DELETED);
    }

    @Test
    void anUpgradeIsNotAdvisedToMoveItsDataThere() throws IOException {
        Path usual = Files.createDirectory(folder.resolve("default"));
        Files.createFile(usual.resolve("meta.json"));

        for (String directory : List.of(runtime.toString(), "/var/tmp/mini-kafka-missing")) {
            assertThatThrownBy(() -> parse("log.dirs=" + directory, asService))
                    .hasMessageContainingAll("Remove log.dirs", usual + " has the data of a broker")
                    .hasMessageNotContaining("Move the files");
        }
    }

    @Test
    void anOptionOrABrokerThatAnotherServiceStartsGetsOnlyAWarning() throws IOException {
        variables.put("SYSTEMD_EXEC_PID", "1");

        assertThat(parse("log.dirs=" + runtime).warnings())
                .singleElement(STRING)
                .contains(DELETED);
        assertThat(parse("", asService, "--data-dir=" + runtime).warnings())
                .singleElement(STRING)
                .contains(DELETED);
    }

    @Test
    void withoutSystemdNothingIsRefused() throws IOException {
        variables.remove("INVOCATION_ID");

        assertThat(parse("log.dirs=/tmp/kraft-combined-logs", asService).warnings())
                .isEmpty();
    }

    private CommandLineOptions parse(String line, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("broker.properties"), "broker.id=1\n" + line);
        List<String> words = new ArrayList<>(List.of("--config=" + file));
        words.addAll(List.of(options));
        return CommandLineOptions.parse(words.toArray(String[]::new), variables);
    }
}

package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandLineOptionsTest {
    @TempDir
    Path folder;

    @Test
    void flagsGoOverSetsAndSetsOverTheFile() throws IOException {
        Path file =
                Files.writeString(folder.resolve("b.properties"), "port=1\nhost=h\nbroker.id=1\nnum.partitions=9\n");

        CommandLineOptions options = CommandLineOptions.parse(new String[] {
            "--config", file.toString(), "--set", "host=g", "--set", "port=2", "--port", "3", "--broker-id=4"
        });

        assertThat(options.properties())
                .containsEntry("port", "3")
                .containsEntry("host", "g")
                .containsEntry("broker.id", "4")
                .containsEntry("num.partitions", "9");
        assertThat(options.sources())
                .isEqualTo(Map.of(
                        "port", ConfigSource.COMMAND_LINE,
                        "host", ConfigSource.COMMAND_LINE,
                        "broker.id", ConfigSource.COMMAND_LINE,
                        "num.partitions", ConfigSource.FILE));
    }

    @Test
    void settingsInMillisecondsTakeDurations() throws IOException {
        Path file = Files.writeString(folder.resolve("b.properties"), "log.roll.ms=1h\n");

        CommandLineOptions options = CommandLineOptions.parse(
                new String[] {"--broker-id", "1", "--config", file.toString(), "--set", "log.retention.ms=7d"});

        assertThat(BrokerConfig.of(options.properties()).topicDefaults())
                .containsEntry("retention.ms", "604800000")
                .containsEntry("segment.ms", "3600000");
    }

    @Test
    void secureSetsWhatIsNotSet() {
        CommandLineOptions options =
                CommandLineOptions.parse(new String[] {"--broker-id", "1", "--secure", "--set", "tls=on"});

        assertThat(options.properties())
                .containsEntry("authentication", "required")
                .containsEntry("authorization", "acl")
                .containsEntry("tls", "on");
        assertThatThrownBy(
                        () -> CommandLineOptions.parse(new String[] {"--broker-id=1", "--set", "tls=off", "--secure"}))
                .hasMessage("--secure and tls=off contradict each other");
    }

    @Test
    void allWrongSettingsAreNamedTogether() {
        assertThatThrownBy(() -> CommandLineOptions.parse(
                        new String[] {"--brokerid", "1", "--set", "x", "--set", "num.partition=2", "--port", "many"}))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("--brokerid is not an option; did you mean --broker-id?")
                .hasMessageContaining("--set x; allowed: --set key=value")
                .hasMessageContaining("num.partition is not a setting; did you mean num.partitions?")
                .hasMessageContaining("port is \"many\"")
                .hasMessageContaining(
                        "broker.id is missing; allowed: integer from 0 to 2147483647 (Id of this broker, for example"
                                + " --broker-id 1)");
    }

    @Test
    void aSettingThatIsNoOptionIsPointedToSet() {
        assertThatThrownBy(() -> CommandLineOptions.parse(
                        new String[] {"--broker-id", "1", "--advertised-host", "far", "--log.dir=d", "word"}))
                .hasMessage(String.join(
                        System.lineSeparator(),
                        "--advertised-host is not an option; use --set advertised.host=VALUE",
                        "--log.dir=d is not an option; use --set log.dir=VALUE",
                        "word is not an option"));
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> CommandLineOptions.parse(new String[] {"--config", folder + "/none"}))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(folder.resolve("none") + " does not exist");
    }

    @Test
    void helpNamesEveryFlag() {
        assertThat(CommandLineOptions.parse(new String[] {"--help"}).answer().orElseThrow())
                .contains("--broker-id", "--port", "--host", "--data-dir", "--config", "--set", "--version");
    }

    @Test
    void whatOtherWaysToRunKafkaHaveGetsARemedy(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "node.id=1\nzookeeper.connect=zk:2181\n");

        assertThatThrownBy(() -> CommandLineOptions.parse(new String[] {"-daemon", file.toString()}, Map.of()))
                .hasMessageContaining("-daemon is not an option; the broker stays in the foreground")
                .hasMessageContaining(
                        "zookeeper.connect is \"zk:2181\"; allowed: an empty value. As in Kafka 4, there is no ZooKeeper")
                .hasMessageNotContaining("broker.id");
    }
}

package io.minikafka.broker.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How files, variables and options give settings together. */
final class SettingSourcesTest {
    @TempDir
    Path folder;

    private static CommandLineOptions parse(Map<String, String> variables, String... args) {
        return CommandLineOptions.parse(args, variables);
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    @Test
    void aFileAndOverridesAreGivenAsToKafkasScript() throws IOException {
        String file = file("server", "node.id=1\nnum.partitions=2\n");

        CommandLineOptions options =
                parse(Map.of(), file, "--override", "num.partitions=3", "--override", "log.dirs=d");

        assertThat(options.properties()).isEqualTo(Map.of("node.id", "1", "num.partitions", "3", "log.dirs", "d"));
        assertThat(options.notes())
                .containsExactly("num.partitions=3 from --set overrides num.partitions=2 from " + file);
        assertThatThrownBy(() -> parse(Map.of(), "none.properties"))
                .hasMessageContaining("none.properties does not exist");
        assertThatThrownBy(() -> parse(Map.of(), file, file)).hasMessage(file + " is not an option");
    }

    @Test
    void aFileIsReadAsEditorsSaveIt() throws IOException {
        String text = "node.id=1\r\n# für Köln\r\nnum.partitions=2\r\n";

        for (byte[] bytes :
                List.of(("\uFEFF" + text).getBytes(UTF_8), text.getBytes(UTF_16), text.getBytes(ISO_8859_1))) {
            Path file = Files.write(folder.resolve("server.properties"), bytes);

            assertThat(parse(Map.of(), file.toString()).properties())
                    .isEqualTo(Map.of("node.id", "1", "num.partitions", "2"));
        }
    }

    @Test
    void theStrongestSourceCountsWhicheverNameItUses() throws IOException {
        long seed = Seeds.one();
        Random random = new Random(seed);
        List<String> names = List.of("data.dir", "log.dirs", "log.dir");
        for (int sources = 1; sources < 64; sources++) {
            List<String> args = new ArrayList<>(List.of("--broker-id", "1"));
            Map<String, String> variables = new HashMap<>();
            for (int source = 0; source < 6; source++) {
                String value = "folder" + source;
                String name = names.get(source == 2 ? 1 + random.nextInt(2) : random.nextInt(3));
                String variable = name.replace('.', '_').toUpperCase(Locale.ROOT);
                switch ((sources & (1 << source)) == 0 ? -1 : source) {
                    case 0 -> args.addAll(List.of("--config", file("defaults", name + "=" + value)));
                    case 1 -> args.add(file("server.properties", name + "=" + value));
                    case 2 -> variables.put("KAFKA_" + variable, value);
                    case 3 -> variables.put("MINI_KAFKA_" + variable, value);
                    case 4 -> args.addAll(List.of("--set", name + "=" + value));
                    case 5 -> args.addAll(List.of("--data-dir", value));
                    default -> {}
                }
            }

            if (sources == 0b101 || sources == 0b111) {
                continue; // KAFKA_* would override --config, which StrayVariablesTest shows to be refused
            }

            CommandLineOptions options = parse(variables, args.toArray(new String[0]));

            assertThat(BrokerConfig.of(options.properties()).dataDir())
                    .as("seed %d: %s %s", seed, args, variables)
                    .isEqualTo(Path.of("folder" + (31 - Integer.numberOfLeadingZeros(sources))));
            assertThat(options.notes()).as("seed %d", seed).hasSize(Integer.bitCount(sources) - 1);
        }
    }

    @Test
    void variablesCountAsInKafkasImage() {
        CommandLineOptions options = parse(Map.of(
                "KAFKA_NUM_PARTITIONS", "4",
                "KAFKA_LISTENER_NAME_A__B___C_SSL_CLIENT_AUTH", "required",
                "KAFKA_ADVERTISED_LISTENERS", "IN://kafka:29092,OUT://[::1]:9092",
                "KAFKA_SSL_KEYSTORE_FILENAME", "keys.jks",
                "KAFKA_SSL_KEYSTORE_CREDENTIALS", "password",
                "MINI_KAFKA_PROTECTED_MODE", "false"));

        assertThat(options.properties())
                .isEqualTo(Map.of(
                        "num.partitions", "4",
                        "listener.name.a_b-c.ssl.client.auth", "required",
                        "advertised.listeners", "IN://kafka:29092,OUT://[::1]:9092",
                        "listeners", "IN://0.0.0.0:29092,OUT://0.0.0.0:9092",
                        "ssl.keystore.location", "/etc/kafka/secrets/keys.jks",
                        "ssl.keystore.password", "${file:/etc/kafka/secrets/password}",
                        "protected.mode", "false"));
        assertThat(options.sources().values()).containsOnly(ConfigSource.ENVIRONMENT);
        assertThat(options.notes()).isEmpty();
    }

    @Test
    void variablesThatAreNoSettingsAreNamedWithoutTheirValues() {
        Map<String, String> variables = new HashMap<>(Map.of(
                "KAFKA_HOME", "hush",
                "KAFKA_OPTS", "hush",
                "KAFKA_PORT", "tcp://10.0.0.1:9092",
                "KAFKA_PORT_9092_TCP_PORT", "9092",
                "KAFKA_HEADLESS_SERVICE_HOST", "10.0.0.1",
                "MINI_KAFKA_PORT", "tcp://10.0.0.1:9092",
                "KAFKA_HOST", "hush",
                "KAFKA_NUM_PARTITION", "4",
                "MINI_KAFKA_LOG_FROMAT", "json",
                "CLUSTER_ID", "hush"));
        List<String> named = List.copyOf(variables.keySet());
        variables.putAll(Map.of(
                "MINI_KAFKA_OPTS",
                "-Xmx1g",
                "MINI_KAFKA_BOOTSTRAP",
                "a:1",
                "MINI_KAFKA_JIT",
                "quick",
                "MINI_KAFKA_CACHE",
                "/c",
                "MINI_KAFKA_TRAINING",
                "off",
                "PORT",
                "80"));

        CommandLineOptions options = parse(variables);

        assertThat(options.properties()).isEmpty();
        assertThat(options.notes())
                .singleElement()
                .asString()
                .contains(named)
                .contains("KAFKA_HOST (MINI_KAFKA_HOST is one)", "(did you mean KAFKA_NUM_PARTITIONS?)")
                .contains("(did you mean MINI_KAFKA_LOG_FORMAT?)")
                .doesNotContain(
                        "hush", "MINI_KAFKA_JIT", "MINI_KAFKA_OPTS", "BOOTSTRAP", "MINI_KAFKA_CACHE", "TRAINING");
    }

    @Test
    void aMisspeltVariableWithoutWhichTheBrokerWouldBeOpenStopsTheStart() {
        Map<String, String> variables = Map.of("MINI_KAFKA_AUTHENTICATON", "required");

        assertThatThrownBy(() -> parse(variables, "--broker-id", "1"))
                .hasMessage("MINI_KAFKA_AUTHENTICATON is not a setting; did you mean MINI_KAFKA_AUTHENTICATION?");
        assertThat(parse(variables, "--secure").notes())
                .singleElement()
                .asString()
                .contains("AUTHENTICATON");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_NUM_PARTITIONS=0                                     | num.partitions is from KAFKA_NUM_PARTITIONS
            KAFKA_CFG_LOG_RETENTION_HOURS=0                            | log.retention.hours is from KAFKA_CFG_LOG_RETENTION_HOURS
            MINI_KAFKA_PORT=x                                          | port is from MINI_KAFKA_PORT
            KAFKA_COMPRESSION_TYPE=none                                | compression.type is from KAFKA_COMPRESSION_TYPE
            KAFKA_SASL_JAAS_CONFIG=hush                                | sasl.jaas.config is from KAFKA_SASL_JAAS_CONFIG
            KAFKA_SSL_KEYSTORE_CREDENTIALS=none                        | is from KAFKA_SSL_KEYSTORE_CREDENTIALS
            KAFKA_SSL_KEYSTORE_LOCATION=a.jks                          | come from KAFKA_SSL_KEYSTORE_LOCATION
            KAFKA_LISTENERS=OUT://:9092                                | listeners is from KAFKA_LISTENERS
            KAFKA_LISTENERS=SSL://:9092                                | listeners is from KAFKA_LISTENERS
            KAFKA_LISTENER_NAME_OUT_SSL_CLIENT_AUTH=required           | is from KAFKA_LISTENER_NAME_OUT_SSL_CLIENT_AUTH
            KAFKA_LOG_CLEANER_MAX_COMPACTION_LAG_MS=0                  | is from KAFKA_LOG_CLEANER_MAX_COMPACTION_LAG_MS
            """)
    void eachRefusalNamesTheVariableOfItsValue(String variable, String named) {
        String[] parts = variable.split("=", 2);

        assertThatThrownBy(() ->
                        parse(Map.of(parts[0], parts[1]), "--broker-id", "1").config())
                .hasMessageContaining(named)
                .hasMessageNotContaining("hush");
    }

    @Test
    void aNodeThatIsOnlyAControllerKeepsItsDataWhereKafkaWouldKeepTheMetadata() throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs"));
        Map<String, String> variables = Map.of(
                "KAFKA_NODE_ID", "1",
                "KAFKA_PROCESS_ROLES", "controller",
                "KAFKA_CONTROLLER_QUORUM_VOTERS", "1@127.0.0.1:9092",
                "KAFKA_LOG_DIRS", logs.toString(),
                "KAFKA_METADATA_LOG_DIR", folder.resolve("volume").toString());

        assertThat(parse(variables).config().dataDir()).isEqualTo(folder.resolve("volume"));
        Files.createFile(logs.resolve("meta.json"));
        assertThat(parse(variables).config().dataDir()).isEqualTo(logs);
    }

    @Test
    void theStateOfQueuesGetsNoFewerReplicasThanWereAskedFor() {
        Map<String, String> variables = Map.of(
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1",
                "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR", "3");

        BrokerConfig config = parse(variables, "--broker-id", "1", "--cluster", "127.0.0.1:9092")
                .config();

        assertThat(config.offsetsReplicas()).isEqualTo(3);
    }

    @Test
    void anOverriddenSecretIsNamedButNotShown() {
        CommandLineOptions options = parse(
                Map.of("KAFKA_SSL_KEY_PASSWORD", "hush1", "KAFKA_LISTENER_NAME_A_PLAIN_SASL_JAAS_CONFIG", "hush2"),
                "--set=ssl.key.password=hush3",
                "--set=listener.name.a.plain.sasl.jaas.config=hush4");

        assertThat(options.notes())
                .hasSize(2)
                .contains("ssl.key.password from --set overrides ssl.key.password from KAFKA_SSL_KEY_PASSWORD")
                .noneMatch(note -> note.contains("hush"));
    }

    @Test
    void theBrokersOfACommandCanIgnoreVariables() {
        Map<String, String> variables =
                Map.of("KAFKA_NODE_ID", "7", "MINI_KAFKA_TLS", "on", "MINI_KAFKA_ADMIN_PASSWORD_FILE", "/secret");

        assertThat(parse(variables, "--ignore-environment").properties())
                .isEqualTo(Map.of("admin.password", "${file:/secret}"));
    }
}

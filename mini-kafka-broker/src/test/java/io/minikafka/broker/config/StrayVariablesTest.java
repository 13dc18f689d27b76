package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker with {@code --config} outside the image, in an environment that may be meant for other programs. */
final class StrayVariablesTest {
    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("broker.properties");
    }

    private CommandLineOptions parse(String lines, String variable, String... more) throws IOException {
        Files.writeString(file(), "broker.id=1\n" + lines.replace(';', '\n'));
        String[] parts = variable.split("=", 2);
        return CommandLineOptions.parse(
                Stream.concat(Stream.of("--config", file().toString()), Stream.of(more))
                        .toArray(String[]::new),
                Map.of(parts[0], parts[1]));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.retention.ms=-1            | KAFKA_LOG_RETENTION_HOURS=24
            log.retention.hours=48         | KAFKA_LOG_RETENTION_MS=1000
            log.retention.ms=1d            | KAFKA_LOG_RETENTION_MINUTES=-1
            log.retention.ms=-1            | KAFKA_CFG_LOG_RETENTION_HOURS=24
            log.retention.bytes=-1         | KAFKA_LOG_RETENTION_BYTES=1000
            log.retention.ms=-1            | KAFKA_LOG_RETENTION_BYTES=1000
            log.retention.ms=-1            | KAFKA_LOG_CLEANUP_POLICY=compact
            log.retention.hours=48         | KAFKA_LOG_CLEANUP_POLICY=compact,delete
            log.retention.bytes=-1         | KAFKA_LOG_CLEANUP_POLICY=compact
            offsets.retention.minutes=9999 | KAFKA_OFFSETS_RETENTION_MINUTES=1
            log.cleanup.policy=compact     | KAFKA_LOG_CLEANUP_POLICY=delete
            data.dir=mine                  | KAFKA_LOG_DIRS=other
            log.dirs=mine                  | KAFKA_LOG_DIR=other
            """)
    void aVariableThatContradictsTheFileAboutDataStopsTheStart(String line, String variable) {
        assertThatThrownBy(() -> parse(line, variable))
                .hasMessage(variable + " contradicts " + line + " from " + file()
                        + "; make them agree, or start with --ignore-environment");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.retention.ms=1d                       | KAFKA_LOG_RETENTION_HOURS=24
            log.retention.ms=-1                       | KAFKA_LOG_RETENTION_HOURS=-2
            log.retention.ms=-1;log.retention.hours=1 | KAFKA_LOG_RETENTION_MS=-1
            log.retention.ms=-1                       | KAFKA_LOG_RETENTION_BYTES=-1
            log.retention.ms=-1                       | KAFKA_LOG_CLEANUP_POLICY=delete
            log.cleanup.policy=compact,delete         | KAFKA_LOG_CLEANUP_POLICY=delete, compact
            data.dir=mine                             | KAFKA_LOG_DIRS=./mine/
            num.partitions=2                          | KAFKA_NUM_PARTITIONS=3
            num.partitions=2                          | KAFKA_LOG_RETENTION_HOURS=24
            log.retention.ms=-1                       | MINI_KAFKA_LOG_RETENTION_HOURS=24
            """)
    void anyOtherVariableKeepsItsPrecedence(String lines, String variable) throws IOException {
        CommandLineOptions options = parse(lines, variable);

        assertThat(options.properties()).containsValue(variable.split("=", 2)[1]);
        assertThat(options.config().brokerId()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"KAFKA_LOG_RETENTION_HOURS=1", "KAFKA_LOG_RETENTION_BYTES=1", "KAFKA_LOG_CLEANUP_POLICY=compact"
            })
    void theShippedFileRefusesAVariableThatDeletesRecords(String variable) {
        assertThatThrownBy(() -> parse(shipped(), variable))
                .hasMessageStartingWith(variable + " contradicts log.retention.");
    }

    @Test
    void theShippedFileKeepsAListenerWithoutAHostLocal() throws IOException {
        BrokerConfig config =
                parse(shipped(), "KAFKA_LISTENERS=PLAINTEXT://:9092").config();

        assertThat(config.listeners().first().host()).isEqualTo("127.0.0.1");
    }

    private static String shipped() throws IOException {
        return Files.readString(Path.of("../config/broker.properties")).replaceAll("(?m)^(#|broker\\.id=).*", "");
    }

    @Test
    void aVariableWithoutEffectContradictsNothing() throws IOException {
        assertThat(parse("data.dir=mine", "KAFKA_LOG_DIRS=other", "--data-dir", "flag")
                        .config()
                        .dataDir())
                .isEqualTo(Path.of("flag"));
        assertThat(parse("data.dir=mine", "KAFKA_LOG_DIRS=other", "--ignore-environment")
                        .config()
                        .dataDir())
                .isEqualTo(Path.of("mine"));
    }

    /** Without {@code data.dir}, the directory is below the working directory, so this test has to write there. */
    @Test
    void aVariableDoesNotLeadAwayFromDataInTheDefaultDirectory() throws IOException {
        Path data = Path.of("data/broker-4711");
        Files.createDirectories(data);
        Path meta = Files.writeString(data.resolve("meta.json"), "{}");
        try {
            for (String variable : List.of("KAFKA_NODE_ID=7", "KAFKA_CFG_NODE_ID=7", "KAFKA_LOG_DIRS=" + folder)) {
                assertThatThrownBy(() -> parse("broker.id=4711", variable))
                        .hasMessageStartingWith(data + " has the data of a broker, which would be left behind")
                        .hasMessageContaining("from " + variable.split("=", 2)[0]);
            }
            assertThat(parse("broker.id=4711", "KAFKA_NODE_ID=4711").config().dataDir())
                    .isEqualTo(data);
            assertThat(parse("broker.id=4711", "MINI_KAFKA_BROKER_ID=7")
                            .config()
                            .brokerId())
                    .isEqualTo(7);
        } finally {
            Files.delete(meta);
            Files.delete(data);
            data.getParent().toFile().delete(); // only if it is empty
        }
    }

    @Test
    void aVariableOfBitnamiDeletesNothingThatEarlierReleasesKept() {
        assertThatThrownBy(() -> parse("", "KAFKA_CFG_LOG_RETENTION_HOURS=24"))
                .hasMessageStartingWith("KAFKA_CFG_LOG_RETENTION_HOURS=24 contradicts log.retention.ms=604800000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_SASL_JAAS_CONFIG=Module required password=hush
            KAFKA_COMPRESSION_TYPE=none
            KAFKA_SSL_KEYSTORE_LOCATION=client.jks
            KAFKA_ADVERTISED_LISTENERS=kafka:9092
            """)
    void aValueOfAClientGetsAWarningAndLeavesTheFileAsItIs(String variable) throws IOException {
        CommandLineOptions options = parse("compression.type=gzip", variable);

        assertThat(options.properties()).isEqualTo(Map.of("broker.id", "1", "compression.type", "gzip"));
        assertThat(options.warnings())
                .containsExactly(variable.split("=", 2)[0] + " has no effect, because its value is meant for a client");
    }

    @Test
    void aValueThatABrokerCouldHaveIsStillRefused() {
        assertThatThrownBy(() -> parse("tls=auto", "KAFKA_SSL_CIPHER_SUITES=TLS_RSA_WITH_AES_128_CBC_SHA")
                        .config())
                .hasMessageContaining("ssl.cipher.suites is from KAFKA_SSL_CIPHER_SUITES");
    }

    @Test
    void aZooKeeperOfAnotherProgramDoesNotConcernTheBroker() throws IOException {
        assertThat(parse("broker.id=2", "KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181")
                        .config()
                        .brokerId())
                .isEqualTo(2);
    }
}

package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.broker.topic.config.TieringSupport;
import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a broker does with the names of Apache Kafka. */
final class KafkaNamesTest {
    @TempDir
    Path folder;

    /** @param settings {@code name=value}, separated by spaces */
    private static BrokerConfig config(String settings) {
        Map<String, String> given = new HashMap<>(Map.of("node.id", "4"));
        for (String setting : settings.split(" ", -1)) {
            given.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return BrokerConfig.of(given);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.retention.hours=168                            | retention.ms | 604800000
            log.retention.hours=2147483647                     | retention.ms | 7730941129200000
            log.retention.hours=-1                             | retention.ms | -1
            log.retention.hours=1 log.retention.minutes=2      | retention.ms | 120000
            log.retention.minutes=2 log.retention.ms=3         | retention.ms | 3
            log.roll.hours=2                                   | segment.ms   | 7200000
            log.roll.hours=2 log.roll.ms=5                     | segment.ms   | 5
            log.flush.scheduler.interval.ms=2s                 | flush.ms     | 2000
            """)
    void otherUnitsAreObeyedInKafkasOrder(String settings, String topicConfig, String value) {
        assertThat(config(settings).topicDefaults()).containsEntry(topicConfig, value);
    }

    @Test
    void otherNamesAreObeyed() {
        BrokerConfig config = config("log.dirs=/a log.dir=/b super.users=User:ann"
                + " authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");

        assertThat(config.brokerId()).isEqualTo(4);
        assertThat(config.dataDir()).isEqualTo(Path.of("/a"));
        assertThat(config.security().hasAcls()).isTrue();
        assertThat(config.notes()).containsExactly("log.dirs=/a overrides log.dir=/b");
        assertThat(config("log.dir=/b broker.id=4").dataDir()).isEqualTo(Path.of("/b"));
        assertThat(config("authorizer.class.name=").security().hasAcls()).isFalse();
    }

    @Test
    void aSettingHasTheSourceOfTheNameThatGaveIt() {
        BrokerConfig config = BrokerConfig.of(Map.of("node.id", "4"), Map.of("node.id", ConfigSource.FILE));

        assertThat(config.settings().given()).containsEntry("broker.id", "4");
        assertThat(config.settings().sources()).containsEntry("broker.id", ConfigSource.FILE);
    }

    @Test
    void oneLineNamesAllThatHasNoEffect() {
        BrokerConfig config = config("num.io.threads=8 transaction.two.phase.commit.enable=FALSE log.preallocate=true"
                + " num.partitions=3 metric.reporters= sasl.oauthbearer.client.credentials.client.secret=hush");

        assertThat(config.notes())
                .singleElement()
                .asString()
                .endsWith(": log.preallocate, metric.reporters, num.io.threads,"
                        + " sasl.oauthbearer.client.credentials.client.secret, transaction.two.phase.commit.enable");
        assertThat(config.toString()).doesNotContain("hush");
        assertThat(config("num.partitions=3").notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.dirs=/a,/b                        | log.dirs is "/a,/b"; allowed: one directory
            log.retention.hours=0                 | log.retention.hours is "0"; allowed: integer from 1
            log.retention.hours=week              | log.retention.hours is "week"; allowed: integer from 1
            broker.id=5                           | broker.id=5 and node.id=4 contradict each other
            num.io.threads=many                   | num.io.threads is "many"; allowed: a number (int)
            transaction.two.phase.commit.enable=true | allowed: false. Transactions have no two-phase commit
            authorizer.class.name=my.Authorizer   | authorizer.class.name is "my.Authorizer"; allowed: org.apache
            principal.builder.class=my.Names      | The broker loads no plugins
            delegation.token.secret.key=hush      | delegation.token.secret.key is set; allowed: an empty value.
            log.retention.hour=1                  | log.retention.hour is not a setting; did you mean log.retention.hours?
            """)
    void whatWouldPromiseTooMuchIsRefusedWithItsOwnName(String settings, String message) {
        assertThatThrownBy(() -> config(settings + " port=many"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageContaining("port is \"many\"")
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @CsvSource({"log.retention.days", "log.retention", "log.retention.mb"})
    void noHintLeadsToAnotherSetting(String name) {
        assertThatThrownBy(() -> config(name + "=1")).hasMessage(name + " is not a setting");
    }

    @Test
    void idleConnectionsCanStayForEver() {
        assertThat(config("connections.max.idle.ms=-1").network().maxIdle()).isEqualTo(Duration.ZERO);
        assertThat(config("connections.max.idle.ms=0").network().maxIdle()).isPositive();
    }

    @Test
    void aBrokerStartsWithTheEndsOfKafkasRanges() throws IOException {
        BrokerConfig config = config("port=0 log.dirs=" + folder
                + " offsets.topic.num.partitions=1 offsets.topic.segment.bytes=1 log.cleaner.io.max.bytes.per.second=1e9"
                + " log.flush.offset.checkpoint.interval.ms=0"
                + String.join(
                        "=" + Long.MAX_VALUE + " ",
                        " connections.max.idle.ms",
                        "log.retention.check.interval.ms",
                        "offsets.retention.check.interval.ms",
                        "log.cleaner.backoff.ms",
                        "log.cleaner.dedupe.buffer.size",
                        "num.partitions=1"));

        try (Broker broker = Broker.start(config)) {
            assertThat(broker.address().getPort()).isPositive();
        }
        assertThat(config.cleaner().ioBytesPerSecond()).isEqualTo(1_000_000_000);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void aFolderThatKafkaWroteIsRefusedUntouched() throws IOException {
        Path meta = Files.writeString(folder.resolve("meta.properties"), "version=1\nnode.id=4\n");
        Path partition = Files.createDirectory(folder.resolve("orders-0"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThatThrownBy(() -> Broker.start(config("port=0 log.dirs=" + folder)))
                .hasMessageContaining(folder + " belongs to Apache Kafka");

        assertThat(folder.toFile().listFiles()).containsExactlyInAnyOrder(meta.toFile(), partition.toFile());
        assertThat(meta).hasContent("version=1\nnode.id=4\n");
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void theNoteOnStoragePluginsNamesTheBucket() {
        BrokerConfig config =
                config("remote.log.storage.manager.class.name=my.Store rsm.config.secret=hush rlmm.config.x=1");

        assertThat(config.notes())
                .singleElement()
                .asString()
                .startsWith("remote.log.storage.manager.class.name, rlmm.config.x, rsm.config.secret have no effect")
                .contains("bucket.url");
        assertThat(config.toString()).doesNotContain("hush");
    }

    @Test
    void tieredStorageNeedsABucket() {
        assertThatThrownBy(() -> config("remote.log.storage.system.enable=true"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("needs bucket.url");
        assertThat(config("remote.log.storage.system.enable=true bucket.url=s3://acme")
                        .tiering())
                .isEqualTo(TieringSupport.AVAILABLE);
    }

    @Test
    void theDefaultLocalRetentionMustFitOnlyIfTopicsMayBeTiered() {
        String settings = "log.local.retention.ms=2h log.retention.hours=1";

        assertThat(config(settings).topicDefaults()).containsEntry("local.retention.ms", "7200000");
        assertThatThrownBy(() -> config(settings + " bucket.url=s3://acme"))
                .hasMessage("log.local.retention.ms is 7200000; allowed: at most log.retention.ms, which is 3600000");
    }
}

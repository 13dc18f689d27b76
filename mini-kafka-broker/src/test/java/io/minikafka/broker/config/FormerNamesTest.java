package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.config.kafka.KafkaSetting.Fate;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a broker does with the names and values that earlier releases of Apache Kafka had. */
final class FormerNamesTest {
    @TempDir
    private Path root;

    /** @param settings the lines of a settings file, separated by spaces */
    private BrokerConfig config(String settings, Map<String, String> variables) throws IOException {
        Path file = Files.writeString(root.resolve("server.properties"), settings.replace(' ', '\n'));
        return CommandLineOptions.parse(new String[] {file.toString()}, variables)
                .config();
    }

    private BrokerConfig config(String settings) throws IOException {
        return config("node.id=4 protected.mode=false " + settings, Map.of());
    }

    private BrokerConfig inImage(String settings, Map<String, String> variables) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("mountinfo"), "");
        Map<String, String> all = new HashMap<>(variables);
        all.put(Image.VARIABLE, root.toString());
        all.put("MINI_KAFKA_PROTECTED_MODE", "false");
        return config(settings, all);
    }

    @Test
    void eachNameIsAcceptedWithItsReasonOrRefusedWithIt() {
        assertThat(KafkaTable.formerBroker().rows()).allSatisfy(row -> {
            assertThat(KafkaTable.broker().find(row.name())).isEmpty();
            assertThat(BrokerConfig.KEYS).extracting(Key::name).doesNotContain(row.name());
            String setting = row.name() + "=12345";
            switch (row.fate()) {
                case OBEYED ->
                    assertThat(config(setting.replace("name=12345", "name=localhost"))
                                    .notes())
                            .isEmpty();
                case WITHOUT_EFFECT ->
                    assertThat(config(setting).notes()).containsExactly(row.name() + " has no effect. " + row.reason());
                case REFUSED -> assertThatThrownBy(() -> config(setting)).hasMessageEndingWith(row.reason());
            }
        });
    }

    @Test
    void namesWithOneReasonShareAWarningThatHasNoValues() throws IOException {
        BrokerConfig config = config("zookeeper.session.timeout.ms=18000 password.encoder.secret=hush");

        assertThat(config.notes())
                .containsExactly("password.encoder.secret, zookeeper.session.timeout.ms have no effect."
                        + " The broker does not use ZooKeeper.");
        assertThat(config.toString()).doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zookeeper.connect=zk:2181                 | controller.quorum.voters
            zookeeper.metadata.migration.enable=true  | Copy its topics with a mirror
            log.retention.hours.per.topic=audit:9000  | Set retention.ms or retention.bytes on each topic
            log.retention.bytes.per.topic=audit:-1    | Set retention.ms or retention.bytes on each topic
            log.flush.interval.ms.per.topic=audit:1   | Set flush.ms on each topic
            delegation.token.master.key=hush          | delegation.token.secret.key
            reserved.broker.max.di=5                  | is not a setting
            zookeeper.conect=zk:2181                  | is not a setting; did you mean zookeeper.connect?
            retention.ms=-1                           | is not a setting; it is a config of topics
            """)
    void whatCouldLoseDataAndWhatIsMisspeltIsRefused(String setting, String message) {
        assertThatThrownBy(() -> config(setting)).hasMessageContaining(message).hasMessageNotContaining("hush");
    }

    @Test
    void theFormerAddressesApplyUnlessListenersReplaceThem() throws IOException {
        String former = "host.name=127.0.0.2 port=9095 advertised.host.name=kafka ";

        BrokerConfig obeyed = inImage(former, Map.of());
        BrokerConfig replaced = config(former + "listeners=PLAINTEXT://:9095 advertised.listeners=PLAINTEXT://new:1");

        assertThat(obeyed.listeners().first().host()).isEqualTo("127.0.0.2");
        assertThat(obeyed.listeners().first().advertised().host()).isEqualTo("kafka");
        assertThat(replaced.listeners().first().host()).isEqualTo("0.0.0.0");
        assertThat(replaced.listeners().first().advertised().host()).isEqualTo("new");
        assertThat(replaced.notes()).hasSize(2).allMatch(note -> note.contains("host.name has no effect"));
        assertThat(config("host.name=").listeners().first().host()).isEqualTo("127.0.0.1");
    }

    @Test
    void theDifferenceOfTimestampsLimitsEachSideThatHasNoLimitOfItsOwn() throws IOException {
        String difference = "log.message.timestamp.difference.max.ms=";

        assertThat(config(difference + "7").topicDefaults())
                .containsEntry("message.timestamp.before.max.ms", "7")
                .containsEntry("message.timestamp.after.max.ms", "7");
        assertThat(inImage(difference + "7", Map.of("KAFKA_LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS", "8"))
                        .topicDefaults())
                .containsEntry("message.timestamp.before.max.ms", "8")
                .containsEntry("message.timestamp.after.max.ms", "7");
        assertThatThrownBy(() -> config(difference + "soon")).message().hasLineCount(1);
    }

    @Test
    void aVariableHasAFormerNameOnlyWhereItMustBeMeantForTheBroker() throws IOException {
        Map<String, String> retention = Map.of("KAFKA_LOG_RETENTION_HOURS_PER_TOPIC", "audit:9000");

        assertThatThrownBy(() -> inImage("", retention)).hasMessageContaining("KAFKA_LOG_RETENTION_HOURS_PER_TOPIC");
        assertThat(config("node.id=4", retention).notes()).isEmpty();
        assertThat(inImage("", Map.of("KAFKA_INTER_BROKER_PROTOCOL_VERSION", "2.8"))
                        .notes())
                .singleElement()
                .asString()
                .startsWith("inter.broker.protocol.version has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer"})
    void theFormerAuthorizersTurnAclsOn(String name) throws IOException {
        Map<String, String> variables = Map.of("KAFKA_AUTHORIZER_CLASS_NAME", name, "KAFKA_SUPER_USERS", "User:ann");

        assertThat(inImage("", variables).security().hasAcls()).isTrue();
    }

    @Test
    void anIdOfMinusOneIsNoId() throws IOException {
        assertThat(inImage("", Map.of("KAFKA_BROKER_ID", "-1")).brokerId()).isEqualTo(1);
        assertThat(inImage("broker.id=-1", Map.of("KAFKA_NODE_ID", "-1")).brokerId())
                .isEqualTo(1);
        assertThat(config("broker.id=-1").brokerId()).isEqualTo(4);
        assertThatThrownBy(() -> config("broker.id=-1", Map.of())).hasMessageContaining("broker.id is missing");
    }

    @Test
    void theRefusalOfAFormerTopicConfigGivesItsReason() {
        assertThat(KafkaTable.formerTopic().rows()).isNotEmpty().allSatisfy(row -> {
            assertThat(row.fate()).isEqualTo(Fate.REFUSED);
            assertThatThrownBy(() -> TopicConfig.of("orders", Map.of(row.name(), "1"), TopicConfig.defaults(Map.of())))
                    .hasMessageEndingWith(row.reason());
        });
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Settings and log levels that Kafka's admin client changes while a single broker runs. */
final class DynamicConfigsTest extends KafkaTestBase {
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final ConfigResource LOGGERS = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");

    private Admin admin;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("log.retention.ms", "4000000");
    }

    @BeforeEach
    void createTopic() throws Exception {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }

    @AfterEach
    void disconnect() {
        admin.close();
    }

    private Config describe(ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(resource);
    }

    private Future<Void> alter(ConfigResource resource, OpType type, String name, String value) {
        return admin.incrementalAlterConfigs(Map.of(resource, List.of(change(type, name, value))))
                .all();
    }

    private static AlterConfigOp change(OpType type, String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), type);
    }

    private static void assertFails(Future<?> future, Class<? extends Exception> exception, String message) {
        assertThatThrownBy(future::get).cause().isInstanceOf(exception).hasMessageContaining(message);
    }

    private void write(int bytes) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "x".repeat(bytes))).get();
        }
    }

    @Test
    void aDefaultAppliesToOpenLogsAndOutlivesARestart() throws Exception {
        write(1000);

        alter(ALL, OpType.SET, "message.max.bytes", "500").get();
        assertThatThrownBy(() -> write(1000)).hasCauseInstanceOf(RecordTooLargeException.class);
        restartBroker(() -> {});
        assertThatThrownBy(() -> write(1000)).hasCauseInstanceOf(RecordTooLargeException.class);
        alter(BROKER, OpType.SET, "message.max.bytes", "2000").get();
        write(1000);
        alter(BROKER, OpType.DELETE, "message.max.bytes", "").get();
        alter(ALL, OpType.DELETE, "message.max.bytes", "").get();
        write(3000);

        assertThat(readCommitted("orders")).hasSize(3);
    }

    @Test
    void sourcesAndSynonymsHaveKafkasOrder() throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        ALL, List.of(change(OpType.SET, "log.retention.ms", "3000000")),
                        ORDERS, List.of(change(OpType.SET, "retention.ms", "1000000")),
                        BROKER, List.of(change(OpType.SET, "log.retention.ms", "-5"))))
                .all()
                .get();

        assertThat(describe(ORDERS).get("retention.ms").synonyms())
                .extracting(synonym -> synonym.source() + " " + synonym.name() + "=" + synonym.value())
                .containsExactly(
                        "DYNAMIC_TOPIC_CONFIG retention.ms=1000000",
                        "DYNAMIC_BROKER_CONFIG log.retention.ms=-5",
                        "DYNAMIC_DEFAULT_BROKER_CONFIG log.retention.ms=3000000",
                        "STATIC_BROKER_CONFIG log.retention.ms=4000000",
                        "DEFAULT_CONFIG log.retention.ms=604800000");
        assertThat(describe(ALL).entries())
                .extracting(entry -> entry.name() + "=" + entry.value())
                .containsExactly("log.retention.ms=3000000");
        assertThat(describe(BROKER).get("log.retention.ms").isReadOnly()).isFalse();

        alter(ORDERS, OpType.DELETE, "retention.ms", "").get();

        assertThat(describe(ORDERS).get("retention.ms").value()).isEqualTo("-1");
        assertThat(describe(ORDERS).get("retention.ms").source())
                .isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG);
    }

    @Test
    void whatCannotBeChangedSaysWhyAndNothingChanges() throws Exception {
        alter(ORDERS, OpType.SET, "max.compaction.lag.ms", "10").get();
        alter(ORDERS, OpType.SET, "cleanup.policy", "compact").get();

        assertFails(
                alter(ALL, OpType.SET, "log.retention.hours", "1"),
                InvalidRequestException.class,
                "such as log.retention.ms");
        assertFails(
                alter(ALL, OpType.SET, "retention.ms", "1"),
                InvalidRequestException.class,
                "their default is log.retention.ms");
        assertFails(
                alter(ALL, OpType.SET, "log.retenton.ms", "1"),
                InvalidRequestException.class,
                "did you mean log.retention.ms");
        assertFails(alter(ALL, OpType.SET, "log.roll.ms", "soon"), InvalidConfigurationException.class, "soon");
        assertFails(
                alter(BROKER, OpType.SET, "min.insync.replicas", "2"),
                InvalidConfigurationException.class,
                "only be set for all brokers");
        assertFails(
                alter(ALL, OpType.SET, "log.cleaner.min.compaction.lag.ms", "11"),
                InvalidConfigurationException.class,
                "topic orders");
        admin.incrementalAlterConfigs(
                        Map.of(ALL, List.of(change(OpType.SET, "log.roll.ms", "9"))),
                        new AlterConfigsOptions().validateOnly(true))
                .all()
                .get();

        assertThat(describe(ALL).entries()).isEmpty();
    }

    @Test
    void aLogLevelIsSetAndInheritedAgain() throws Exception {
        Logger logger = LoggerFactory.getLogger("dynamic.configs.test");
        String inherited = describe(LOGGERS).get("root").value();

        alter(LOGGERS, OpType.SET, "dynamic.configs", "TRACE").get();

        assertThat(logger.isTraceEnabled()).isTrue();
        assertThat(describe(LOGGERS).get(logger.getName()).value()).isEqualTo("TRACE");
        assertThat(describe(LOGGERS).get(logger.getName()).source())
                .isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG);

        alter(LOGGERS, OpType.DELETE, "dynamic.configs", "").get();

        assertThat(describe(LOGGERS).get(logger.getName()).value()).isEqualTo(inherited);
        assertFails(alter(LOGGERS, OpType.SET, "root", "LOUD"), InvalidConfigurationException.class, "allowed: TRACE");
        assertFails(
                alter(LOGGERS, OpType.SET, "kafka.server", "INFO"),
                InvalidConfigurationException.class,
                "no logger kafka.server");
        assertFails(alter(LOGGERS, OpType.DELETE, "root", ""), InvalidRequestException.class, "cannot be removed");
        assertFails(alter(LOGGERS, OpType.APPEND, "root", "INFO"), InvalidRequestException.class, "set or deleted");
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients cannot empty a topic that is only compacted. Mini Kafka's own can. */
final class KafkaDeleteRecordsTest extends KafkaTestBase {
    private MiniKafkaAdmin own;
    private Admin kafkas;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("log.cleanup.policy", "compact");
    }

    @BeforeEach
    void connect() {
        own = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()));
        kafkas = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    @AfterEach
    void close() {
        own.close();
        kafkas.close();
    }

    private void createWithRecord(String topic, Map<String, String> configs) throws IOException {
        own.createTopic(new NewTopic(topic, 1).withConfigs(configs)).join();
        try (RawKafka client = new RawKafka(broker().address())) {
            SimpleRecord record = new SimpleRecord(new byte[] {'k'}, new byte[] {'v'});
            client.produce(
                    topic, MemoryRecords.withRecords(Compression.NONE, record).buffer());
        }
    }

    private long empty(String topic) throws ExecutionException, InterruptedException {
        TopicPartition partition = new TopicPartition(topic, 0);
        return kafkas.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(-1)))
                .lowWatermarks()
                .get(partition)
                .get()
                .lowWatermark();
    }

    @Test
    void aCompactedTopicKeepsItsRecords() throws IOException {
        createWithRecord("table", Map.of("cleanup.policy", "compact"));
        createWithRecord("by-default", Map.of());

        for (String topic : List.of("table", "by-default")) {
            assertThatThrownBy(() -> empty(topic)).hasCauseInstanceOf(PolicyViolationException.class);
            assertThat(read(topic, 0, 1)).containsExactly("v");
        }
        assertThatThrownBy(() -> empty("__consumer_offsets")).hasCauseInstanceOf(InvalidTopicException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact, delete", ""})
    void eachOtherPolicyAllowsIt(String policy) throws Exception {
        createWithRecord("orders", Map.of("cleanup.policy", policy));

        assertThat(empty("orders")).isEqualTo(1);
    }

    @Test
    void theOwnAdminClientEmptiesACompactedTopic() throws IOException {
        createWithRecord("table", Map.of());
        var partition = new io.minikafka.common.TopicPartition("table", 0);

        assertThat(own.deleteRecords(Map.of(partition, -1L)).all().join()).containsEntry(partition, 1L);
    }
}

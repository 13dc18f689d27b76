package io.minikafka.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.RestartedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.tools.consumer.OffsetsMessageFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The formatter with which Kafka's console consumer prints {@code __consumer_offsets} reads that topic of our broker. */
final class OffsetsFormatterTest {
    @Test
    void itPrintsACommitAndItsDeletion(@TempDir Path directory) throws Exception {
        try (RestartedBroker broker = new RestartedBroker(directory, "offsets.topic.num.partitions=1");
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
                KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", broker.address(), "auto.offset.reset", "earliest"),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            broker.start();
            admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1)))
                    .all()
                    .get();
            consumer.assign(List.of(new TopicPartition("__consumer_offsets", 0)));

            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(42, "note")))
                    .all()
                    .get();
            JsonNode commit = printNext(consumer);
            admin.deleteConsumerGroups(List.of("billing")).all().get();
            JsonNode deletion = printNext(consumer);

            assertThat(commit.at("/key/data"))
                    .hasToString("{\"group\":\"billing\",\"topic\":\"orders\",\"partition\":1}");
            assertThat(commit.at("/value/data/offset").asLong()).isEqualTo(42);
            assertThat(commit.at("/value/data/metadata").asText()).isEqualTo("note");
            assertThat(deletion.get("key")).isEqualTo(commit.get("key"));
            assertThat(deletion.get("value")).hasToString("null");
        }
    }

    private static JsonNode printNext(KafkaConsumer<byte[], byte[]> consumer) throws IOException {
        ConsumerRecords<byte[], byte[]> records = await().atMost(Duration.ofSeconds(30))
                .until(() -> consumer.poll(Duration.ofMillis(100)), polled -> !polled.isEmpty());
        assertThat(records).hasSize(1);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (OffsetsMessageFormatter formatter = new OffsetsMessageFormatter()) {
            formatter.writeTo(records.iterator().next(), new PrintStream(printed, true, UTF_8));
        }
        return RawClient.JSON.readTree(printed.toByteArray());
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kafka's consumer and the sessions in which it fetches. */
final class KafkaFetchTest extends KafkaTestBase {
    private MiniKafkaAdmin admin;
    private KafkaProducer<String, String> producer;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("auto.create.topics.enable", "false"); // or the clients may bring a deleted topic back
    }

    @BeforeEach
    void connect() {
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers(), "linger.ms", "0", "metadata.max.age.ms", "500"),
                new StringSerializer(),
                new StringSerializer());
    }

    @AfterEach
    void disconnect() {
        producer.close();
        admin.close();
    }

    private KafkaConsumer<String, String> consumer(String topic, int partitions, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrapServers());
        all.put("auto.offset.reset", "earliest");
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        consumer.assign(IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList());
        return consumer;
    }

    private void send(String topic, int partition, String value) {
        producer.send(new ProducerRecord<>(topic, partition, null, value));
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
            values.add(record.partition() + ": " + record.value());
        }
        return values;
    }

    @Test
    void aConsumerOf300PartitionsGetsEveryRecordOnceHoweverLittleOneAnswerMayCarry() {
        int partitions = 300;
        admin.createTopic(new NewTopic("orders", partitions)).join();
        Map<String, Object> little = Map.of("fetch.max.bytes", "500", "max.partition.fetch.bytes", "300");
        List<String> read = new ArrayList<>();
        Set<String> sent = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = consumer("orders", partitions, little)) {
            for (int round = 0; round < 4; round++) {
                for (int partition = round; partition < partitions; partition += 1 + round * 50) {
                    String value = "round " + round;
                    send("orders", partition, value);
                    sent.add(partition + ": " + value);
                }
                await().atMost(Duration.ofSeconds(40))
                        .pollInterval(Duration.ofMillis(1)) // an answer has a few records only
                        .until(() -> {
                            read.addAll(poll(consumer));
                            return read.size() >= sent.size();
                        });
            }
        }

        assertThat(read).containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void aRunningConsumerGoesOnWithATopicThatWasDeletedAndCreatedAgain() {
        int partitions = 3;
        try (KafkaConsumer<String, String> consumer =
                consumer("orders", partitions, Map.of("metadata.max.age.ms", "500"))) {
            for (int life = 0; life < 3; life++) {
                admin.createTopic(new NewTopic("orders", partitions)).join();
                Set<String> sent = new HashSet<>();
                for (int partition = 0; partition < partitions; partition++) {
                    for (int i = 0; i < 5 - life; i++) { // fewer each time: the consumer is behind the end then
                        send("orders", partition, "life " + life + " record " + i);
                        sent.add(partition + ": life " + life + " record " + i);
                    }
                }
                Set<String> read = new HashSet<>();
                await().atMost(Duration.ofSeconds(40)).until(() -> {
                    read.addAll(poll(consumer));
                    return read.containsAll(sent);
                });
                assertThat(read).isEqualTo(sent);
                admin.deleteTopic("orders").join();
            }
        }
    }
}

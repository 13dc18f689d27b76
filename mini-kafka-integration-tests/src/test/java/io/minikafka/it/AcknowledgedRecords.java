package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Writes numbered records of 1 kB to all partitions of a topic with Kafka's producer, and remembers where each was acknowledged. */
public final class AcknowledgedRecords {
    public static final Duration LIMIT = Duration.ofSeconds(60);

    private final String topic;
    private final int partitions;
    private final Map<String, Place> places = new ConcurrentHashMap<>(); // by key; written by the producers' threads
    private int sent;

    private record Place(int partition, long offset) {}

    public AcknowledgedRecords(String topic, int partitions) {
        this.topic = topic;
        this.partitions = partitions;
    }

    /** The key of a record, which occurs only once in its segment. */
    public static String key(int number) {
        return "record-%06d".formatted(number);
    }

    public List<Future<RecordMetadata>> send(KafkaProducer<String, String> producer, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> send(producer, key(sent), sent++ % partitions))
                .toList();
    }

    /** Writes ten records at a time, and waits until they are acknowledged. */
    public void write(KafkaProducer<String, String> producer, int count) {
        for (int written = 0; written < count; written += 10) {
            send(producer, 10).forEach(record -> assertThat(record).succeedsWithin(LIMIT));
        }
    }

    public int count() {
        return places.size();
    }

    /** Fails unless Kafka's consumer receives no record twice, and each acknowledged one at its offset. */
    public void assertAllAreRead(KafkaClients clients, String... settings) {
        Map<String, Place> expected = Map.copyOf(places);
        Map<String, Place> read = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = clients.consumer(settings)) {
            consumer.assign(allPartitions());
            await().atMost(LIMIT).pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> read.merge(
                                record.key(), new Place(record.partition(), record.offset()), (first, second) -> {
                                    throw new IllegalStateException(
                                            record.key() + " is at " + first + " and at " + second);
                                }));
                assertThat(expected.entrySet().stream()
                                .filter(record -> !record.getValue().equals(read.get(record.getKey())))
                                .count())
                        .as("the missing ones of %d acknowledged records", expected.size())
                        .isZero();
            });
        }
    }

    /** Fails if a reader that stops at the ends that it is told now would miss an acknowledged record. */
    public void assertAllAreBeforeTheFirstEnd(KafkaClients clients) {
        try (KafkaConsumer<String, String> consumer = clients.consumer()) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(allPartitions(), LIMIT);
            assertThat(places.values().stream()
                            .filter(place -> place.offset >= ends.get(new TopicPartition(topic, place.partition)))
                            .count())
                    .as("those of %d acknowledged records that are not before the ends %s", count(), ends)
                    .isZero();
        }
    }

    private List<TopicPartition> allPartitions() {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private Future<RecordMetadata> send(KafkaProducer<String, String> producer, String key, int partition) {
        return producer.send(new ProducerRecord<>(topic, partition, key, "v".repeat(1000)), (stored, failure) -> {
            if (failure == null) {
                places.put(key, new Place(partition, stored.offset()));
            }
        });
    }
}

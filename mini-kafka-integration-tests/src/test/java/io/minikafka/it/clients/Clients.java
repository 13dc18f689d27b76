package io.minikafka.it.clients;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Clients for texts, with their defaults unless {@code key, value, ...} say otherwise. */
public final class Clients {
    private final String address;

    public Clients(String address) {
        this.address = address;
    }

    public MiniKafkaProducer<String, String> producer(String... settings) {
        return new MiniKafkaProducer<>(settings(settings), new StringSerializer(), new StringSerializer());
    }

    public MiniKafkaConsumer<String, String> consumer(String... settings) {
        return new MiniKafkaConsumer<>(settings(settings), new StringDeserializer(), new StringDeserializer());
    }

    /** What a reader with {@code read_committed} finds in the partition now. */
    List<ConsumerRecord<String, String>> committedRecords(TopicPartition partition) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = consumer()) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    /** The value of a metric that has no tag but the client id. */
    static double metric(Consumer<?, ?> consumer, String name) {
        return (Double) consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name)
                        && metric.metricName().tags().size() == 1)
                .findAny()
                .orElseThrow()
                .metricValue();
    }

    Map<String, String> settings(String... keysAndValues) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", address);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }
}

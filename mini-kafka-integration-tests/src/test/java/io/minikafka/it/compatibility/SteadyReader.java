package io.minikafka.it.compatibility;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A consumer with Kafka's defaults that reads a topic until each partition has had the value {@code end}. Uses only what kafka-clients
 * has had since 2.8. From "address topic group protocol" it makes a line with the values of each partition.
 */
public final class SteadyReader implements UnaryOperator<String> {
    @Override
    public String apply(String input) {
        String[] words = input.split(" ", -1);
        Map<String, Object> config =
                new HashMap<>(Map.of("bootstrap.servers", words[0], "group.id", words[2], "group.protocol", words[3]));
        config.putAll(Map.of("auto.offset.reset", "earliest", "auto.commit.interval.ms", "100"));
        Map<Integer, String> values = new TreeMap<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(words[1]));
            while (values.isEmpty() || !values.values().stream().allMatch(read -> read.endsWith("end"))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    values.merge(record.partition(), record.value(), (before, next) -> before + " " + next);
                }
            }
        }
        return values.toString();
    }
}

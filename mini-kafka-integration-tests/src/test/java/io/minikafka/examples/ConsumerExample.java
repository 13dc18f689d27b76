package io.minikafka.examples;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads three orders as a member of the group "billing". */
public final class ConsumerExample {
    public static void main(String[] args) {
        String broker = args.length > 0 ? args[0] : "127.0.0.1:9092";

        Map<String, String> settings = Map.of("bootstrap.servers", broker, "group.id", "billing");
        try (Consumer<String, String> consumer =
                new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            for (int read = 0; read < 3; ) {
                for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println("offset " + order.offset() + ": " + order.key() + " ordered " + order.value());
                    read++;
                }
            }
            consumer.commitSync();
        }
    }

    private ConsumerExample() {}
}

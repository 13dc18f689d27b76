package io.minikafka.sample.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** This project has Mini Kafka's clients and the test kit, but no kafka-clients. */
@MiniKafkaTest(topics = "greetings")
@Timeout(120)
class OwnClientsTest {
    @Test
    void thePropertiesOfTheTestKitNeedNoKafkaClients(MiniKafka kafka) {
        assertThrows(
                ClassNotFoundException.class,
                () -> Class.forName("org.apache.kafka.common.serialization.StringSerializer"));

        try (Producer<String, String> producer = new MiniKafkaProducer<>(kafka.properties());
                Consumer<String, String> consumer = new MiniKafkaConsumer<>(kafka.properties("group.id", "readers"))) {
            producer.send(new ProducerRecord<>("greetings", "ann", "hello")).join();
            consumer.subscribe(List.of("greetings"));
            List<String> read = new ArrayList<>();
            while (read.isEmpty()) {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> read.add(one.key() + ": " + one.value()));
            }

            assertEquals(List.of("ann: hello"), read);
        }
    }
}

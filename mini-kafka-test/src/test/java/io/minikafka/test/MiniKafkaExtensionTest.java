package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@MiniKafkaTest(topics = "orders:3", brokerProperties = "auto.create.topics.enable=false")
final class MiniKafkaExtensionTest {
    private final String bootstrapServers;

    MiniKafkaExtensionTest(MiniKafka kafka) {
        bootstrapServers = kafka.bootstrapServers();
    }

    @Test
    void theBrokerHasTheTopicsAndSettingsOfTheAnnotation(MiniKafka kafka) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka.properties());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(kafka.properties("group.id", "billing"))) {
            producer.send(new ProducerRecord<>("orders", "ann", "one coffee")).get();
            consumer.subscribe(List.of("orders"));

            assertThat(consumer.poll(Duration.ofSeconds(25)))
                    .singleElement()
                    .satisfies(order -> assertThat(order.value()).isEqualTo("one coffee"));
            assertThat(producer.partitionsFor("orders")).hasSize(3);
            assertThat(consumer.listTopics()).containsOnlyKeys("orders", "__consumer_offsets");
        }
    }

    @Nested
    final class InANestedClass {
        @Test
        void itIsTheSameBroker(MiniKafka kafka) {
            assertThat(kafka.bootstrapServers()).isEqualTo(bootstrapServers);
        }
    }
}

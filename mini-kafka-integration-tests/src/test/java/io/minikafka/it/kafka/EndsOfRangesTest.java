package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers and clients work with the values at the ends of Kafka's ranges that tests often have. */
final class EndsOfRangesTest extends KafkaTestBase {
    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of(
                "group.min.session.timeout.ms", "0",
                "connections.max.idle.ms", "-2",
                "queued.max.request.bytes", "-2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE})
    void aMemberWithAShortSessionReadsWhatAProducerWithoutTimeLimitsWrites(long metadataMaxAgeMs) throws Exception {
        Map<String, Object> ofProducer = Map.of(
                "bootstrap.servers", bootstrapServers(),
                "linger.ms", Long.MAX_VALUE,
                "max.block.ms", Long.MAX_VALUE,
                "retry.backoff.max.ms", Long.MAX_VALUE,
                "metadata.max.age.ms", metadataMaxAgeMs);
        Map<String, Object> ofConsumer = Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "group.id",
                "quick",
                "auto.offset.reset",
                "earliest",
                "session.timeout.ms",
                900,
                "heartbeat.interval.ms",
                100);

        try (var producer = new MiniKafkaProducer<>(ofProducer, new StringSerializer(), new StringSerializer())) {
            var sent = producer.send(new ProducerRecord<>("orders", "one"));
            producer.flush();
            assertThat(sent.get().offset()).isZero();
        }

        try (var consumer = new KafkaConsumer<>(ofConsumer, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(45)))
                    .singleElement()
                    .matches(record -> record.value().equals("one"));
        }
    }
}

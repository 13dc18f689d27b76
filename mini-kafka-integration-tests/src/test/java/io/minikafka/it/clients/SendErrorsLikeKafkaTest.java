package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.serialization.Serializer;
import io.minikafka.producer.MiniKafkaProducer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both producers send the same record to the same broker: an application sees the same way of failing. */
final class SendErrorsLikeKafkaTest extends RunningBroker {
    private static final String UNSERIALIZABLE = "unserializable";

    private interface Sending {
        Future<?> send(Runnable onFailure);
    }

    /** Only a send to the partition that is missing has to time out. */
    private Map<String, Object> settings(Integer partition) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + broker.address().getPort(),
                "max.block.ms",
                partition == null ? 30_000 : 4000,
                "max.request.size",
                1000);
    }

    private static byte[] serialize(String data) {
        if (data != null && data.startsWith(UNSERIALIZABLE)) {
            throw new IllegalStateException("the test's serializer failed");
        }
        return data == null ? null : data.getBytes(StandardCharsets.UTF_8);
    }

    /** {@code thrown}, or what became of the future, and how often the callback was told of a failure. */
    private static String outcome(Sending sending) throws InterruptedException, TimeoutException {
        int[] failures = {0};
        Future<?> future;
        try {
            future = sending.send(() -> failures[0]++);
        } catch (RuntimeException e) {
            return "thrown, called back " + failures[0];
        }
        try {
            future.get(30, TimeUnit.SECONDS);
            return "written, called back " + failures[0];
        } catch (ExecutionException e) {
            return "failed, called back " + failures[0];
        }
    }

    private String ours(String topic, Integer partition, String value, boolean closed) throws Exception {
        Serializer<String> serializer = (name, data) -> serialize(data);
        try (MiniKafkaProducer<String, String> producer =
                new MiniKafkaProducer<>(settings(partition), serializer, serializer)) {
            if (closed) {
                producer.close(Duration.ZERO);
            }
            return outcome(onFailure -> producer.send(
                    new io.minikafka.producer.ProducerRecord<>(topic, partition, null, value),
                    (metadata, exception) -> runIf(exception != null, onFailure)));
        }
    }

    private String kafkas(String topic, Integer partition, String value, boolean closed) throws Exception {
        org.apache.kafka.common.serialization.Serializer<String> serializer = (name, data) -> serialize(data);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings(partition), serializer, serializer)) {
            if (closed) {
                producer.close(Duration.ZERO);
            }
            return outcome(onFailure -> producer.send(
                    new org.apache.kafka.clients.producer.ProducerRecord<>(topic, partition, null, value),
                    (metadata, exception) -> runIf(exception != null, onFailure)));
        }
    }

    private static void runIf(boolean condition, Runnable action) {
        if (condition) {
            action.run();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "orders, , 5, false, 'written, called back 0'",
        "orders, , 2000, false, 'failed, called back 1'",
        "orders, 7, 5, false, 'failed, called back 1'",
        "not a name, , 5, false, 'failed, called back 1'",
        "orders, , -1, false, 'thrown, called back 0'",
        "orders, , 5, true, 'thrown, called back 0'",
    })
    void failTheSameWay(String topic, Integer partition, int length, boolean closed, String expected) throws Exception {
        admin.createTopic("orders", 1);
        String value = length < 0 ? UNSERIALIZABLE : "x".repeat(length);

        assertThat(kafkas(topic, partition, value, closed)).isEqualTo(expected);
        assertThat(ours(topic, partition, value, closed)).isEqualTo(expected);
    }
}

package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;

/** For contracts of the consumer. Each test has a partition with the values a, b and c. */
abstract class ConsumerContract extends ClientContract {
    static final Duration SHORT = Duration.ofMillis(20);
    static final Duration LONG = Duration.ofSeconds(60);

    String topic;
    TopicPartition partition;

    @BeforeEach
    final void fillPartition() {
        topic = topic(1);
        partition = new TopicPartition(topic, 0);
        write(topic, 0, "a", "b", "c");
    }

    final Consumer<String, String> assigned(Object... settings) {
        Consumer<String, String> consumer = consumer(settings);
        consumer.assign(List.of(partition));
        return consumer;
    }

    final Consumer<String, String> subscribed(Object... settings) {
        Consumer<String, String> consumer = consumer(settings);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    final Map<TopicPartition, OffsetAndMetadata> at(long offset) {
        return Map.of(partition, new OffsetAndMetadata(offset));
    }

    static List<String> values(Consumer<String, String> consumer, int count) {
        return read(consumer::poll, count).stream().map(ConsumerRecord::value).toList();
    }

    static void assertAllThrow(Class<? extends Exception> type, ThrowingCallable... calls) {
        for (int i = 0; i < calls.length; i++) {
            assertThatThrownBy(calls[i], "call %d", i).isInstanceOf(type);
        }
    }
}

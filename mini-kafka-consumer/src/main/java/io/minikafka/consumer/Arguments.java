package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;

/** Checks the arguments of the consumers. Wrong ones cause an {@link IllegalArgumentException}. */
final class Arguments {
    private Arguments() {}

    static <T> T notNull(String name, T value) {
        if (value == null) {
            throw new IllegalArgumentException(name + " must not be null");
        }
        return value;
    }

    /** Unlike Kafka, this accepts a negative timeout, such as the time that is left until a missed deadline. */
    static Duration timeout(Duration timeout) {
        return timeout.isNegative() ? Duration.ZERO : timeout;
    }

    static void topics(Collection<String> topics) {
        if (notNull("topics", topics).stream().anyMatch(topic -> topic == null || topic.isBlank())) {
            throw new IllegalArgumentException("a topic's name is empty in " + topics);
        }
    }

    /** Returns a copy. */
    static Set<TopicPartition> partitions(Collection<TopicPartition> partitions) {
        if (notNull("partitions", partitions).stream()
                .anyMatch(one -> one == null || one.topic().isBlank())) {
            throw new IllegalArgumentException("a topic's name is empty in " + partitions);
        }
        return Set.copyOf(partitions);
    }
}

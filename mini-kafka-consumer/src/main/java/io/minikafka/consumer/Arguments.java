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

    static Duration timeout(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout is " + timeout + "; allowed: 0 and more");
        }
        return timeout;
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

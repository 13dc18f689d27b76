package io.minikafka.bridge.spring;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;

/** Subscribes a consumer, and polls until the group has given it its share. On the thread of the consumer. */
final class FirstAssignment implements ConsumerRebalanceListener {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(10);

    private List<TopicPartition> partitions; // null before the assignment

    private FirstAssignment() {}

    /** The caller has to seek, since the polls may have skipped records. */
    static List<TopicPartition> await(Consumer<?, ?> consumer, List<String> topics) {
        FirstAssignment assignment = new FirstAssignment();
        consumer.subscribe(topics, assignment);
        long beganNanos = System.nanoTime();
        while (assignment.partitions == null) {
            if (System.nanoTime() - beganNanos > LIMIT.toNanos()) {
                throw new IllegalStateException(
                        "the consumer has got no assignment for " + topics + " within a minute");
            }
            consumer.poll(POLL);
        }
        return assignment.partitions;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
        partitions = List.copyOf(assigned);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {}
}

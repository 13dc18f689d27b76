package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.CountDeadLetters;
import java.util.Optional;

/**
 * The number of a queue's own dead letters that wait.
 *
 * @param isExact false if {@code records} is an upper limit, because the topic or the position could not be read, or not all of it
 */
public record DeadLetterBacklog(String topic, long records, boolean isExact) {
    /** Empty if the queue has no such topic, the user may not see it, or one of its partitions has no leader. */
    public static Optional<DeadLetterBacklog> of(Session session, String groupId) {
        CountDeadLetters.Group counted = QueueMethods.countDeadLetters(session, groupId);
        return counted.deadLetterTopic
                .filter(topic -> counted.pending.isPresent())
                .map(topic -> new DeadLetterBacklog(topic, counted.pending.getAsLong(), counted.exact));
    }

    /** For a table: one word. A script always gets a number. */
    String figure(boolean isForTerminal) {
        return (isExact || !isForTerminal ? "" : "<=") + Amount.count(records);
    }

    /** Such as "2 dead letters in dlq.jobs". */
    public String phrase() {
        return (isExact ? "" : "at most ") + Amount.count(records, "dead letter") + " in " + topic;
    }
}

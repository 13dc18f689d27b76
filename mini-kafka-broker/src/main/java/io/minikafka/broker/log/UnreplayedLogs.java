package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The logs into which {@link JournalReplay} could not write. They may lack acknowledged records, which the next start can still replay.
 *
 * <p>Threads: any.
 */
final class UnreplayedLogs {
    private final Map<TopicPartition, IOException> failures = new ConcurrentHashMap<>();

    void addAll(Map<TopicPartition, IOException> more) {
        failures.putAll(more);
    }

    /** Refuses to open or change such a log. */
    void requireReplayed(TopicPartition partition) {
        IOException failure = failures.get(partition);
        if (failure != null) {
            throw LogErrors.storageError("replaying the journal into " + partition, failure);
        }
    }

    void deleted(TopicPartition partition) {
        failures.remove(partition);
    }

    boolean isEmpty() {
        return failures.isEmpty();
    }
}

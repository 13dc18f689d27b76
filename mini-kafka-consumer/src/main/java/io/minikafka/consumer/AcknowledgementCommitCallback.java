package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import java.util.Map;
import java.util.Set;

/** Hears what has become of the acknowledgements of a {@link ShareConsumer}. */
@FunctionalInterface
public interface AcknowledgementCommitCallback {
    /**
     * Runs for each partition of a commit, inside a later call of the application to the consumer. It must not call the
     * consumer, except for {@code wakeup}. What it throws is logged.
     *
     * @param exception null if the broker has confirmed the acknowledgements; else the records may come again. The codes
     *     are those of {@link ShareConsumer#commitSync(java.time.Duration)}, and SHARE_SESSION_NOT_FOUND if a poll finds that
     *     the locks have ended with their connection
     */
    void onComplete(Map<TopicPartition, Set<Long>> offsets, Exception exception);
}

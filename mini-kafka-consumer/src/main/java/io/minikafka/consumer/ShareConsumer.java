package io.minikafka.consumer;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A worker of a queue, with the methods of Kafka's share consumer. {@link MiniKafkaShareConsumer} describes threads. */
public interface ShareConsumer<K, V> extends AutoCloseable {
    /** Replaces the subscription. No topics are the same as {@link #unsubscribe}. */
    void subscribe(Collection<String> topics);

    /** Commits what was acknowledged, releases all other records, and leaves the group. */
    void unsubscribe();

    Set<String> subscription();

    /**
     * Commits as {@link #commitAsync}, and returns the next records, which are locked for this consumer. While it holds
     * renewed records, it returns those and takes no new ones. In implicit mode, if a loop over the last poll was left early, it
     * releases the record at which the loop stopped, and gives back those that it has not reached without counting their delivery.
     *
     * @throws IllegalStateException without a subscription, or in explicit mode if a record of the last poll is not
     *     acknowledged
     * @throws RecordDeserializationException or {@link CorruptRecordException} for a record that cannot be read. It is
     *     released, unless the application acknowledges it in another way. The next poll goes on after it
     * @throws InterruptException if the thread is interrupted before or during the call
     */
    ConsumerRecords<K, V> poll(Duration timeout);

    /**
     * As {@link #poll}, for a worker that takes further records while it processes others. Earlier records need not be
     * acknowledged yet: the consumer keeps each one until the application accepts, releases or rejects it. Renewed records are
     * not returned again. If a lock has ended and the record is delivered again, the new delivery replaces the old one.
     *
     * @param maxRecords lowers {@code max.poll.records} for the requests of this call; with 0 it sends none. The call also
     *     returns all that the request of an earlier call brings
     * @throws IllegalStateException in implicit mode, or without a subscription
     */
    @NullMarked
    ConsumerRecords<K, V> acquire(int maxRecords, Duration timeout);

    /** Accepts a record; see {@link #acknowledge(ConsumerRecord, AcknowledgeType)}. */
    void acknowledge(ConsumerRecord<K, V> record);

    /**
     * Decides about a record. The next poll or commit sends the decision; until then another one replaces it.
     *
     * @throws IllegalStateException in implicit mode, or if the consumer does not hold the record
     */
    void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type);

    /** As {@link #acknowledge(ConsumerRecord, AcknowledgeType)}, also for a record that could not be read. */
    void acknowledge(String topic, int partition, long offset, AcknowledgeType type);

    /** Acknowledges with RELEASE. The record waits for {@code delay}, at most 366 days, in place of the group's backoff. */
    void release(ConsumerRecord<K, V> record, Duration delay);

    /**
     * Acknowledges with RELEASE. If this was the last allowed delivery, the dead letter has the reason, up to 1 KiB of it, in a
     * header. The default implementation releases the record without the reason.
     */
    default void release(ConsumerRecord<K, V> record, String reason) {
        acknowledge(record, AcknowledgeType.RELEASE);
    }

    /** Acknowledges with REJECT. The dead letter has the reason, up to 1 KiB of it, in a header. */
    void reject(ConsumerRecord<K, V> record, String reason);

    /** As {@link #commitSync(Duration)}, with {@code default.api.timeout.ms}. */
    Map<TopicPartition, Optional<BrokerException>> commitSync();

    /**
     * Sends the acknowledgements and waits for the broker. In implicit mode it accepts all records of the last poll.
     *
     * @return for each partition nothing, or why its records may come again: INVALID_RECORD_STATE if a lock has ended,
     *     NOT_LEADER_OR_FOLLOWER if the locks were lost, NETWORK_EXCEPTION or REQUEST_TIMED_OUT if the outcome is unknown.
     *     A deleted topic has UNKNOWN_TOPIC_ID
     */
    Map<TopicPartition, Optional<BrokerException>> commitSync(Duration timeout);

    /** As {@link #commitSync()}, without waiting. */
    void commitAsync();

    /** Sets who hears the outcome of each commit; null for nobody. Without a callback, failures are logged. */
    void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback);

    /** How long the broker locks records, in ms. Empty before the first records. */
    Optional<Integer> acquisitionLockTimeoutMs();

    /**
     * A read-only view of the metrics, which have the names of those of Kafka's share consumer. For any thread. The default
     * implementation has none.
     */
    @NullMarked
    default Map<MetricName, ? extends Metric> metrics() {
        return Map.of();
    }

    /** Lets the current or the next {@code poll} or {@code commitSync} throw a {@link WakeupException}. For any thread. */
    void wakeup();

    /** As {@link #close(Duration)}, with 30 s. */
    @Override
    void close();

    /**
     * As {@link #unsubscribe}, for at most {@code timeout} and {@code request.timeout.ms}; then ends the consumer. It accepts
     * nothing implicitly.
     *
     * @throws IllegalArgumentException if the timeout is negative, as in all methods that take one
     * @throws InterruptException if the thread is interrupted. The consumer is closed, but acknowledgements may be lost
     */
    void close(Duration timeout);
}

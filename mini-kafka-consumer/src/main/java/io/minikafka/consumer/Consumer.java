package io.minikafka.consumer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads records. Services that take this interface can be tested with a {@link MockConsumer}.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public interface Consumer<K, V> extends AutoCloseable {
    /** Subscribes to these topics instead of the previous ones. The next poll joins the group. */
    void subscribe(Collection<String> topics);

    void subscribe(Collection<String> topics, ConsumerRebalanceListener listener);

    /** Subscribes to all topics that match. New topics are found after {@code metadata.max.age.ms}. */
    void subscribe(Pattern pattern);

    void subscribe(Pattern pattern, ConsumerRebalanceListener listener);

    /** As {@link #subscribe(Pattern)}, for an expression in RE2 syntax. */
    @NullMarked
    default void subscribe(SubscriptionPattern pattern) {
        subscribe(pattern.compile());
    }

    /** As {@link #subscribe(Pattern, ConsumerRebalanceListener)}, for an expression in RE2 syntax. */
    @NullMarked
    default void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener listener) {
        subscribe(pattern.compile(), listener);
    }

    /** Revokes all partitions and leaves the group. */
    void unsubscribe();

    /**
     * Reads these partitions instead of the previous ones, without a group. An empty collection is {@link
     * #unsubscribe}.
     */
    void assign(Collection<TopicPartition> newPartitions);

    /** The partitions that the consumer reads now. */
    Set<TopicPartition> assignment();

    /** The subscribed topics; with a pattern those that match it. */
    Set<String> subscription();

    /**
     * Waits for records, at most {@code timeout}. The records that the application has got count as processed from now on.
     *
     * @param timeout a negative one causes an {@link IllegalArgumentException}, as in all methods that take one
     * @return at most {@code max.poll.records}; none if the time is over, or if only transaction markers or aborted
     *     records were left to read. {@link ConsumerRecords#nextOffsets} then has the positions that have moved past those
     * @throws OffsetOutOfRangeException with {@code auto.offset.reset=none}, as is {@link
     *     NoOffsetForPartitionException}
     * @throws CorruptRecordException naming partition and offset, as does {@link RecordDeserializationException}
     * @throws BrokerException if the group refuses this member; UNSUPPORTED_COMPRESSION_TYPE if the library for the
     *     codec of the records is missing: then the position does not move
     */
    ConsumerRecords<K, V> poll(Duration timeout);

    /** Commits the positions of all assigned partitions and waits for the answer. */
    void commitSync();

    void commitSync(Duration timeout);

    /**
     * Commits these offsets and waits for the answer. Each is the offset of the next record to read.
     *
     * @throws CommitFailedException if the consumer does not own a partition any more
     */
    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets);

    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout);

    /** Commits the positions of all assigned partitions and does not wait. */
    void commitAsync();

    /** {@code callback} runs in a later poll, commit or close. If it is null, a failure is logged. */
    void commitAsync(OffsetCommitCallback callback);

    /** Sends the commit once: a retry could overwrite a newer commit. */
    void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback);

    /**
     * The next poll returns records from {@code offset} on. If the topic was deleted and created again since the
     * consumer read it, {@code auto.offset.reset} applies instead.
     */
    void seek(TopicPartition partition, long offset);

    /** The same. With a leader epoch, the consumer notices if the cluster has lost records before the offset. */
    void seek(TopicPartition partition, OffsetAndMetadata offset);

    /** Moves to the first record when the next position is needed. An empty collection stands for all partitions. */
    void seekToBeginning(Collection<TopicPartition> chosen);

    /** Moves to the end of the log when the next position is needed. An empty collection stands for all partitions. */
    void seekToEnd(Collection<TopicPartition> chosen);

    /** The offset of the next record that a poll returns. Waits if it is not known yet. */
    long position(TopicPartition partition);

    long position(TopicPartition partition, Duration timeout);

    /** The committed offsets of the group, without partitions that have none. */
    Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen);

    Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen, Duration timeout);

    /**
     * For each partition the first record at or after a time in ms since the epoch, without partitions that have none.
     */
    Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps);

    Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps, Duration timeout);

    /** The offsets of the first records. */
    Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen);

    Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen, Duration timeout);

    /** The offsets after the last records that can be read. */
    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen);

    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen, Duration timeout);

    /** Polls return no records of these partitions until {@link #resume}. They stay assigned. */
    void pause(Collection<TopicPartition> chosen);

    void resume(Collection<TopicPartition> chosen);

    Set<TopicPartition> paused();

    /** Ends the call in which the consumer waits with a {@link WakeupException}, or else the next such call. */
    void wakeup();

    /** Empty if the topic does not exist. Throws TOPIC_AUTHORIZATION_FAILED if the consumer may not see it. */
    List<PartitionInfo> partitionsFor(String topic);

    List<PartitionInfo> partitionsFor(String topic, Duration timeout);

    /** All topics except internal ones. */
    Map<String, List<PartitionInfo>> listTopics();

    Map<String, List<PartitionInfo>> listTopics(Duration timeout);

    /** The id of this consumer in its group. */
    String memberId();

    /**
     * Who this consumer is in its group now, for {@code producer.sendOffsetsToTransaction}. To be called for each
     * transaction, after the poll that returned its records.
     */
    ConsumerGroupMetadata groupMetadata();

    /**
     * The distance from the position to the last known end of the partition. It never waits: the result is empty while
     * either is unknown, and an unknown end is requested for a later call.
     *
     * @throws IllegalStateException if the partition is not assigned
     */
    @NullMarked
    default OptionalLong currentLag(TopicPartition partition) {
        return OptionalLong.empty();
    }

    /** A read-only view of the consumer's metrics, with Kafka's names. Any thread may call this and read them. */
    @NullMarked
    default Map<MetricName, ? extends Metric> metrics() {
        return Map.of();
    }

    /** Has no effect, as with Kafka's {@code group.protocol=consumer}, because the broker computes the assignment. */
    default void enforceRebalance() {
        enforceRebalance(null);
    }

    /** As {@link #enforceRebalance()}. */
    @NullMarked
    default void enforceRebalance(@Nullable String reason) {}

    /** As {@link #close(Duration)} with 30 seconds. */
    @Override
    void close();

    /**
     * Auto-commits all polls but the last, calls the listener, leaves the group and closes the connections. It
     * waits for the broker at most {@code timeout} or {@code request.timeout.ms} in total, whichever is less, and ignores
     * wakeups. The time of callbacks does not count. A static member does not leave: it keeps its place until its session
     * expires. May be called again.
     */
    void close(Duration timeout);

    /** As {@link #close(Duration)}, with the choice whether to leave the group. */
    @NullMarked
    default void close(CloseOptions options) {
        options.timeout().ifPresentOrElse(this::close, this::close);
    }
}

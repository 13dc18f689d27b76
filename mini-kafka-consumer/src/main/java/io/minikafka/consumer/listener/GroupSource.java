package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.CorruptRecordException;
import io.minikafka.consumer.RecordDeserializationException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads as a member of a consumer group. It pauses the partitions and keeps polling while it can take no records. */
final class GroupSource<K extends @Nullable Object, V extends @Nullable Object>
        implements Source, ConsumerRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    /** A poll does not return when a position is found or committed, which new partitions wait for. */
    private static final Duration STARTING_TICK = Duration.ofMillis(20);

    private static final Duration ERROR_BACKOFF = Duration.ofSeconds(1);
    private static final Duration LAG_INTERVAL = Duration.ofSeconds(2);

    private final Consumer<K, V> consumer;
    private final SerializedKeys<K> keys;
    private final Buffer<K, V> buffer;
    private final Shutdown shutdown;
    private final ListenerConfig config;
    private final Predicate<RecordDeserializationException> skipsUnreadable;
    private final Commits commits;
    private Set<TopicPartition> resumed = Set.of();
    private long backoffEndNanos = System.nanoTime();
    private long lagKnownNanos = System.nanoTime();
    private @Nullable RuntimeException unreadable; // stops the listener when the records before it are finished

    GroupSource(
            Consumer<K, V> consumer,
            SerializedKeys<K> keys,
            Buffer<K, V> buffer,
            Shutdown shutdown,
            ListenerConfig config,
            Predicate<RecordDeserializationException> skipsUnreadable) {
        this.consumer = consumer;
        this.keys = keys;
        this.buffer = buffer;
        this.shutdown = shutdown;
        this.config = config;
        this.skipsUnreadable = skipsUnreadable;
        this.commits = new Commits(consumer, buffer, shutdown, config.commitInterval);
    }

    @Override
    public void subscribe(List<String> topics) {
        consumer.subscribe(topics, this);
    }

    @Override
    public void poll() {
        if (unreadable != null && buffer.awaitIdle(task -> true, Duration.ZERO)) {
            throw unreadable;
        }
        try {
            commits.commitIfDue();
            if (shutdown.hasBegun() || unreadable != null || System.nanoTime() - backoffEndNanos < 0) {
                read(Set.of(), TICK);
            } else if (buffer.awaitRoom(config.maxPollRecords, TICK)) {
                read(commits.started(), commits.isStarting() ? STARTING_TICK : TICK);
                lagKnownNanos = System.nanoTime();
            } else {
                read(Set.of(), Duration.ZERO);
                refreshLagIfDue();
            }
        } catch (RecordDeserializationException | BrokerException e) {
            recover(e);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        consumer.pause(partitions);
        commits.add(partitions);
    }

    /** Waits for running handlers as long as the group allows, so that the next owner does not work on their keys too. */
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        Duration eighth = config.maxPollInterval.dividedBy(8);
        try {
            Drain drain = Drain.begin(buffer, tasksOf(partitions), eighth.multipliedBy(6));
            boolean over;
            do {
                over = drain.await(TICK) || shutdown.isOver();
            } while (!over);
            commits.commitLast(partitions, eighth.compareTo(BROKER_TIMEOUT) < 0 ? eighth : BROKER_TIMEOUT);
        } finally {
            onPartitionsLost(partitions);
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        commits.remove(partitions);
        buffer.drop(tasksOf(partitions));
        consumer.pause(resumed);
        resumed = Set.of();
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return consumer.metrics();
    }

    @Override
    public void close() {
        try {
            commits.commitLast(consumer.assignment(), BROKER_TIMEOUT);
        } finally {
            consumer.close(BROKER_TIMEOUT);
        }
    }

    private void read(Set<TopicPartition> partitions, Duration timeout) {
        if (!partitions.equals(resumed)) {
            consumer.pause(resumed);
            consumer.resume(partitions);
            resumed = Set.copyOf(partitions);
        }
        keys.pollBegins();
        ConsumerRecords<K, V> records = consumer.poll(timeout);
        records.forEach(record -> buffer.add(new Task<>(record, keys.orderKeyOf(record))));
        if (!partitions.isEmpty()) {
            records.nextOffsets().forEach((partition, next) -> commits.advance(partition, next.offset()));
        }
    }

    /** Paused partitions are not fetched, so the lag of a listener that is stuck would otherwise stop growing. */
    private void refreshLagIfDue() {
        if (System.nanoTime() - lagKnownNanos >= LAG_INTERVAL.toNanos()) {
            try {
                consumer.endOffsets(consumer.assignment(), LAG_INTERVAL.dividedBy(4));
            } catch (BrokerException e) {
                LOG.debug("the lag of group {} is not current", config.groupId, e);
            }
            lagKnownNanos = System.nanoTime();
        }
    }

    private void recover(RuntimeException failure) {
        if (Source.isTransient(failure)) {
            LOG.warn("the listener of group {} reads again after: {}", config.groupId, failure.toString());
            backoffEndNanos = System.nanoTime() + ERROR_BACKOFF.toNanos();
        } else if (failure instanceof RecordDeserializationException) {
            skipOrStop((RecordDeserializationException) failure);
        } else if (failure instanceof CorruptRecordException) {
            unreadable = failure;
        } else {
            throw failure;
        }
    }

    private void skipOrStop(RecordDeserializationException failure) {
        if (skipsUnreadable.test(failure)) {
            consumer.seek(failure.topicPartition(), failure.offset() + 1);
            commits.advance(failure.topicPartition(), failure.offset() + 1);
        } else {
            unreadable = failure;
        }
    }

    private static Predicate<Task<?, ?>> tasksOf(Collection<TopicPartition> partitions) {
        Set<TopicPartition> chosen = Set.copyOf(partitions);
        return task -> chosen.contains(task.partition());
    }
}

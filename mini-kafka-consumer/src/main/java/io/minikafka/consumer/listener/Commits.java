package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.CommitFailedException;
import io.minikafka.consumer.Consumer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits, for each assigned partition, the offset below which every record is finished.
 *
 * <p>A new partition is read only after its first position is committed. Otherwise, with {@code auto.offset.reset=latest}, a crash
 * would make the next owner start behind the records that this one had not finished.
 *
 * <p>Threads: the polling thread.
 */
final class Commits {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(500);

    private final Consumer<?, ?> consumer;
    private final Buffer<?, ?> buffer;
    private final Shutdown shutdown;
    private final Duration interval;
    private final Set<TopicPartition> starting = new HashSet<>();
    private final Set<TopicPartition> started = new HashSet<>();
    /** Each record below a position is finished or in the buffer. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    /** The partitions of the commit in flight that have been assigned ever since; null without such a commit. */
    private @Nullable Set<TopicPartition> inFlight;

    private long dueNanos = System.nanoTime();
    private long retryNanos = dueNanos;

    Commits(Consumer<?, ?> consumer, Buffer<?, ?> buffer, Shutdown shutdown, Duration interval) {
        this.consumer = consumer;
        this.buffer = buffer;
        this.shutdown = shutdown;
        this.interval = interval;
    }

    void add(Collection<TopicPartition> partitions) {
        starting.addAll(partitions);
    }

    void remove(Collection<TopicPartition> partitions) {
        starting.removeAll(partitions);
        started.removeAll(partitions);
        positions.keySet().removeAll(partitions);
        if (inFlight != null) {
            inFlight.removeAll(partitions);
        }
    }

    /** The partitions that may be read. */
    Set<TopicPartition> started() {
        return started;
    }

    boolean isStarting() {
        return !starting.isEmpty();
    }

    void advance(TopicPartition partition, long position) {
        positions.replace(partition, position);
    }

    /** Does not wait for the broker. Repeats unchanged offsets too, which also makes up for a failed commit. */
    void commitIfDue() {
        long nowNanos = System.nanoTime();
        if (inFlight != null || nowNanos - retryNanos < 0) {
            return;
        }
        Set<TopicPartition> due = new HashSet<>(starting);
        if (nowNanos - dueNanos >= 0) {
            dueNanos = nowNanos + interval.toNanos();
            due.addAll(started);
        }
        if (!shutdown.hasBegun()) { // after a failed poll, the consumer may be past records that are not in the buffer
            due.forEach(this::readPosition);
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = finishedOffsets(due);
        if (!offsets.isEmpty()) {
            Set<TopicPartition> sent = new HashSet<>(offsets.keySet());
            inFlight = sent;
            consumer.commitAsync(offsets, (committed, failure) -> answered(sent, failure));
        }
    }

    /** Waits for the broker, and forgets the partitions. */
    void commitLast(Collection<TopicPartition> partitions, Duration timeout) {
        Map<TopicPartition, OffsetAndMetadata> offsets = finishedOffsets(partitions);
        remove(partitions);
        try {
            if (!offsets.isEmpty()) {
                consumer.commitSync(offsets, timeout);
            }
        } catch (BrokerException e) {
            failed(e);
        }
    }

    /** A position also moves without records: after a reset, and past transaction markers and filtered records. */
    private void readPosition(TopicPartition partition) {
        try {
            positions.put(partition, consumer.position(partition, Duration.ZERO));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.REQUEST_TIMED_OUT) { // which means that it is not known yet
                throw e;
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> finishedOffsets(Collection<TopicPartition> partitions) {
        if (partitions.stream().noneMatch(positions::containsKey)) {
            return Map.of();
        }
        Map<TopicPartition, Long> lowest = new HashMap<>(buffer.firstUnfinished());
        positions.forEach((partition, position) -> lowest.merge(partition, position, Math::min));
        return partitions.stream()
                .filter(positions::containsKey)
                .collect(Collectors.toMap(
                        partition -> partition, partition -> new OffsetAndMetadata(lowest.get(partition))));
    }

    private void answered(Set<TopicPartition> partitions, @Nullable Exception failure) {
        inFlight = null;
        if (failure == null) {
            starting.removeAll(partitions);
            started.addAll(partitions);
        } else {
            retryNanos = System.nanoTime() + RETRY_BACKOFF.toNanos();
            failed(failure);
        }
    }

    private void failed(Exception failure) {
        if (failure instanceof CommitFailedException || Source.isTransient(failure)) {
            LOG.warn("a commit failed, so finished records may be delivered again: {}", failure.toString());
        } else {
            shutdown.fail("a commit", failure);
        }
    }
}

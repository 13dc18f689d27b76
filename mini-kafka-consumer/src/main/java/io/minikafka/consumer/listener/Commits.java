package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.CommitFailedException;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.WakeupException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits, for each assigned partition, the offset below which every record is finished, and the finished ranges above it. */
final class Commits implements Committer {
    static final Duration RETRY_BACKOFF = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final Consumer<?, ?> consumer;
    private final Buffer<?, ?> buffer;
    private final Shutdown shutdown;
    private final Duration interval;
    private boolean inFlight;
    private boolean storesRanges = true;
    private long dueNanos = System.nanoTime();
    private long retryNanos = dueNanos;

    Commits(Consumer<?, ?> consumer, Buffer<?, ?> buffer, Shutdown shutdown, Duration interval) {
        this.consumer = consumer;
        this.buffer = buffer;
        this.shutdown = shutdown;
        this.interval = interval;
    }

    /** False once the broker has refused them. */
    @Override
    public boolean storesRanges() {
        return storesRanges;
    }

    /** Repeats unchanged offsets too, which also makes up for a failed commit. */
    @Override
    public void commitIfDue(Collection<Cursor> assigned) {
        long nowNanos = System.nanoTime();
        if (inFlight || nowNanos - retryNanos < 0) {
            return;
        }
        boolean allAreDue = nowNanos - dueNanos >= 0;
        if (allAreDue) {
            dueNanos = nowNanos + interval.toNanos();
        }
        List<Cursor> due = assigned.stream()
                .filter(cursor -> allAreDue || cursor.phase == Cursor.Phase.STARTING)
                .collect(Collectors.toList());
        if (!shutdown.hasBegun()) { // after a failed poll, the consumer may be past records that are not in the buffer
            due.forEach(cursor -> cursor.readPosition(consumer));
        }
        List<Cursor> sent = due.stream().filter(Cursor::hasPosition).collect(Collectors.toList());
        if (!sent.isEmpty()) {
            Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(sent);
            inFlight = true;
            consumer.commitAsync(offsets, (committed, failure) -> answered(sent, offsets, failure));
        }
    }

    @Override
    public void commitLast(Collection<Cursor> leaving, Collection<Cursor> assigned, Duration timeout) {
        Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(leaving);
        try {
            if (!offsets.isEmpty()) {
                consumer.commitSync(offsets, timeout);
            }
        } catch (WakeupException e) { // which was meant for a poll
            commitLast(leaving, assigned, timeout);
        } catch (BrokerException e) {
            if (givesUpRanges(offsets, e)) {
                commitLast(leaving, assigned, timeout);
            } else {
                failed(e);
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> offsetsOf(Collection<Cursor> cursors) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (Cursor cursor : cursors) {
            if (cursor.hasPosition()) {
                OffsetAndMetadata commit = cursor.toCommit(buffer.unfinishedTasks(cursor.partition));
                offsets.put(cursor.partition, storesRanges ? commit : new OffsetAndMetadata(commit.offset()));
            }
        }
        return offsets;
    }

    /** A partition that was assigned again in the meantime has a new cursor, which this commit does not start. */
    private void answered(
            List<Cursor> sent, Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable Exception failure) {
        inFlight = false;
        if (failure == null) {
            sent.forEach(Cursor::committed);
        } else if (givesUpRanges(offsets, failure)) {
            dueNanos = System.nanoTime();
        } else {
            retryNanos = System.nanoTime() + RETRY_BACKOFF.toNanos();
            failed(failure);
        }
    }

    private boolean givesUpRanges(Map<TopicPartition, OffsetAndMetadata> offsets, Exception failure) {
        ErrorCode code = BrokerException.of(failure).code();
        if ((code != ErrorCode.OFFSET_METADATA_TOO_LARGE && code != ErrorCode.INVALID_COMMIT_OFFSET_SIZE)
                || offsets.values().stream()
                        .allMatch(offset -> offset.metadata().isEmpty())) {
            return false;
        }
        LOG.warn(
                "the listener commits no finished ranges from now on, so the next owner of a partition may repeat records: {}",
                failure.toString());
        storesRanges = false;
        return true;
    }

    private void failed(Exception failure) {
        if (failure instanceof CommitFailedException || Source.isTransient(failure)) {
            LOG.warn("a commit failed, so finished records may be delivered again: {}", failure.toString());
        } else {
            shutdown.fail("a commit", failure);
        }
    }
}

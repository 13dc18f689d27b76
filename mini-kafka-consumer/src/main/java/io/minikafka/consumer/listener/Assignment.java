package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ownership.Amount;
import io.minikafka.consumer.ownership.OwnedPartition;
import io.minikafka.consumer.ownership.PartitionOwner;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of a group's listener: follows the rebalances, and tells the consumer how many records to return of each.
 *
 * <p>Threads: the polling thread.
 */
final class Assignment implements ConsumerRebalanceListener, PartitionOwner {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration LAG_INTERVAL = Duration.ofSeconds(2);
    /** The ranges between so many unfinished records always fit into a commit. */
    private static final int FEW_RECORDS = 50;

    private final Consumer<?, ?> consumer;
    private final Buffer<?, ?> buffer;
    private final Committer commits;
    private final ListenerConfig config;
    private final Map<TopicPartition, Cursor> cursors = new HashMap<>();
    private @Nullable Drain revocation;
    private long lagKnownNanos = System.nanoTime();

    Assignment(Consumer<?, ?> consumer, Buffer<?, ?> buffer, Committer commits, ListenerConfig config) {
        this.consumer = consumer;
        this.buffer = buffer;
        this.commits = commits;
        this.config = config;
    }

    Collection<Cursor> cursors() {
        return cursors.values();
    }

    Cursor cursor(TopicPartition partition) {
        return Objects.requireNonNull(cursors.get(partition), () -> partition + " is not assigned");
    }

    /** As {@link Cursor#skips}. An interceptor may have given the record a partition that is not assigned. */
    boolean skips(Task<?, ?> task, long hash) {
        Cursor cursor = cursors.get(task.partition());
        if (cursor == null && config.isExactlyOnce) {
            throw new IllegalStateException("an interceptor has moved a record to " + task.partition()
                    + ", so no transaction can commit it; allowed: its own partition");
        }
        return cursor != null && cursor.skips(task, hash);
    }

    /** Reads those partitions again in which records may have been skipped wrongly. */
    void rewindRefuted() {
        for (Cursor cursor : cursors()) {
            cursor.rewindIfRefuted().ifPresent(offset -> consumer.seek(cursor.partition, offset));
        }
    }

    void advance(Map<TopicPartition, OffsetAndMetadata> positions) {
        cursorsOf(positions.keySet())
                .forEach(cursor -> cursor.moveTo(positions.get(cursor.partition).offset()));
    }

    /** Whether a partition waits for something that does not end a poll: its first commit, or its last handler. */
    boolean isChanging() {
        return cursors().stream().anyMatch(cursor -> cursor.phase != Cursor.Phase.READING);
    }

    /** Lets the next poll return as many records as each partition has room for. */
    void admit() {
        Room room = buffer.room(cursors.size());
        for (Cursor cursor : cursors()) {
            if (cursor.phase == Cursor.Phase.READING) {
                int unfinished = room.unfinished(cursor.partition);
                int records = room.of(cursor.partition);
                if (records > 0 && unfinished > FEW_RECORDS && commits.storesRanges()) {
                    records = Math.min(records, cursor.roomInRanges(buffer.unfinishedOffsets(cursor.partition)));
                }
                if (records == 0 && unfinished > 0) {
                    buffer.refillAt(cursor.partition, unfinished / 2);
                }
                // A pause lets the consumer discard fetched records in favour of other partitions. Only idle handlers
                // are worth that.
                Amount amount = new Amount(records, room.bytesOf(cursor.partition));
                limit(cursor, amount, room.ofAll(), records == 0 && room.hasIdleHandler);
            }
        }
    }

    /** Lets the next poll return no records. */
    void holdBack() {
        cursors().forEach(this::holdBack);
    }

    /** Partitions that are held back are not fetched, so their lag would otherwise stop growing. */
    void refreshLagIfDue() {
        if (System.nanoTime() - lagKnownNanos < LAG_INTERVAL.toNanos()) {
            return;
        }
        List<TopicPartition> stale = cursors().stream()
                .filter(cursor -> cursor.isHeldBack && cursor.phase == Cursor.Phase.READING)
                .map(cursor -> cursor.partition)
                .collect(Collectors.toList());
        try {
            consumer.endOffsets(stale, LAG_INTERVAL.dividedBy(4));
        } catch (BrokerException e) {
            LOG.debug("the lag of group {} is not current", config.groupId, e);
        } finally {
            lagKnownNanos = System.nanoTime(); // also after a wakeup, or frequent ones would leave no time for a poll
        }
    }

    /** Commits for the last time. */
    void close() {
        List<Cursor> all = List.copyOf(cursors());
        cursors.clear();
        commits.commitLast(all, all, Source.BROKER_TIMEOUT);
    }

    @Override
    public void own(OwnedPartition partition) {
        Cursor cursor = new Cursor(partition, config.groupId);
        cursor.results = config.isExactlyOnce ? new Results() : null;
        cursors.put(cursor.partition, cursor);
        partition.countAsLag(() -> buffer.unfinished(cursor.partition));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        cursorsOf(partitions).forEach(this::holdBack);
    }

    /**
     * Waits for running handlers as long as the group allows, so that the next owner does not work on their keys too. The group
     * counts that time from the first revocation, also if it revokes further partitions meanwhile.
     */
    @Override
    public boolean isReadyToRevoke(Set<TopicPartition> partitions) {
        List<Cursor> revoked = cursorsOf(partitions);
        if (revocation == null || revoked.stream().anyMatch(cursor -> cursor.phase != Cursor.Phase.REVOKING)) {
            revoked.forEach(cursor -> cursor.phase = Cursor.Phase.REVOKING);
            revoked.forEach(this::holdBack);
            revocation = revocation == null
                    ? Drain.begin(
                            buffer, tasksOf(partitions), eighthOfRebalance().multipliedBy(6))
                    : revocation.extendedTo(tasksOf(partitions));
        }
        return revocation.isOver();
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        Duration eighth = eighthOfRebalance();
        try {
            commits.commitLast(
                    cursorsOf(partitions),
                    cursors(),
                    eighth.compareTo(Source.BROKER_TIMEOUT) < 0 ? eighth : Source.BROKER_TIMEOUT);
        } finally {
            onPartitionsLost(partitions);
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        revocation = null;
        partitions.forEach(cursors::remove);
        buffer.drop(tasksOf(partitions));
    }

    private void holdBack(Cursor cursor) {
        limit(cursor, Amount.NONE, Amount.NONE, true);
    }

    private void limit(Cursor cursor, Amount ofPartition, Amount ofPoll, boolean pauses) {
        cursor.isHeldBack = ofPartition.records == 0;
        cursor.owned.limit(ofPartition, ofPoll);
        if (pauses != cursor.isPaused) {
            cursor.isPaused = pauses;
            if (pauses) {
                consumer.pause(List.of(cursor.partition));
            } else {
                consumer.resume(List.of(cursor.partition));
            }
        }
    }

    private Duration eighthOfRebalance() {
        return config.maxPollInterval.dividedBy(8);
    }

    private List<Cursor> cursorsOf(Collection<TopicPartition> partitions) {
        return partitions.stream().map(cursors::get).filter(Objects::nonNull).collect(Collectors.toList());
    }

    private static Predicate<Task<?, ?>> tasksOf(Collection<TopicPartition> partitions) {
        Set<TopicPartition> chosen = Set.copyOf(partitions);
        return task -> chosen.contains(task.partition());
    }
}

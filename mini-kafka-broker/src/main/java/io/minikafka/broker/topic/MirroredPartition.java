package io.minikafka.broker.topic;

import io.minikafka.broker.log.MirroredLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A partition that a mirror writes, in one epoch of its leader. Each change may throw a {@link BrokerException}:
 * NOT_LEADER_OR_FOLLOWER if that epoch is over or the topic is not mirrored any more, LEADER_NOT_AVAILABLE while a start still
 * reads the log for its producers, KAFKA_STORAGE_ERROR if the disk refuses it.
 *
 * <p>Threads: one at a time, and no event loop of clients: each method may wait for the disk.
 */
public final class MirroredPartition {
    private final Partition partition;
    private final PartitionRole role;
    private final MirroredLog log;

    MirroredPartition(Partition partition) {
        this.partition = partition;
        this.log = partition.log().mirror(partition.leaderEpoch());
        this.role = partition.role(); // after the epoch, which a new leader sets last
    }

    /**
     * Appends whole batches with the offsets that they have, which may have gaps. The first must not begin before the log's end.
     * Writes the leader epoch into {@code batches}.
     *
     * @throws BrokerException CORRUPT_MESSAGE for a wrong CRC or offsets that fall; UNSUPPORTED_FOR_MESSAGE_FORMAT for a control
     *     record that is no marker. Nothing is appended then.
     */
    public void append(ByteBuffer batches) {
        partition.traffic().in(log.append(batches), batches.remaining());
        role.appended(Runnable::run);
    }

    /** Empties the log, which goes on at {@code offset}: its end, or a later one. */
    public void restartAt(long offset) {
        log.restartAt(offset);
        partition.records().markDeleted(offset); // only now, because the log may refuse the change
        role.appended(Runnable::run);
        partition.wakeWaiters(); // fetches below the new start get their error now
    }

    /** Deletes the records before the source's start, as far as they are committed here. */
    public void followStart(long offset) {
        long start = Math.min(offset, role.highWatermark());
        if (start > partition.logStartOffset()) {
            log.moveStart(start);
            partition.records().markDeleted(start);
            partition.wakeWaiters();
        }
    }

    /** A copy of the header of the last batch, without its records and its size. Empty if the log is. */
    public Optional<RecordBatch> lastBatch() {
        return log.lastBatch()
                .filter(last -> last.lastOffset() >= partition.log().logStartOffset());
    }

    /**
     * Aborts the open transactions. Completes when all of the log is committed and on the disk. May be repeated.
     *
     * @param reset whether the log has to forget the source's producers
     */
    public CompletableFuture<Void> seal(boolean reset) {
        log.seal(reset);
        partition.sealed();
        role.appended(Runnable::run);
        return partition.whenSafe(role, partition.log().logEndOffset(), Safety.SYNC);
    }
}

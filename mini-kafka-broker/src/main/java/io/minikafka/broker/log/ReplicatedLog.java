package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/**
 * A log as a replica in a cluster. While it follows, only {@link #append} and {@link #tryAppend} write to it.
 *
 * <p>Threads: any, but one at a time appends.
 */
public final class ReplicatedLog {
    private final PartitionLog log;
    private final LogWriter writer;

    ReplicatedLog(PartitionLog log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
    }

    public RemovedRecords removed() {
        return log.trim.removed;
    }

    /** Refuses all writes but those of the leader, until {@link #lead}. */
    public void follow() {
        writer.follow();
    }

    /** The records from here on have {@code epoch}, which is later than all before, and this broker appends them. */
    public void lead(int epoch) {
        writer.lead(epoch);
    }

    /** Sets where the committed records end. Read under the log's append lock, so it must not wait. */
    public void committedBy(LongSupplier highWatermark) {
        writer.committedBy(highWatermark);
    }

    /**
     * Appends the batches between the position and the limit of {@code batches} as the leader has sent them. Their sequences are
     * not checked: the leader did that. It may wait for the disk.
     *
     * @throws BrokerException CORRUPT_MESSAGE if a CRC is wrong, offsets do not rise, or leader epochs fall;
     *     KAFKA_STORAGE_ERROR if the batches could not be written; LEADER_NOT_AVAILABLE while a start still reads the log for its
     *     producers. The log is then as it was.
     */
    public void append(ByteBuffer batches) {
        ReplicaBatches checked = check(batches);
        allowGaps(checked);
        append(checked);
    }

    /** Waits for the disk if the batches have a gap that the next start would not expect. */
    void allowGaps(ReplicaBatches checked) {
        if (hasNewGap(checked)) {
            try {
                // Without this, recovery would cut the log at the gap.
                log.context.gaps().allowUpTo(log.partition(), checked.endOffset());
            } catch (IOException e) {
                throw LogErrors.storageError("append to the replica of " + log.partition(), e);
            }
        }
    }

    /**
     * The same, but never waits for the disk. Returns false, and appends nothing, if it would have to. That happens about once in
     * a million offsets, if the leader has compacted its log.
     */
    public boolean tryAppend(ByteBuffer batches) {
        ReplicaBatches checked = check(batches);
        if (hasNewGap(checked)) {
            return false;
        }
        append(checked);
        return true;
    }

    private ReplicaBatches check(ByteBuffer batches) {
        return ReplicaBatches.check(
                log.partition(), batches, writer.view().logEndOffset(), writer.inEpochs(LeaderEpochs::latest));
    }

    private boolean hasNewGap(ReplicaBatches checked) {
        return checked.hasGap() && !log.context.gaps().isAllowedUpTo(log.partition(), checked.endOffset());
    }

    private void append(ReplicaBatches checked) {
        writer.append(checked);
        log.durability().appended(checked.endOffset());
    }
}

package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.common.TopicPartition;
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
    private final TopicPartition partition;
    private final LogWriter writer;
    private final LogContext context;
    private final LogDurability durability;
    private final RemovedRecords removed;

    ReplicatedLog(
            TopicPartition partition,
            LogWriter writer,
            LogContext context,
            LogDurability durability,
            RemovedRecords removed) {
        this.partition = partition;
        this.writer = writer;
        this.context = context;
        this.durability = durability;
        this.removed = removed;
    }

    public RemovedRecords removed() {
        return removed;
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
                context.gaps().allowUpTo(partition, checked.endOffset()); // or recovery would cut the log there
            } catch (IOException e) {
                throw LogErrors.storageError("append to the replica of " + partition, e);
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
                partition, batches, writer.view().logEndOffset(), writer.inEpochs(LeaderEpochs::latest));
    }

    private boolean hasNewGap(ReplicaBatches checked) {
        return checked.hasGap() && !context.gaps().isAllowedUpTo(partition, checked.endOffset());
    }

    private void append(ReplicaBatches checked) {
        writer.append(checked);
        durability.appended(checked.endOffset());
    }
}

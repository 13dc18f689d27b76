package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.ProducerState;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.EmptyBatch;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A log as a mirror writes it in one leader epoch. Each change is refused once that epoch is over, or the topic is released.
 *
 * <p>Threads: one at a time, which may wait for the disk.
 */
public final class MirroredLog {
    /** The offsets of one append. Each 2^31 of them take a segment. */
    private static final long MAX_OFFSETS = 1L << 40;

    private final PartitionLog log;
    private final TopicPartition partition;
    private final LogWriter writer;
    private final int leaderEpoch;
    private long appendedFrom = Long.MAX_VALUE; // all later batches came through this object
    private boolean hasAppendedProducerId;

    MirroredLog(PartitionLog log, LogWriter writer, int leaderEpoch) {
        this.log = log;
        this.partition = log.partition();
        this.writer = writer;
        this.leaderEpoch = leaderEpoch;
    }

    /** Appends batches as {@link ReplicatedLog#append} does, but with this leader's epoch. Returns the number of records. */
    public int append(ByteBuffer batches) {
        int records = 0;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            batch.assign(batch.baseOffset(), leaderEpoch);
            hasAppendedProducerId |= batch.hasProducerId();
            if (!batch.isControl()) {
                records += batch.recordCount();
            } else if (batch.recordCount() > 0 && batch.isCrcValid()) {
                requireMarker(batch);
            }
        }
        ReplicaBatches checked = check(batches);
        appendedFrom = Math.min(appendedFrom, checked.startOffset());
        if (checked.endOffset() - checked.startOffset() <= Integer.MAX_VALUE) {
            append(checked);
        } else {
            appendAcrossWideGaps(checked);
        }
        return records;
    }

    private void requireMarker(RecordBatch control) {
        try {
            EndTransactionMarker.of(control);
        } catch (BrokerException e) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT,
                    partition + " has a control record at offset " + control.baseOffset()
                            + " of the source; allowed: only the markers of transactions",
                    e);
        }
    }

    private ReplicaBatches check(ByteBuffer batches) {
        writer.asMirror(
                leaderEpoch, () -> {}); // first: after a new election, the log's end says nothing about these batches
        return ReplicaBatches.check(partition, batches, log.logEndOffset(), leaderEpoch);
    }

    private void append(ReplicaBatches checked) {
        log.replica().allowGaps(checked);
        writer.asMirror(leaderEpoch, () -> writer.append(checked));
        log.durability().appended(checked.endOffset());
    }

    /**
     * A segment begins where the one before ends, and its indexes have offsets of 32 bits. So empty batches bridge a wider gap,
     * such as compaction leaves at the end of each segment.
     */
    private void appendAcrossWideGaps(ReplicaBatches all) {
        if (all.endOffset() - all.startOffset() > MAX_OFFSETS) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the source of " + partition + " goes on from offset " + all.startOffset() + " to "
                            + all.endOffset() + "; allowed: " + MAX_OFFSETS + " offsets at once");
        }
        for (RecordBatch batch : RecordBatches.in(all.batches())) {
            while (batch.lastOffset() - log.logEndOffset() > Integer.MAX_VALUE) {
                int offsets = (int) Math.min(Integer.MAX_VALUE, batch.baseOffset() - log.logEndOffset());
                append(check(emptyBatch(offsets, 0)));
            }
            append(check(batch.slice()));
        }
    }

    /** The next batch of the log, without records and without a producer. */
    private ByteBuffer emptyBatch(int offsets, int attributes) {
        return ByteBuffer.wrap(EmptyBatch.of(log.logEndOffset(), offsets, leaderEpoch, attributes));
    }

    /** Empties the log, which goes on at {@code offset}: its end, or a later one. */
    public void restartAt(long offset) {
        writer.asMirror(leaderEpoch, log.transactions()::requireKnown);
        if (offset < log.logEndOffset()) {
            throw new IllegalArgumentException(
                    partition + " cannot begin again at offset " + offset + ": it ends at " + log.logEndOffset());
        }
        if (offset == log.logEndOffset()) {
            moveStart(offset); // no offset is left out, so the markers of open transactions still come
        } else {
            log.trim.restartAt(offset, () -> writer.asMirror(leaderEpoch, () -> writer.restartAt(offset)));
            log.durability().appended(offset);
        }
    }

    /** Deletes the records before {@code offset}, at most the log's end. The next run of retention deletes their segments. */
    public void moveStart(long offset) {
        writer.asMirror(leaderEpoch, () -> {});
        log.trim.storeStart(offset);
    }

    /** A copy of the header of the last batch, also if that is before the log's start. */
    public Optional<RecordBatch> lastBatch() {
        LogView view = log.view();
        int index = view.indexOf(view.logEndOffset() - 1);
        Segment segment = view.segment(index);
        try {
            return segment.whileUsed(() -> segment.batches()
                    .at(view.logEndOffset() - 1, view.bytesOf(index))
                    .map(BatchWalker::header));
        } catch (IOException e) {
            throw LogErrors.storageError("reading the last batch of " + partition, e);
        }
    }

    /**
     * Aborts the open transactions, and with {@code reset} appends a producer reset, unless the log ends with one or has no
     * producer ids.
     */
    public void seal(boolean reset) {
        for (ActiveProducer producer : log.transactions().producers()) {
            if (producer.openFrom() != ProducerState.NO_OFFSET) {
                TransactionMarker abort = new TransactionMarker(
                        producer.producerId(),
                        producer.producerEpoch(),
                        false,
                        Math.max(0, producer.coordinatorEpoch()),
                        1);
                writer.asMirror(leaderEpoch, () -> log.transactions().append(abort, leaderEpoch));
            }
        }
        if (reset && mayKnowProducers()) {
            append(check(emptyBatch(1, RecordBatch.CONTROL_BIT)));
        }
        writer.asMirror(leaderEpoch, () -> {});
    }

    /** A replica may find producers in the batches that this log has forgotten by now. */
    private boolean mayKnowProducers() {
        return !log.transactions().producers().isEmpty()
                || (lastBatch().filter(last -> !ProducerStates.isReset(last)).isPresent()
                        && (hasAppendedProducerId || hasEarlierProducerId()));
    }

    /** Reads the headers of the batches that were in the log before this object appended any. */
    private boolean hasEarlierProducerId() {
        LogView view = log.view();
        try {
            for (int index = view.segmentCount() - 1; index >= 0; index--) {
                Segment segment = view.segment(index);
                int bytes = view.bytesOf(index);
                if (segment.baseOffset() < appendedFrom && segment.whileUsed(() -> hasProducerId(segment, bytes))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw LogErrors.storageError("searching " + partition + " for producer ids", e);
        }
    }

    /** A damaged segment may have one, too. */
    private static boolean hasProducerId(Segment segment, int bytes) throws IOException {
        BatchWalker walker = new BatchWalker(segment.channel(), 0, bytes, BatchWalker.FAR_BYTES);
        while (walker.advance()) {
            if (walker.producerId() != RecordBatch.NO_PRODUCER_ID) {
                return true;
            }
        }
        return !walker.atLimit();
    }
}

package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.EmptyBatch;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentBatches.ReadEnd;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Gives back the space of the deleted records in a first segment that is too large for the size limit. One empty batch takes
 * their offsets, so that none is missing.
 *
 * <p>Threads: the cleaner's.
 */
final class OversizedSegment {
    private OversizedSegment() {}

    /** Whether the log begins inside such a segment, which is closed. */
    static boolean isIn(PartitionLog log) {
        LogView view = log.view();
        return view.segmentCount() > 1
                && view.logStartOffset() > view.segment(0).baseOffset()
                && log.config().isOversized(view.bytesOf(0));
    }

    /**
     * Returns whether it was worth writing the segment again.
     *
     * @param safeOffset up to which the log may be compacted
     */
    static boolean shrink(PartitionLog log, long safeOffset) throws IOException {
        LogView view = log.view();
        Segment first = view.segment(0);
        long base = first.baseOffset();
        long end = view.endOffsetOf(0);
        try (SegmentSource source = new SegmentSource()) {
            if (view.segmentCount() == 1
                    || end > safeOffset
                    || view.logStartOffset() >= end
                    || !source.open(first, end)) {
                return false;
            }
            ReadEnd deleted = first.batches().endBefore(view.logStartOffset(), view.bytesOf(0));
            Optional<List<AbortedEntry>> aborted = TransactionIndex.find(view, base, end);
            if (deleted.position() < Math.max(log.config().segmentBytes(), view.bytesOf(0) / 5) || aborted.isEmpty()) {
                return false;
            }
            log.files().requireRoom(log.config().diskUse().compaction(), view.bytesOf(0) - deleted.position());
            CleanedTransactions transactions = new CleanedTransactions();
            transactions.begin(aborted.get());
            SegmentGroup group =
                    new SegmentGroup(log, batch -> kept(batch, base, deleted.offset()), transactions, first);
            try {
                group.begin();
                while (!source.isAtEnd()) {
                    group.add(source.next().orElseThrow(), source.isAtEnd());
                }
                return group.complete();
            } finally {
                group.discard();
            }
        }
    }

    private static Optional<RecordBatch> kept(RecordBatch batch, long baseOffset, long firstKept) {
        if (batch.nextOffset() != firstKept) {
            return Optional.of(batch).filter(later -> later.nextOffset() > firstKept);
        }
        byte[] empty = EmptyBatch.of(baseOffset, firstKept - baseOffset, batch.partitionLeaderEpoch());
        return Optional.of(RecordBatch.at(ByteBuffer.wrap(empty), 0));
    }
}

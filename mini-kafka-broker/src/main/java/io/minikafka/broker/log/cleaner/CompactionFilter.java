package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.producer.LastWrite;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides which records of a batch a compaction pass keeps. It removes a record if its key has a later record, or if it
 * has no key. It removes a tombstone when the delete horizon of its batch has passed. The first pass that reads the
 * whole batch sets this horizon: from then on, consumers have {@code delete.retention.ms} to read the tombstone.
 *
 * <p>Threads: one; to be closed.
 */
final class CompactionFilter implements AutoCloseable {
    private final LatestRecords latest;
    private final long endOffset;
    private final Map<Long, LastWrite> lastWrites;
    private final CleanedTransactions transactions;
    private final long nowMs;
    private final long firstDirtyOffset;
    private final boolean removesExpired;
    private final long horizonMs;
    private final BitSet kept = new BitSet();
    private final BatchRewriter rewriter = new BatchRewriter();

    /**
     * @param endOffset batches from this offset on are kept as they are
     * @param lastWrites the last batch of each producer is kept, empty if need be, because it has the producer's last
     *     sequence
     * @param removesExpired see {@link OtherReplicas}
     */
    CompactionFilter(
            LatestRecords latest,
            long endOffset,
            Map<Long, LastWrite> lastWrites,
            CleanedTransactions transactions,
            long nowMs,
            long deleteRetentionMs,
            long firstDirtyOffset,
            boolean removesExpired) {
        this.firstDirtyOffset = firstDirtyOffset;
        this.removesExpired = removesExpired;
        this.latest = latest;
        this.endOffset = endOffset;
        this.lastWrites = lastWrites;
        this.transactions = transactions;
        this.nowMs = nowMs;
        this.horizonMs = nowMs + Math.min(deleteRetentionMs, Long.MAX_VALUE - nowMs);
    }

    /** Returns the batch itself if all its records stay, a smaller one if some go, and nothing if the batch goes. */
    Optional<RecordBatch> filter(RecordBatch batch) throws IOException {
        boolean aborted = transactions.isAborted(batch);
        if (batch.isControl()) {
            return filterMarker(batch);
        }
        Optional<RecordBatch> filtered = aborted ? withoutRecords(batch) : filterRecords(batch);
        if (filtered.isPresent()) {
            transactions.stays(batch);
        }
        return filtered;
    }

    /**
     * A marker stays until no batch of its transaction is left. Then it gets a delete horizon, as a tombstone does. The one with
     * the newest epoch of its producer stays for ever, and so does a producer reset.
     */
    private Optional<RecordBatch> filterMarker(RecordBatch marker) {
        if (transactions.hasBatches(marker) || isLastOfProducer(marker) || ProducerStates.isReset(marker)) {
            boolean hasEarlyHorizon =
                    marker.recordCount() > 0 && marker.deleteHorizonMs().isPresent();
            return Optional.of(hasEarlyHorizon ? withHorizon(marker, OptionalLong.empty()) : marker);
        }
        if (marker.recordCount() == 0 || isExpired(marker)) {
            return Optional.empty();
        }
        return Optional.of(hasOwnHorizon(marker) ? marker : withHorizon(marker, OptionalLong.of(horizonMs)));
    }

    private RecordBatch withHorizon(RecordBatch marker, OptionalLong horizon) {
        kept.clear();
        kept.set(0);
        return RecordBatch.at(rewriter.keeping(marker, kept, horizon), 0);
    }

    private Optional<RecordBatch> withoutRecords(RecordBatch batch) {
        return isLastOfProducer(batch) ? Optional.of(emptied(batch)) : Optional.empty();
    }

    private Optional<RecordBatch> filterRecords(RecordBatch batch) throws IOException {
        if (batch.baseOffset() >= endOffset) {
            return Optional.of(batch);
        }
        boolean anyTombstone = select(batch);
        if (kept.isEmpty()) {
            return withoutRecords(batch);
        }
        OptionalLong horizon = batch.deleteHorizonMs();
        if (!hasOwnHorizon(batch) && anyTombstone && batch.lastOffset() < endOffset) {
            horizon = OptionalLong.of(horizonMs);
        }
        boolean unchanged = kept.cardinality() == batch.recordCount() && horizon.equals(batch.deleteHorizonMs());
        return Optional.of(unchanged ? batch : RecordBatch.at(rewriter.keeping(batch, kept, horizon), 0));
    }

    /** The batch without its records; {@code batch} itself if it has none. */
    static RecordBatch emptied(RecordBatch batch) {
        return batch.recordCount() == 0 ? batch : RecordBatch.at(BatchRewriter.emptied(batch), 0);
    }

    /** Marks in {@link #kept} which records stay, and returns whether a tombstone is among them. */
    private boolean select(RecordBatch batch) throws IOException {
        boolean tombstonesGo = isExpired(batch);
        boolean anyTombstone = false;
        kept.clear();
        try (RecordCursor records = batch.records()) {
            for (int index = 0; records.next(); index++) {
                if (records.offset() >= endOffset || (isLatest(records) && (records.hasValue() || !tombstonesGo))) {
                    kept.set(index);
                    anyTombstone |= !records.hasValue();
                }
            }
        }
        return anyTombstone;
    }

    /** A horizon in the dirty part may be copied from another log. It must not shorten the time for the readers of this one. */
    private boolean hasOwnHorizon(RecordBatch batch) {
        return batch.lastOffset() < firstDirtyOffset && batch.deleteHorizonMs().isPresent();
    }

    private boolean isExpired(RecordBatch batch) {
        return removesExpired
                && hasOwnHorizon(batch)
                && nowMs >= batch.deleteHorizonMs().getAsLong();
    }

    private boolean isLatest(RecordCursor record) throws IOException {
        return record.hasKey() && latest.isLatest(record);
    }

    @Override
    public void close() {
        rewriter.close();
    }

    private boolean isLastOfProducer(RecordBatch batch) {
        LastWrite last = batch.hasProducerId() ? lastWrites.get(batch.producerId()) : null;
        return last != null && last.isIn(batch);
    }
}

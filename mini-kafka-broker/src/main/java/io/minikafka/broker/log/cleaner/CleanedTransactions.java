package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.common.record.AbortedFilter;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.record.RecordBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the transactions of a log during a compaction pass, across segments. It needs each batch in the order of the log.
 *
 * <p>Threads: one.
 */
final class CleanedTransactions {
    private final Map<Long, AbortedEntry> aborted = new HashMap<>(); // of the segment, by the offset of the marker
    private AbortedFilter filter = new AbortedFilter(List.of());
    private Set<Long> withBatches = new HashSet<>(); // producers whose current transaction has a batch that stays
    private Set<Long> withBatchesAtStart = Set.of(); // the same at the start of the segment

    /** A segment begins. {@code overlapping} are the aborted transactions with records in it. */
    void begin(List<AbortedEntry> overlapping) {
        aborted.clear();
        overlapping.forEach(entry -> aborted.put(entry.lastOffset(), entry));
        withBatchesAtStart = new HashSet<>(withBatches);
        beginAgain();
    }

    /** The same segment is read again from its start. */
    void beginAgain() {
        withBatches = new HashSet<>(withBatchesAtStart);
        filter = new AbortedFilter(aborted.values().stream()
                .map(entry -> new AbortedTransaction(entry.producerId(), entry.firstOffset()))
                .toList());
    }

    /** Whether the next batch has records of an aborted transaction. */
    boolean isAborted(RecordBatch batch) {
        return filter.isAborted(batch);
    }

    /** A batch stays in the log, maybe without records. So the marker of its transaction has to stay, too. */
    void stays(RecordBatch batch) {
        if (batch.isTransactional()) {
            withBatches.add(batch.producerId());
        }
    }

    /** Whether batches are left of the transaction that {@code marker} ends. */
    boolean hasBatches(RecordBatch marker) {
        return withBatches.remove(marker.producerId());
    }

    /** What the index has to say of a marker that stays. */
    Optional<AbortedEntry> entryOf(RecordBatch marker) {
        return Optional.ofNullable(aborted.get(marker.lastOffset()));
    }
}

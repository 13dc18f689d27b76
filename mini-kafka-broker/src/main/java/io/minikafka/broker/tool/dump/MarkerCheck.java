package io.minikafka.broker.tool.dump;

import io.minikafka.common.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;

/**
 * Compares the markers of a log with its transaction indexes. It needs the batches in the order of the log, because a
 * transaction may begin in an earlier segment than its marker. A marker without batches need not be in an index.
 */
final class MarkerCheck {
    private final Report report;
    private final long indexedUpTo;
    private final Set<Long> withBatches = new HashSet<>(); // producers with a batch in their current transaction
    private LogFile index;
    private IndexEntries entries; // null if the segment has no transaction index
    private long next;

    /** @param indexedUpTo the indexes must have all markers before this offset; the next start adds later ones */
    MarkerCheck(Report report, long indexedUpTo) {
        this.report = report;
        this.indexedUpTo = indexedUpTo;
    }

    /** A segment begins. To be called before its batches are read, so that they include the markers of all entries. */
    void begin(LogFile segment) throws IOException {
        index = segment.sibling(FileKind.TRANSACTION_INDEX);
        entries = Files.exists(index.path()) ? TransactionIndexDump.open(index) : null;
        next = 0;
        while (hasNext() && lastOffset() < report.options().from()) {
            next++;
        }
    }

    /** A batch of a transaction, which is not its marker. */
    void batch(BatchHeader header) {
        withBatches.add(header.producerId());
    }

    void marker(BatchHeader header, EndTransactionMarker marker) throws IOException {
        boolean mustBeThere =
                withBatches.remove(header.producerId()) && !marker.committed && header.lastOffset() < indexedUpTo;
        while (hasNext() && lastOffset() < header.lastOffset()) {
            reportWithoutMarker();
        }
        if (hasNext() && lastOffset() == header.lastOffset()) {
            if (marker.committed || producerId() != header.producerId()) {
                reportWithoutMarker();
            } else {
                next++;
            }
        } else if (mustBeThere) {
            report.problem(
                    index.path(),
                    next * TransactionIndexDump.ENTRY_BYTES,
                    "there is no entry for the aborted transaction of producer " + header.producerId()
                            + " with its marker at offset " + header.lastOffset()
                            + ", so consumers get its records; without *.snapshot files the next start makes the index anew");
        }
    }

    /** @param complete whether all batches of the segment were read */
    void end(boolean complete) throws IOException {
        while (complete && hasNext()) {
            reportWithoutMarker();
        }
        if (entries != null) {
            entries.close();
            entries = null;
        }
    }

    private void reportWithoutMarker() throws IOException {
        report.problem(
                index.path(),
                next * TransactionIndexDump.ENTRY_BYTES,
                "the entry leads to offset " + lastOffset() + ", where no abort marker of producer " + producerId()
                        + " is");
        next++;
    }

    private boolean hasNext() {
        return entries != null && next < entries.count();
    }

    private long lastOffset() throws IOException {
        return entries.int64(next, TransactionIndexDump.LAST_OFFSET_AT);
    }

    private long producerId() throws IOException {
        return entries.int64(next, TransactionIndexDump.PRODUCER_ID_AT);
    }
}

package io.minikafka.cli.copy;

import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the records and the bytes that a run writes, or that a dry run would write. */
final class Tally {
    private final CopyWarnings warnings;
    private final Map<Integer, Long> bytes = new HashMap<>();
    private final AtomicLong records = new AtomicLong(); // also read by the shutdown thread

    Tally(CopyWarnings warnings) {
        this.warnings = warnings;
    }

    long records() {
        return records.get();
    }

    /** @param batches by target partition */
    void add(Map<Integer, ByteBuffer> batches) {
        long added = batches.values().stream()
                .mapToLong(batch -> RecordBatch.at(batch, 0).recordCount())
                .sum();
        records.addAndGet(added);
        batches.forEach((partition, batch) ->
                warnings.checkWritten(partition, bytes.merge(partition, (long) batch.remaining(), Long::sum)));
    }
}

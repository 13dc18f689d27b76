package io.minikafka.cli.copy;

import io.minikafka.cli.failure.Failures;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out how the source has compressed a range of records, from a sample of the stored batches in its middle. A consumer does not
 * reveal that, and a search returns no batches at all.
 */
final class SourceCodecs {
    private static final int SAMPLE_BYTES = 16 << 10;

    private final CopyJob job;
    private final Leaders leaders;
    private Range sampled = new Range(0, 0, 0); // a large batch is fetched only once
    private Compression codec = Compression.NONE; // of that sample

    SourceCodecs(CopyJob job, Leaders leaders) {
        this.job = job;
        this.leaders = leaders;
    }

    /** The previous result if the source no longer has these records. */
    Compression of(Range range) {
        long middle = range.from() + (range.until() - range.from()) / 2;
        if (range.partition() != sampled.partition() || middle < sampled.from() || middle >= sampled.until()) {
            sample(range.partition(), middle);
        }
        return codec;
    }

    /** Any compressed batch decides, because producers leave a batch uncompressed if it would not shrink. */
    private void sample(int partition, long offset) {
        List<RecordBatch> batches = new ArrayList<>();
        Failures.unless(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        () -> leaders.fetch(job.from(partition), job.source().topicId(), offset, SAMPLE_BYTES))
                .ifPresent(bytes -> RecordBatches.in(bytes).forEach(batches::add));
        batches.removeIf(RecordBatch::isControl);
        if (!batches.isEmpty()) {
            sampled =
                    new Range(partition, offset, batches.get(batches.size() - 1).nextOffset());
            codec = batches.stream()
                    .map(RecordBatch::compression)
                    .filter(one -> one != Compression.NONE)
                    .findFirst()
                    .orElse(Compression.NONE);
        }
    }
}

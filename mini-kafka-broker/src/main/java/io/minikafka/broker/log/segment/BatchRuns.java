package io.minikafka.broker.log.segment;

import io.minikafka.broker.log.segment.BatchSearch.Found;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The valid batches after a damage in a segment: runs of them, with further damage in between.
 *
 * <p>If the header of a batch is destroyed, whole batches in one of its records look like a run, too. But they end inside that batch.
 * What follows them is not a damaged batch, or has offsets that do not continue theirs.
 *
 * <p>Threads: one.
 */
public final class BatchRuns {
    private record Run(Found first, int end, long nextOffset) {
        /** Whether a damaged batch fits between this run and a later one: it has a header and at least one offset. */
        boolean mayPrecede(Run later) {
            return end + RecordBatch.HEADER_BYTES <= later.first.position() && nextOffset < later.first.baseOffset();
        }
    }

    private final Found start;
    private final List<Run> runs = new ArrayList<>();
    private boolean goesToTheEnd; // the last run, unless an append was interrupted there

    private BatchRuns(Found start) {
        this.start = start;
    }

    /**
     * Finds the runs of intact batches in a segment.
     *
     * @param lowest no batch after the damage has a lower offset
     */
    public static BatchRuns in(Segment segment, Found start, long lowest) throws IOException {
        BatchRuns all = new BatchRuns(start);
        int bytes = segment.sealedBytes();
        for (Optional<Found> from = Optional.of(start); from.isPresent(); ) {
            Found first = from.get();
            BatchScanner scanner =
                    new BatchScanner(segment.channel(), first.position(), bytes, first.baseOffset(), Long.MAX_VALUE);
            long nextOffset = first.baseOffset();
            for (Optional<RecordBatch> batch = scanner.next(); batch.isPresent(); batch = scanner.next()) {
                nextOffset = batch.get().nextOffset();
            }
            all.runs.add(new Run(first, scanner.position(), nextOffset));
            all.goesToTheEnd = scanner.position() == bytes || scanner.endsInBatch();
            from = new BatchSearch(segment.channel(), scanner.position(), bytes, lowest).nextAnywhere();
        }
        return all;
    }

    /** The first batch of the log after the damage. Leaves out runs that contradict a later one which goes to the end. */
    public Found first() {
        if (!goesToTheEnd) {
            return start;
        }
        Run first = runs.get(runs.size() - 1);
        for (int i = runs.size() - 2; i >= 0; i--) {
            first = runs.get(i).mayPrecede(first) ? runs.get(i) : first;
        }
        return first.first();
    }

    /** No valid batch has this offset or a later one. It may be too high, because batches inside a record count like the others. */
    public long endOffset() {
        return runs.stream().mapToLong(Run::nextOffset).max().orElseThrow();
    }
}

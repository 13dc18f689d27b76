package io.minikafka.broker.feature.mirror;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.mirror.LeftOut;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares batches of a copy with those of its source, in the offset range that both have. Pure, and used once.
 *
 * <p>Each batch must have the checksum that its bytes give. Two batches are equal if all their bytes but the leader epoch are.
 * Otherwise their records are compared one by one, because each side compacts at its own time. Markers of transactions count as
 * records.
 */
final class BatchComparison {
    /** The comparison ends early after it has decompressed this many bytes. */
    static final long MAX_INFLATED_BYTES = 64 << 20;

    private static final long NONE = Long.MAX_VALUE;

    private final long from;
    private final boolean isCompacted;
    private final Map<LeftOut, Long> leftOut = new EnumMap<>(LeftOut.class);
    private long upTo;
    private long equalRecords;
    private long inflatedBytes;

    record Difference(long offset, String reason) {}

    /** @param nextOffset the offset after the last one that was examined; it has no meaning after a difference */
    record Outcome(long nextOffset, long equalRecords, Map<LeftOut, Long> leftOut, Optional<Difference> difference) {}

    private static final class DifferenceException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final long offset;

        DifferenceException(long offset, String reason) {
            super(reason, null, false, false);
            this.offset = offset;
        }
    }

    /** Records before {@code from} and from {@code upTo} on are ignored, also inside a batch. */
    BatchComparison(long from, long upTo, boolean isCompacted) {
        this.from = from;
        this.upTo = upTo;
        this.isCompacted = isCompacted;
    }

    /**
     * Each buffer has the next whole batches of its log. An empty one means that the log has none before {@code upTo}.
     *
     * @param ourEnd the end of the log here, which no batch may exceed
     */
    Outcome compare(ByteBuffer ours, long ourEnd, ByteBuffer theirs) {
        try {
            merge(read(ours, ourEnd, "here"), read(theirs, NONE, "at the source"));
            return new Outcome(upTo, equalRecords, leftOut, Optional.empty());
        } catch (DifferenceException e) {
            return new Outcome(from, equalRecords, leftOut, Optional.of(new Difference(e.offset, e.getMessage())));
        }
    }

    /** Returns the batches that have records, and lowers {@link #upTo} to their end. The checksum does not cover their offsets. */
    private Deque<RecordBatch> read(ByteBuffer bytes, long end, String where) {
        Deque<RecordBatch> batches = new ArrayDeque<>();
        long next = 0;
        for (int at = bytes.position(); at < bytes.limit(); ) {
            long expected = Math.max(from, next);
            RecordBatch batch;
            try {
                batch = RecordBatch.at(bytes, at);
            } catch (BrokerException e) {
                throw new DifferenceException(expected, "the batch " + where + " cannot be read: " + e.getMessage());
            }
            if (!batch.isCrcValid()) {
                throw new DifferenceException(
                        expected, "the batch " + where + " is damaged: its bytes do not match its checksum");
            }
            if (batch.baseOffset() < next || batch.nextOffset() <= from || batch.nextOffset() > end) {
                throw new DifferenceException(
                        expected, "the log " + where + " is damaged: a batch claims offset " + batch.baseOffset());
            }
            if (batch.recordCount() > 0) {
                batches.add(batch);
            }
            next = batch.nextOffset();
            at += batch.sizeInBytes();
        }
        upTo = bytes.hasRemaining() ? Math.min(upTo, next) : upTo;
        return batches;
    }

    private void merge(Deque<RecordBatch> ours, Deque<RecordBatch> theirs) {
        while (true) {
            RecordBatch our = ours.peek();
            RecordBatch their = theirs.peek();
            long first = Math.min(our == null ? NONE : our.baseOffset(), their == null ? NONE : their.baseOffset());
            if (first >= upTo || inflatedBytes >= MAX_INFLATED_BYTES) {
                upTo = Math.min(upTo, first);
                return;
            }
            if (their == null || (our != null && our.lastOffset() < their.baseOffset())) {
                onlyOneSide(ours.remove(), LeftOut.COMPACTED_AT_SOURCE);
            } else if (our == null || their.lastOffset() < our.baseOffset()) {
                onlyOneSide(theirs.remove(), LeftOut.COMPACTED_HERE);
            } else {
                compareBatches(ours.remove(), theirs.remove());
            }
        }
    }

    private void compareBatches(RecordBatch our, RecordBatch their) {
        long first = Math.max(from, Math.min(our.baseOffset(), their.baseOffset()));
        if (our.baseOffset() == their.baseOffset() && content(our).equals(content(their))) {
            equalRecords += count(our);
            return;
        }
        if (our.baseOffset() != their.baseOffset() || our.lastOffset() != their.lastOffset()) {
            throw new DifferenceException(
                    first,
                    "the batch has the offsets " + our.baseOffset() + " to " + our.lastOffset() + " here, and "
                            + their.baseOffset() + " to " + their.lastOffset() + " at the source");
        }
        compareRecords(our, their);
        if (!isCompacted || !hasSameProducer(our, their)) {
            throw new DifferenceException(
                    first, "the batch has the checksum " + our.crc() + " here, and " + their.crc() + " at the source");
        }
    }

    private static ByteBuffer content(RecordBatch batch) {
        return batch.slice().position(RecordBatch.MAGIC_AT);
    }

    /** Compaction keeps all of these fields. */
    private static boolean hasSameProducer(RecordBatch our, RecordBatch their) {
        return our.producerId() == their.producerId()
                && our.producerEpoch() == their.producerEpoch()
                && our.baseSequence() == their.baseSequence()
                && our.isTransactional() == their.isTransactional()
                && our.isControl() == their.isControl();
    }

    private void compareRecords(RecordBatch our, RecordBatch their) {
        try (RecordCursor ours = our.records();
                RecordCursor theirs = their.records()) {
            long here = advance(ours);
            long there = advance(theirs);
            while (here != NONE || there != NONE) {
                if (here < there) {
                    onlyOneSide(here, 1, LeftOut.COMPACTED_AT_SOURCE);
                    here = advance(ours);
                } else if (there < here) {
                    onlyOneSide(there, 1, LeftOut.COMPACTED_HERE);
                    there = advance(theirs);
                } else {
                    requireEqual(ours, theirs);
                    equalRecords++;
                    here = advance(ours);
                    there = advance(theirs);
                }
            }
        }
    }

    private static void requireEqual(RecordCursor our, RecordCursor their) {
        require(Arrays.equals(our.key(), their.key()), our, "another key");
        require(Arrays.equals(our.value(), their.value()), our, "another value");
        require(our.headers().equals(their.headers()), our, "other headers");
        require(our.timestamp() == their.timestamp(), our, "another timestamp");
    }

    private static void require(boolean isEqual, RecordCursor record, String what) {
        if (!isEqual) {
            throw new DifferenceException(record.offset(), "the record has " + what + " here than at the source");
        }
    }

    private void onlyOneSide(RecordBatch batch, LeftOut reason) {
        long records = count(batch);
        if (records > 0) {
            onlyOneSide(Math.max(from, batch.baseOffset()), records, reason);
        }
    }

    private void onlyOneSide(long offset, long records, LeftOut reason) {
        if (!isCompacted) {
            throw new DifferenceException(
                    offset,
                    reason == LeftOut.COMPACTED_HERE
                            ? "the source has a record that is missing here"
                            : "the copy has a record that the source lacks");
        }
        leftOut.merge(reason, records, Long::sum);
    }

    /** The records of the batch that are in the range. */
    private long count(RecordBatch batch) {
        if (batch.baseOffset() >= from && batch.lastOffset() < upTo) {
            return batch.recordCount();
        }
        try (RecordCursor records = batch.records()) {
            long count = 0;
            while (advance(records) != NONE) {
                count++;
            }
            return count;
        }
    }

    /** Goes to the next record in the range, and returns its offset or {@link #NONE}. */
    private long advance(RecordCursor records) {
        while (records.next() && records.offset() < upTo) {
            inflatedBytes += records.sizeInBytes();
            if (records.offset() >= from) {
                return records.offset();
            }
        }
        return NONE;
    }
}

package io.minikafka.broker.feature.mirror;

import static io.minikafka.broker.feature.mirror.CopyStatus.UNKNOWN;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Decides where the copy of one partition fetches, and what it appends. Pure: no I/O, no clock.
 *
 * <p>It goes through three steps, again after each {@link #doubt}: it lists the source's offsets, fetches our last batch again to
 * compare it, and copies. A {@link BrokerException} means that it is in the first step again.
 */
final class CopyRules {
    /** For so long the source may end before us: a broker that has lost the leadership may not know that yet. */
    static final long PATIENCE_MS = 5_000;

    static final String REMEDY = ". Nothing was deleted here. To copy the topic anew, delete it here;"
            + " to keep it as it is, promote the mirror with --force";

    private final long sinceMs;
    private long end;
    private Header last; // null if the log has no batch
    private long floor = UNKNOWN; // nothing before it is fetched
    private boolean isChecked;
    private int sourceEpoch; // the source's leader epoch of our last batch, or an earlier one; -1 if it is not known
    private boolean isWithinEpoch; // whether the source has kept all of that epoch up to our end
    private long sourceEnd = UNKNOWN;
    private boolean wasShort; // the source has ended before us, and our last batch was not seen there since
    private long shortSinceMs;

    /** The copy must not go on, even if the source hides the cause later. */
    static final class StopException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StopException(String reason) {
            super(reason, null, false, false);
        }
    }

    /**
     * To be done in this order. If it fails, the log needs new rules.
     *
     * @param restartAt -1 if the log stays
     * @param isLoss whether the offsets that a restart skips should have been copied
     */
    record Write(long restartAt, boolean isLoss, ByteBuffer batches) {}

    /** @param isWhole false if compaction has changed the batch */
    private record Header(long base, long last, long producer, int sequence, long crc, boolean isWhole, long timeMs) {
        static Header of(RecordBatch batch) {
            return new Header(
                    batch.baseOffset(),
                    batch.lastOffset(),
                    batch.producerId(),
                    batch.baseSequence(),
                    batch.crc(),
                    batch.recordCount() > batch.lastOffsetDelta()
                            && batch.deleteHorizonMs().isEmpty(),
                    batch.maxTimestamp());
        }

        boolean isSameAs(Header other) {
            return base == other.base
                    && last == other.last
                    && producer == other.producer
                    && sequence == other.sequence
                    && (crc == other.crc || !isWhole || !other.isWhole);
        }
    }

    /**
     * @param sinceMs where a log begins that never had records; -1 for the source's start
     * @param sourceEpoch what {@link #sourceEpoch} has last returned for this partition
     */
    CopyRules(long logEnd, Optional<RecordBatch> lastBatch, long sinceMs, int sourceEpoch) {
        this.sourceEpoch = sourceEpoch;
        this.end = logEnd;
        this.last = lastBatch.map(Header::of).orElse(null);
        this.sinceMs = sinceMs;
    }

    /** The source may have another log now: it has a new leader, or something has failed. */
    void doubt() {
        floor = UNKNOWN;
        isChecked = false;
    }

    /** The next answer is the first of its connection. That of a comparison is as good as any. */
    void reconnected() {
        if (isChecked) {
            doubt();
        }
    }

    boolean needsOffsets() {
        return floor == UNKNOWN;
    }

    boolean needsOffsetOfTime() {
        return end == 0 && sinceMs >= 0;
    }

    /**
     * Takes the source's offsets. A new leader refuses to tell its end until that is as high as that of the old one.
     *
     * @param ofTime asked after {@code latest}, if {@link #needsOffsetOfTime}; -1 if no record is so late
     * @param epochEnd where {@link #sourceEpoch} ends at the source; -1 if that is not known
     */
    void listed(long earliest, long latest, long ofTime, long epochEnd, long nowMs) {
        isWithinEpoch = epochEnd >= end;
        if (latest < end) {
            shortSinceMs = wasShort ? shortSinceMs : nowMs;
            wasShort = true;
            sourceEnd = UNKNOWN;
            if (nowMs - shortSinceMs >= PATIENCE_MS) {
                throw changed("it ends at offset " + latest + ", and the copy at " + end);
            }
            throw endsEarly(latest);
        }
        floor = needsOffsetOfTime() ? Math.max(earliest, ofTime < 0 ? latest : ofTime) : earliest;
    }

    /** Where to fetch. An answer counts only while this is the same. */
    long fetchOffset() {
        return needsOffsets() ? UNKNOWN : Math.max(floor, isChecked || last == null ? end : last.last);
    }

    /**
     * Takes the answer to a fetch at {@link #fetchOffset}.
     *
     * @param hadRoom whether the response had no batches of other partitions, which may have crowded these out
     */
    Write fetched(long highWatermark, ByteBuffer batches, boolean hadRoom) {
        if (highWatermark < end) {
            throw endsEarly(highWatermark); // no proof: that of a new leader may be lower for a while
        }
        boolean isMatched = false;
        boolean isIdentified = false; // after compaction, only its offsets are left of a batch without a producer
        RecordBatch first = null;
        RecordBatch newest = null;
        for (int at = batches.position(); at < batches.limit(); ) {
            RecordBatch batch;
            try {
                batch = usable(batches, at);
            } catch (BrokerException | StopException e) {
                if (first == null) {
                    doubt();
                    throw e;
                }
                break; // it comes first in the next answer
            }
            if (batch.baseOffset() >= end) {
                first = first == null ? batch : first;
                newest = batch;
            } else {
                boolean isLast = compare(batch);
                isMatched |= isLast;
                isIdentified |= isLast && (batch.hasProducerId() || batch.crc() == last.crc);
            }
            at += batch.sizeInBytes();
        }
        if (batches.hasRemaining() || highWatermark == fetchOffset()) {
            if (wasShort && !isMatched) {
                throw changed("it has ended before offset " + end + ", where the copy ends");
            }
            if (!isChecked && !isIdentified) {
                requireSameEpoch();
            }
            wasShort = false;
            isChecked = true;
        }
        boolean isLoss = end > 0 || (sourceEnd != UNKNOWN && sinceMs < 0);
        long restartAt = first != null ? Math.min(floor, first.baseOffset()) : highWatermark == floor ? floor : end;
        if (restartAt > end) {
            end = restartAt;
            last = null;
        } else {
            restartAt = UNKNOWN;
        }
        if (isChecked || (hadRoom && !wasShort)) {
            sourceEnd = highWatermark;
        }
        if (first == null) {
            return new Write(restartAt, isLoss, batches.slice(0, 0));
        }
        last = Header.of(newest);
        sourceEpoch = Math.max(sourceEpoch, newest.partitionLeaderEpoch());
        end = newest.nextOffset();
        int bytes = newest.position() + newest.sizeInBytes() - first.position();
        return new Write(restartAt, isLoss, batches.slice(first.position(), bytes));
    }

    /** For a source that cannot show our last batch. If it has deleted all up to there, our records go, too. */
    private void requireSameEpoch() {
        if (last != null && floor <= last.last && !isWithinEpoch) {
            throw new StopException(
                    "the source may have changed its past: it no longer has the last batch of the copy, at offset "
                            + last.base + ", and its leader epochs do not show that it has kept the records up to there"
                            + REMEDY);
        }
    }

    /** Whether a batch that begins before our end is our last one. Compaction may have removed later ones here. */
    private boolean compare(RecordBatch batch) {
        boolean overlaps = last != null && batch.baseOffset() <= last.last;
        if (batch.nextOffset() > end || (overlaps && !last.isSameAs(Header.of(batch)))) {
            throw changed("it has other records than the copy at offset " + batch.baseOffset());
        }
        if (overlaps) {
            sourceEpoch = Math.max(sourceEpoch, batch.partitionLeaderEpoch());
        }
        return overlaps;
    }

    private static RecordBatch usable(ByteBuffer batches, int at) {
        long offset = batches.getLong(at + RecordBatch.BASE_OFFSET_AT);
        byte magic = batches.get(at + RecordBatch.MAGIC_AT);
        if (magic == 0 || magic == 1) {
            throw new StopException("the source has the message format " + magic + " of Kafka before 0.11 at offset "
                    + offset + "; allowed: 2. Delete mirror and topic here, and create a mirror with a later --since");
        }
        RecordBatch batch = RecordBatch.at(batches, at);
        if (!batch.isCrcValid()) {
            throw BrokerException.ofElement(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the source's batch at offset " + offset + " has a wrong CRC. It is fetched again;"
                            + " if it stays wrong, let another replica lead the partition there");
        }
        try {
            if (batch.isControl() && batch.recordCount() > 0) {
                EndTransactionMarker.of(batch);
            }
            return batch;
        } catch (BrokerException e) {
            throw new StopException("the source has a control record at offset " + offset
                    + " that is no marker of a transaction. Copy this topic with MirrorMaker instead");
        }
    }

    private BrokerException endsEarly(long offset) {
        doubt();
        return BrokerException.ofElement(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                "the source ends at offset " + offset + ", and the copy at " + end + "; its leader may be new");
    }

    /** @param how follows "the source has changed its past: " */
    static StopException changed(String how) {
        return new StopException("the source has changed its past: " + how + REMEDY);
    }

    /** Whether the source's log is known to continue ours, so that its start counts here. */
    boolean isChecked() {
        return isChecked;
    }

    boolean isBehind() {
        return sourceEnd > end;
    }

    /** If compaction at the source has removed our last batch, only this epoch can show that its past is still ours. */
    int sourceEpoch() {
        return sourceEpoch;
    }

    long sourceEnd() {
        return sourceEnd;
    }

    long lastRecordMs() {
        return last == null ? UNKNOWN : last.timeMs;
    }
}

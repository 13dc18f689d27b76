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
 * <p>The copy has three steps, and starts over after each {@link #doubt}: it lists the source's offsets, fetches our last batch
 * again to compare it, and copies. A {@link BrokerException} means that it is in the first step again.
 */
final class CopyRules {
    /** How long the source's end offset may be below ours before the copy stops. A deposed leader may report a stale offset. */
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
    private boolean wasShort; // the source's end was below ours, and it has not shown our last batch since
    private long shortSinceMs;

    /** Stops the copy of a partition permanently, even if the cause is no longer visible at the source later. */
    static final class StopException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StopException(String reason) {
            super(reason, null, false, false);
        }
    }

    /**
     * A change to the log: an optional restart, and then an append. If either fails, the caller must create new {@link CopyRules}.
     *
     * @param restartAt the offset at which the emptied log begins again; -1 for no restart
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
     * @param sinceMs the timestamp from which a new log is copied; -1 for the source's start
     * @param sourceEpoch what {@link #sourceEpoch} has last returned for this partition
     */
    CopyRules(long logEnd, Optional<RecordBatch> lastBatch, long sinceMs, int sourceEpoch) {
        this.sourceEpoch = sourceEpoch;
        this.end = logEnd;
        this.last = lastBatch.map(Header::of).orElse(null);
        this.sinceMs = sinceMs;
    }

    /** Returns to the first step, because the source's log may have changed: it has a new leader, or a request has failed. */
    void doubt() {
        floor = UNKNOWN;
        isChecked = false;
    }

    /** Repeats a finished comparison on a new connection, because the leader may have restarted. A pending comparison continues. */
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

    /** The offset of the next fetch. The caller must drop a response if this offset has changed since its request. */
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
            throw endsEarly(highWatermark); // retried, because a new leader's high watermark may lag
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
                break; // the next fetch begins with this batch, and reports the failure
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

    /**
     * Checks by leader epoch that a source which no longer has our last batch has not diverged. The check is skipped if the source's
     * log starts after that batch, because our records are then deleted, too.
     */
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
            throw new StopException(
                    "the source has the message format " + magic + " of Kafka before 0.11 at offset " + offset
                            + "; allowed: 2. Delete mirror and topic here, and run mini-kafka mirror create with a later --since");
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

    /** Whether the source's log is known to continue ours. Only then may our log start offset follow the source's. */
    boolean isChecked() {
        return isChecked;
    }

    boolean isBehind() {
        return sourceEnd > end;
    }

    /** The source's leader epoch of our last batch. It detects divergence if compaction at the source has removed that batch. */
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

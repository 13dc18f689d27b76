package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * One compaction pass over one log. First it reads the keys for a {@link KeySearch}. Then it reads the log from its start, and rewrites
 * the segments that have outdated records. It works in steps; between two steps retention may delete segments, and the log may be
 * closed.
 *
 * <p>Threads: the cleaner's.
 */
public final class Compaction implements AutoCloseable {
    private static final int STEP_BYTES = 1 << 20;

    private enum Phase {
        READING_KEYS,
        MERGING_KEYS,
        CLEANING
    }

    private final PartitionLog log;
    private final CompactionConfig config;
    private final DirtyRange range;
    private final KeySearch keys;
    private final long nowMs;
    private final BooleanSupplier removesExpired;
    private final LogView view;
    private final SegmentSource source = new SegmentSource();
    private final CleanedTransactions transactions = new CleanedTransactions();
    private Phase phase = Phase.READING_KEYS;
    private int next; // index of the segment after the one that is being read
    private long endOffset;
    private CompactionFilter filter; // null before the cleaning
    private SegmentGroup group; // null between two groups
    private long bytesWritten;
    private boolean ended;
    private boolean complete;

    /**
     * @param map is cleared first
     * @param removesExpired whether tombstones and markers before the dirty part are removed after their delete horizon. Not
     *     asked before the first step
     * @param claimedByOthers the sum of {@link #claimedBytes} of the other passes
     */
    public Compaction(
            PartitionLog log,
            CompactionConfig config,
            DirtyRange range,
            OffsetMap map,
            BooleanSupplier removesExpired,
            LongSupplier claimedByOthers) {
        this.removesExpired = removesExpired;
        this.log = log;
        this.config = config;
        this.range = range;
        this.keys = new KeySearch(log, range, map, claimedByOthers);
        this.nowMs = log.nowMs();
        this.view = log.view();
        this.next = view.indexOf(range.firstOffset());
    }

    /** The free disk space that it counts on. */
    long claimedBytes() {
        return keys.claimedBytes();
    }

    PartitionLog log() {
        return log;
    }

    /** Does the next part of the work. Returns how many bytes it read and wrote. */
    public long step() throws IOException {
        long before = bytesMoved();
        try {
            while (!ended && bytesMoved() - before < STEP_BYTES) {
                if (phase == Phase.CLEANING) {
                    clean();
                } else {
                    searchKeys();
                }
            }
        } catch (IOException e) {
            boolean mayBeDamage = e instanceof UncleanableException || source.hasFailed();
            if (!mayBeDamage || !requestRepair()) {
                throw e;
            }
            ended = true;
        }
        return bytesMoved() - before;
    }

    /** Records the damage that the source has met in a replica. Returns false if no repair is to be expected. */
    private boolean requestRepair() {
        if (!source.isOpen() || !log.damage().isReplicated()) {
            return false;
        }
        log.damage().check().step(source.confirmedOffset(), Integer.MAX_VALUE);
        return !log.damage().pending().isEmpty();
    }

    /** Whether the pass has ended, for whatever reason. */
    public boolean isEnded() {
        return ended;
    }

    /** Whether the pass did all its work. False if the log was closed or changed. */
    public boolean isComplete() {
        return complete;
    }

    /**
     * The offset up to which the log is clean after a complete pass. Lower than the end of the dirty part if there was no room
     * for all keys.
     */
    public long endOffset() {
        return endOffset;
    }

    private long bytesMoved() {
        return source.bytesRead() + keys.bytesMoved() + bytesWritten + (group == null ? 0 : group.bytesWritten());
    }

    private void searchKeys() throws IOException {
        try {
            if (phase == Phase.READING_KEYS) {
                note();
            } else if (keys.merge()) {
                beginCleaning();
            }
        } catch (UncleanableException e) {
            throw e;
        } catch (IOException e) {
            if (!keys.usesFile() || source.hasFailed()) {
                throw e;
            }
            keys.giveUpFile("its temporary file has failed: " + e);
            readKeysAgain();
        }
    }

    private void readKeysAgain() {
        source.close();
        phase = Phase.READING_KEYS;
        next = view.indexOf(keys.firstOffset());
    }

    private void note() throws IOException {
        if (!source.isOpen() && !openNext(range.endOffset())) {
            if (!ended) {
                endReading(range.endOffset());
            }
            return;
        }
        Optional<RecordBatch> batch = source.next();
        if (batch.isEmpty()) {
            source.close();
        } else if (!transactions.isAborted(batch.get())
                && !batch.get().isControl()
                && batch.get().nextOffset() > keys.firstOffset()) {
            note(batch.get());
        }
    }

    private void note(RecordBatch batch) throws IOException {
        try (RecordCursor records = batch.records()) {
            while (records.next()) {
                if (records.offset() >= keys.firstOffset()
                        && records.hasKey()
                        && !keys.add(records.key(), records.offset())) {
                    endReading(records.offset());
                    return;
                }
            }
        }
    }

    private void endReading(long upTo) throws IOException {
        source.close();
        if (keys.endReading(upTo)) {
            endOffset = upTo;
            phase = Phase.MERGING_KEYS;
        } else {
            readKeysAgain();
        }
    }

    private void beginCleaning() {
        phase = Phase.CLEANING;
        next = 0;
        boolean expires = removesExpired.getAsBoolean();
        if (expires) {
            log.replica().removed().expireBefore(range.firstOffset());
        }
        filter = new CompactionFilter(
                keys.result(),
                endOffset,
                log.lastWritesOfProducers(),
                transactions,
                nowMs,
                config.deleteRetentionMs(),
                range.firstOffset(),
                expires);
    }

    private void clean() throws IOException {
        if (group == null) {
            if (openNext(endOffset)) {
                group = new SegmentGroup(log, filter::filter, transactions, view.segment(next - 1));
            } else if (!ended) {
                ended = true;
                complete = true;
            }
        } else if (source.isAtEnd()) {
            endOfSegment();
        } else {
            RecordBatch batch = source.next().orElseThrow();
            if (!group.add(batch, source.isAtEnd())) {
                rewind();
            }
        }
    }

    private void rewind() {
        source.rewind();
        transactions.beginAgain();
    }

    private void endOfSegment() throws IOException {
        // Segments are not merged across a missing one, so that it can still be restored.
        if (hasNext(endOffset)
                && source.reachesNext()
                && group.hasRoomFor(view.segment(next), view.endOffsetOf(next))) {
            if (!group.isBegun()) {
                group.begin();
                rewind();
            } else if (openNext(endOffset)) {
                group.follow(view.segment(next - 1));
            }
            return;
        }
        source.close();
        bytesWritten += group.bytesWritten();
        ended = !group.complete(); // what was not cleaned must not count as clean: the next pass begins where this
        // one did
        group = null;
    }

    private boolean hasNext(long upTo) {
        return next < view.segmentCount() - 1 && view.segment(next).baseOffset() < upTo;
    }

    /** Opens the next segment that begins before {@code upTo}, if there is one. Ends the pass if the log is closed. */
    private boolean openNext(long upTo) throws IOException {
        while (hasNext(upTo)) {
            Segment segment = view.segment(next);
            long segmentEnd = view.endOffsetOf(next);
            next++;
            if (source.open(segment, segmentEnd)) {
                Optional<List<AbortedEntry>> aborted = TransactionIndex.find(view, segment.baseOffset(), segmentEnd);
                aborted.ifPresent(transactions::begin);
                ended = aborted.isEmpty();
                return !ended;
            }
            if (!segment.isDeleted()) {
                ended = true;
                return false;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "compacted from offset " + range.firstOffset() + " up to " + endOffset + ", " + keys.keyCount()
                + " keys, "
                + source.bytesRead() + " bytes read, " + bytesWritten + " written"
                + (keys.bytesMoved() == 0 ? "" : ", " + keys.bytesMoved() + " bytes to and from a temporary file");
    }

    /** Releases the log's segments and deletes unfinished files. */
    @Override
    public void close() throws IOException {
        ended = true;
        source.close();
        if (filter != null) {
            filter.close();
        }
        try (keys) {
            if (group != null) {
                group.discard();
                group = null;
            }
        }
    }
}

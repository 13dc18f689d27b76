package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.OffsetIndex;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.log.segment.TimeIndex;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive segments that compaction replaces with one. The caller reads their batches. A segment that does not
 * change, and is not merged with another one, is not written again.
 *
 * <p>The last batch of a group is always kept, without records if need be. So each segment goes up to the offset at
 * which the next one begins: recovery and {@code MissingOffsets} can see that no segment is missing, and no reader
 * waits at the log's end for a batch that does not exist.
 *
 * <p>Threads: the cleaner's.
 */
final class SegmentGroup {
    private final PartitionLog log;
    private final Filter filter;
    private final CleanedTransactions transactions;
    private final List<Segment> segments = new ArrayList<>();
    private CleanedSegment cleaned; // null before anything has to be written
    private RecordBatch tail; // the last batch without its records, if the cleaned segment does not have it; else null
    private boolean changed;
    private boolean decided;

    /** See {@link CompactionFilter#filter}. */
    interface Filter {
        Optional<RecordBatch> filter(RecordBatch batch) throws IOException;
    }

    SegmentGroup(PartitionLog log, Filter filter, CleanedTransactions transactions, Segment first) {
        this.log = log;
        this.filter = filter;
        this.transactions = transactions;
        segments.add(first);
    }

    /**
     * Adds the next batch. Returns false if this is the first change, so that writing begins only now: then the caller
     * reads the segment again from its start.
     */
    boolean add(RecordBatch batch, boolean lastOfSegment) throws IOException {
        Optional<RecordBatch> filtered = filter.filter(batch);
        boolean isTail = filtered.isEmpty() && lastOfSegment;
        if (isTail && !batch.isControl()) {
            transactions.stays(batch);
        }
        boolean stays = filtered.isPresent() ? filtered.get() == batch : isTail && batch.recordCount() == 0;
        changed |= !stays;
        if (cleaned == null) {
            if (changed) {
                begin();
            }
            return !changed;
        }
        if (filtered.isPresent()) {
            cleaned.append(filtered.get());
            if (batch.isControl()) {
                transactions.entryOf(batch).ifPresent(cleaned::append);
            }
        }
        tail = isTail ? RecordBatch.at(BatchRewriter.emptied(batch), 0) : null;
        return true;
    }

    /** Whether {@code next} may be merged into this group without exceeding the limits of a segment. */
    boolean hasRoomFor(Segment next, long endOffset) {
        Segment present = isBegun() ? cleaned.segment() : segments.get(0);
        long bytes = isBegun() ? (long) cleaned.sizeInBytes() + RecordBatch.HEADER_BYTES : present.sealedBytes();
        LogConfig config = log.config();
        long entries = next.sealedBytes() / Math.max(RecordBatch.HEADER_BYTES, config.indexIntervalBytes()) + 2L;
        long offsetIndexBytes = (present.offsetIndex().file().count() + entries) * OffsetIndex.ENTRY_BYTES;
        long timeIndexBytes = (present.timeIndex().file().count() + entries) * TimeIndex.ENTRY_BYTES;
        return bytes + next.sealedBytes() <= config.segmentBytes()
                && endOffset - 1 - present.baseOffset() <= Integer.MAX_VALUE
                && Math.max(offsetIndexBytes, timeIndexBytes) <= config.segmentIndexBytes();
    }

    boolean isBegun() {
        return cleaned != null;
    }

    /** Begins to write. The caller reads the segment again from its start. */
    void begin() throws IOException {
        CleanedSegment empty = new CleanedSegment(
                log.files(), log.folder(), segments.get(0).baseOffset(), log.config(), log.appends.pacing());
        cleaned = empty;
        log.whileOpen(empty::create);
    }

    /** Merges {@code next} into the group; its batches follow. */
    void follow(Segment next) {
        segments.add(next);
    }

    long bytesWritten() {
        return isBegun() ? cleaned.sizeInBytes() : 0;
    }

    /**
     * Replaces the old segments after all their batches were added, if anything has changed. Returns false if retention
     * has deleted some of them.
     *
     * @throws UncleanableException if the segments could not be replaced completely; the log can still be read as
     *     before
     */
    boolean complete() throws IOException {
        boolean current = log.view().contains(segments); // retention may have deleted some
        if (current && isBegun() && (changed || segments.size() > 1)) {
            if (tail != null) {
                cleaned.append(tail);
            }
            long lastModifiedMs = Long.MIN_VALUE;
            boolean anyAborted = false;
            for (Segment segment : segments) {
                anyAborted |= segment.transactionIndex().channel().exists();
                lastModifiedMs = Math.max(lastModifiedMs, log.files().lastModifiedMs(segment.path()));
            }
            cleaned.finish(lastModifiedMs, anyAborted);
            log.whileOpen(this::swap);
            current = decided;
        }
        discard();
        return current;
    }

    private void swap() throws IOException {
        LogView view = log.view();
        if (!view.contains(segments)) {
            return; // a mirror has begun the log again meanwhile
        }
        long endOffset =
                view.endOffsetOf(view.indexOf(segments.get(segments.size() - 1).baseOffset()));
        log.durability().leaveJournal(endOffset);
        SegmentSwap swap = new SegmentSwap(log.files(), log.folder(), cleaned.baseOffset(), endOffset);
        decided = true;
        try {
            swap.decide();
        } catch (UncleanableException e) {
            throw e;
        } catch (IOException e) {
            decided = false;
            throw e;
        }
        try {
            for (Segment old : segments) {
                old.delete(log.storage());
            }
            swap.moveIn();
            log.publish(now -> now.withReplaced(segments, cleaned.movedIn()));
            segments.forEach(Segment::release);
            swap.end();
        } catch (IOException e) {
            throw new UncleanableException("a cleaned segment could not be put in its place: " + e.getMessage(), e);
        }
    }

    /** Closes the cleaned segment, and deletes it unless it is, or will be at the next start, part of the log. */
    void discard() throws IOException {
        if (isBegun()) {
            cleaned.close();
            cleaned = null;
            if (!decided) {
                log.whileOpen(
                        () -> SegmentSwap.removeCleaned(log.files(), new FolderListing(log.files(), log.folder())));
            }
        }
    }
}

package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's part in the {@link Journal}. Each entry continues batches that are durable or in an earlier entry, so a replay leaves no hole.
 * Before a segment with entries is cut, replaced or deleted, the log has to {@link #leave}.
 *
 * <p>Threads: any. {@code lock} guards the writing of the fields after it, and is not held during an fsync. {@code leaving} lets one thread
 * at a time leave.
 */
final class JournaledLog {
    private static final Logger LOG = LoggerFactory.getLogger(JournaledLog.class);

    private static final long NO_ENTRIES = Long.MAX_VALUE;

    /** What became of batches that are in the segment only. */
    enum Tail {
        TAKEN,
        NO_ROOM,
        /** The segments have to be synced. */
        UNSUITABLE
    }

    private final SegmentSync segments;
    private final Supplier<LogView> newestView;
    private final GroupCommit commits;
    private final FlushScheduler scheduler;
    private final String name;
    private final ReentrantLock leaving = new ReentrantLock();
    private final Object lock = new Object();
    private JournalMark mark; // null while no entries may be added
    private volatile LogView added; // the log at its last entry; null if there is none to continue
    private int waitingBytes; // of the entries that are not synced yet
    private long firstOffset = NO_ENTRIES; // of the entries that a replay could find
    private long endOffset; // of the same
    private volatile boolean isDeleted;

    JournaledLog(
            SegmentSync segments,
            Supplier<LogView> newestView,
            GroupCommit commits,
            FlushScheduler scheduler,
            JournalMark mark) {
        this.segments = segments;
        this.newestView = newestView;
        this.commits = commits;
        this.scheduler = scheduler;
        this.mark = mark;
        this.name = segments.partition().toString();
    }

    GroupCommit commits() {
        return commits;
    }

    FlushScheduler scheduler() {
        return scheduler;
    }

    /** Whether a round has the batches below {@code offset}, or has had them. */
    boolean hasAdded(long offset) {
        LogView last = added;
        return last != null && last.logEndOffset() >= offset;
    }

    /** Adds the batches of an append to the open round, if they are few and continue what is there. Under the log's append lock. */
    void offer(LogView before, LogView after, ByteBuffer batches) {
        commits.routes.appended(batches.remaining(), System.nanoTime());
        synchronized (lock) {
            if (coveredOffset() == before.logEndOffset() && takes(batches.remaining(), after)) {
                add(before.logEndOffset(), after, batches);
            }
        }
    }

    /** Whether {@link #takeTail} would probably suit the log. */
    boolean hasShortTail() {
        synchronized (lock) {
            return tailBytes(newestView.get()) >= 0;
        }
    }

    /** Reads what {@link #offer} has left out from the segment, and adds it. Later appends can then be offered again. */
    Tail takeTail() {
        try {
            synchronized (lock) {
                LogView view = newestView.get();
                long from = coveredOffset();
                int bytes = tailBytes(view);
                if (bytes <= 0) {
                    return bytes == 0 ? Tail.TAKEN : Tail.UNSUITABLE;
                }
                Segment segment = activeSegment(view);
                int end = activeBytes(view);
                ByteBuffer buffer = ByteBuffer.allocate(bytes + Segment.OVERLAP_BYTES);
                ByteBuffer batches = segment.whileUsed(() -> segment.readUnchanged(end - bytes, end, buffer));
                return add(from, view, batches) ? Tail.TAKEN : Tail.NO_ROOM;
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) { // its sync reports a lasting failure
            LOG.debug("{} is left out of the journal", name, e);
            return Tail.UNSUITABLE;
        }
    }

    /** The size of the batches that are neither durable nor added; -1 if the journal cannot take them. */
    private int tailBytes(LogView view) {
        LogView synced = segments.syncedView();
        long from = coveredOffset();
        if (from >= view.logEndOffset()) {
            return 0;
        }
        LogView covered = added != null && added.logEndOffset() == from ? added : synced;
        if (covered == null || covered.logEndOffset() != from) {
            return -1;
        }
        Segment active = activeSegment(view);
        boolean isSameSegment = activeSegment(covered).equals(active);
        int bytes = bytesSince(covered, view);
        return (isSameSegment || active.baseOffset() == from) && takes(bytes, view) && commits.isUsable() ? bytes : -1;
    }

    private long coveredOffset() {
        return Math.max(segments.durableOffset(), added == null ? 0 : added.logEndOffset());
    }

    private boolean takes(int bytes, LogView view) {
        int unsyncedBytes = bytesSince(segments.syncedView(), view);
        return mark != null
                && segments.mayBeContinued()
                && commits.routes.usesJournal(waitingBytes + bytes, unsyncedBytes, System.nanoTime());
    }

    /** What the active segment has got since an {@code earlier} view, which may be null. */
    private static int bytesSince(LogView earlier, LogView view) {
        boolean isSameSegment = earlier != null && activeSegment(earlier).equals(activeSegment(view));
        return activeBytes(view) - (isSameSegment ? activeBytes(earlier) : 0);
    }

    /** The batches are those from offset {@code from} to the end of {@code view}. */
    private boolean add(long from, LogView view, ByteBuffer batches) {
        int bytes = batches.remaining();
        int position = activeBytes(view) - bytes;
        assert from <= coveredOffset() && from < view.logEndOffset() : name + ": an entry from " + from + " to " + view;
        JournalEntry entry =
                new JournalEntry(name, mark.id(), activeSegment(view).baseOffset(), position, position == 0, bytes);
        if (!commits.add(this, entry, batches, view.logEndOffset())) {
            return false;
        }
        added = view;
        waitingBytes += bytes;
        firstOffset = Math.min(firstOffset, from);
        endOffset = view.logEndOffset();
        return true;
    }

    /** The journal has these entries on the disk. */
    void written(Round.Part part) {
        synchronized (lock) {
            waitingBytes -= part.bytes();
            assert waitingBytes >= 0 && part.endOffset() <= endOffset : name + " has not added " + part;
        }
        segments.journaled(part.endOffset());
    }

    void announce() {
        segments.announce();
    }

    /** The entries that are not written yet never will be. */
    void dropped() {
        synchronized (lock) {
            added = null;
            waitingBytes = 0;
        }
    }

    /** No replay finds an entry below {@code offset} any more. */
    void released(long offset) {
        synchronized (lock) {
            firstOffset = endOffset > offset ? Math.max(firstOffset, offset) : NO_ENTRIES;
        }
    }

    void syncSegments() throws IOException {
        segments.sync(newestView.get());
    }

    /**
     * If a replay could find entries below {@code offset}, syncs the segments and then voids all entries durably. After a failure they may
     * still apply, and no others are added until a later call succeeds.
     */
    void leave(long offset) throws IOException {
        leaving.lock();
        try {
            if (beginLeaving(offset)) {
                syncSegments();
                renewMark();
            }
        } finally {
            leaving.unlock();
        }
    }

    /** The same for all entries. Afterwards no round takes the tail of the log, which may be about to be cut. */
    void leaveForGood() throws IOException {
        boolean hasEntries;
        synchronized (lock) {
            hasEntries = firstOffset != NO_ENTRIES;
            mark = null;
        }
        if (hasEntries) {
            leave(NO_ENTRIES);
        }
    }

    private boolean beginLeaving(long offset) {
        synchronized (lock) {
            mark = firstOffset < offset ? null : mark;
            return mark == null;
        }
    }

    private void renewMark() throws IOException {
        JournalMark next;
        try {
            next = JournalMark.renew(segments.files(), segments.folder());
        } catch (IOException e) {
            throw segments.reportFailure(e);
        }
        synchronized (lock) {
            mark = next;
            firstOffset = NO_ENTRIES;
        }
    }

    /** Nobody needs the records any more. A log that is only closed still needs its entries. */
    void deleted() {
        isDeleted = true;
    }

    /** Whether the journal has the only durable copy of a record before {@code offset}. */
    boolean needsEntriesBefore(long offset) {
        return !isDeleted && segments.syncedOffset() < offset;
    }

    private static Segment activeSegment(LogView view) {
        return view.segment(view.segmentCount() - 1);
    }

    private static int activeBytes(LogView view) {
        return view.bytesOf(view.segmentCount() - 1);
    }

    @Override
    public String toString() {
        return name;
    }
}

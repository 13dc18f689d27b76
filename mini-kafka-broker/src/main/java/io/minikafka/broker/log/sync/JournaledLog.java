package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.RandomIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A log's part in the {@link Journal}. The journal only extends a segment that is on the disk together with a {@link JournalMark}, so
 * a replay never creates a file. Before bytes of a segment are removed or replaced, the log has to {@link #leave}.
 *
 * <p>Threads: any that may wait for the disk. {@code lock} guards the next two fields, and is not held during an fsync.
 */
final class JournaledLog {
    /** Writing more than this twice takes longer than an fsync of the segment. */
    private static final int MAX_ENTRY_BYTES = 256 << 10;

    private enum State {
        OUTSIDE,
        /** The mark may not be on the disk yet. */
        JOINING,
        JOINED,
        LEAVING
    }

    /** The batches of {@code view} that are not durable yet. */
    record Tail(JournaledLog owner, LogView view, JournalEntry entry) {
        static final int BUFFER_BYTES = MAX_ENTRY_BYTES + Segment.OVERLAP_BYTES;

        ByteBuffer read(ByteBuffer buffer) throws IOException {
            Segment segment = activeSegment(view);
            return segment.whileUsed(() -> segment.readUnchanged(entry.position(), activeBytes(view), buffer));
        }
    }

    private final SegmentSync segments;
    private final Supplier<LogView> newestView;
    private final BooleanSupplier isStopped;
    private final String name;
    private final ReentrantLock lock = new ReentrantLock();
    private State state = State.OUTSIDE;
    private JournalMark mark; // null while OUTSIDE
    private volatile boolean isDeleted;

    JournaledLog(SegmentSync segments, Supplier<LogView> newestView, BooleanSupplier isStopped) {
        this.segments = segments;
        this.newestView = newestView;
        this.isStopped = isStopped;
        this.name = segments.partition().toString();
    }

    boolean isDurable() {
        return segments.durableOffset() >= newestView.get().logEndOffset();
    }

    /** Empty if the segments have to be synced instead. */
    Optional<Tail> tail() {
        lock.lock(); // a later leave then syncs all of this view
        try {
            if (state != State.JOINED) {
                return Optional.empty();
            }
            LogView view = newestView.get();
            return segments.durableView().flatMap(durable -> between(durable, view));
        } finally {
            lock.unlock();
        }
    }

    private Optional<Tail> between(LogView durable, LogView view) {
        Segment segment = activeSegment(view);
        int position = activeBytes(durable);
        int bytes = activeBytes(view) - position;
        return segment == activeSegment(durable) && bytes > 0 && bytes <= MAX_ENTRY_BYTES
                ? Optional.of(
                        new Tail(this, view, new JournalEntry(name, mark.id(), segment.baseOffset(), position, bytes)))
                : Optional.empty();
    }

    /** The journal has the tail of {@code view} on the disk. */
    void journaled(LogView view) {
        segments.journaled(view);
    }

    void syncSegments() throws IOException {
        segments.sync(newestView.get());
    }

    /** Syncs the segments, and lets later syncs use the journal. */
    void join() throws IOException {
        Optional<JournalMark> created = createMark();
        syncSegments();
        created.ifPresent(synced -> advance(synced, State.JOINING, State.JOINED));
    }

    private Optional<JournalMark> createMark() {
        lock.lock();
        try {
            if (state == State.OUTSIDE
                    && !isStopped.getAsBoolean()
                    && segments.outOfService().isEmpty()) {
                JournalMark next =
                        new JournalMark(segments.folder(), RandomIds.next().getLeastSignificantBits());
                next.create(segments.files());
                segments.folderChanged();
                mark = next;
                state = State.JOINING;
            }
            return Optional.ofNullable(mark);
        } catch (IOException e) {
            return Optional.empty(); // the log needs no journal, and its next sync tries again
        } finally {
            lock.unlock();
        }
    }

    /** Syncs the segments, and then voids the log's entries durably. After a failure they may still apply. */
    void leave() throws IOException {
        Optional<JournalMark> left = beginLeaving();
        if (left.isPresent()) {
            syncSegments();
            try {
                segments.files().delete(left.get().path());
                segments.files().syncFolder(segments.folder());
            } catch (IOException e) {
                throw segments.reportFailure(e);
            }
            advance(left.get(), State.LEAVING, State.OUTSIDE);
        }
    }

    /** For a clean stop, after the files of the journal are gone. Returns the folder that the caller has to sync. */
    Optional<Path> deleteMark() throws IOException {
        Optional<JournalMark> left = beginLeaving();
        if (left.isPresent()) {
            segments.files().delete(left.get().path());
        }
        return left.map(JournalMark::folder);
    }

    private Optional<JournalMark> beginLeaving() {
        lock.lock();
        try {
            state = mark == null ? State.OUTSIDE : State.LEAVING;
            return Optional.ofNullable(mark);
        } finally {
            lock.unlock();
        }
    }

    private void advance(JournalMark expected, State from, State to) {
        lock.lock();
        try {
            if (state == from && expected.equals(mark)) {
                state = to;
                mark = to == State.OUTSIDE ? null : mark;
            }
        } finally {
            lock.unlock();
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
}

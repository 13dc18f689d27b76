package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentChangedException;
import io.minikafka.broker.log.segment.TailRewrite;
import io.minikafka.broker.stats.DiskStats;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fsyncs the segments of a log and the names of their files. Everything else in a log can be rebuilt from the batches,
 * and waits for {@code LogFlusher}.
 *
 * <p>After a failed fsync nothing is synced any more, see {@link OutOfService}.
 *
 * <p>Threads: any that may wait for the disk; {@code syncLock} lets one at a time.
 */
final class SegmentSync {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSync.class);

    private final TopicPartition partition;
    private final Path folder;
    private final FileSystem files;
    private final InstantSource clock;
    private final DiskStats stats;
    private final Supplier<LogView> newestView;
    private final long syncedBeforeOpen; // damage before this offset is no failed write
    private final ReentrantLock syncLock = new ReentrantLock(); // guards the writing of the next five
    private volatile long syncedOffset;
    private volatile LogView syncedView; // null while it is not known
    private volatile OutOfService outOfService; // null while the log is in service
    private volatile boolean folderChanged = true; // set before new batches are published
    private volatile boolean areNamesSafe; // see LogDurability.Opened
    private volatile long journaledOffset; // written by one round of the journal at a time
    private volatile long failedAppendOffset = -1; // written under the append lock
    private volatile long rewriteUpTo; // written before the first sync
    private volatile boolean closed; // written by close
    private volatile Runnable listener = () -> {};

    SegmentSync(LogDurability.Opened log, SyncContext context, Supplier<LogView> newestView) {
        this.partition = log.partition();
        this.folder = log.folder();
        this.files = context.files();
        this.clock = context.clock();
        this.stats = context.stats();
        this.syncedOffset = log.syncedOffset();
        this.syncedBeforeOpen = log.progress().syncedOffset();
        this.areNamesSafe = log.areNamesSafe();
        this.newestView = newestView;
    }

    /**
     * The journaled offset may be behind the synced one, because a sync of the segments does not move it. Both may be behind the
     * start of the log, because records can be deleted before they are synced.
     */
    private boolean invariants() {
        long durable = durableOffset(); // first, because the end only grows
        LogView view = newestView.get();
        assert durable <= view.logEndOffset() : "durable up to " + durable + " with " + view;
        return true;
    }

    TopicPartition partition() {
        return partition;
    }

    Path folder() {
        return folder;
    }

    FileSystem files() {
        return files;
    }

    /** Runs {@code listener} after each sync, and when the log goes out of service. */
    void onSync(Runnable newListener) {
        listener = newListener;
    }

    long durableOffset() {
        return Math.max(syncedOffset, journaledOffset);
    }

    long syncedOffset() {
        return syncedOffset;
    }

    /** The log at its last sync; null if that is not known. */
    LogView syncedView() {
        return syncedView;
    }

    /** Whether the journal may continue the durable batches. Otherwise the segments have to be synced first. */
    boolean mayBeContinued() {
        return outOfService == null && areNamesSafe && syncedOffset > failedAppendOffset;
    }

    /** The journal has the batches up to {@code endOffset} on the disk. Does not wait for an fsync of the segments. */
    void journaled(long endOffset) {
        assert endOffset >= journaledOffset : "journaled up to " + journaledOffset + " before " + endOffset;
        journaledOffset = endOffset;
        assert invariants();
    }

    /** Tells the listener of {@link #journaled}. */
    void announce() {
        listener.run();
    }

    /** What an append has left at {@code offset} is cut off. Only an fsync of the segment keeps a power cut from undoing that. */
    void appendFailed(long offset) {
        failedAppendOffset = offset;
    }

    Optional<OutOfService> outOfService() {
        return Optional.ofNullable(outOfService);
    }

    /** @throws io.minikafka.common.error.BrokerException KAFKA_STORAGE_ERROR if the log is out of service */
    void requireInService() {
        OutOfService state = outOfService;
        if (state != null) {
            throw state.refusal();
        }
    }

    /** A file was created, renamed or deleted: the next sync fsyncs the folder before any batch. */
    void folderChanged() {
        folderChanged = true;
    }

    /** See {@link LogDurability#rewriteUnsynced}. */
    void rewriteUnsynced(long endOffset) {
        rewriteUpTo = endOffset;
    }

    /**
     * With {@link FlushConfig#syncsCommits}, syncs the records that recovery found after the recovery point before anybody can read
     * them. They may be in the page cache only. So may the changes of the folder, which the journal does not cover.
     *
     * @throws IOException if a file could not be opened
     */
    void opened(LogView view, FlushConfig flush) throws IOException {
        assert invariants();
        try {
            if (flush.syncsCommits() && (!areNamesSafe || view.logEndOffset() > syncedOffset)) {
                sync(view, true);
            }
            syncedView = view.logEndOffset() == syncedOffset ? view : null;
        } catch (IOException e) {
            if (outOfService == null) {
                throw e;
            }
        }
    }

    /** See {@link LogDurability#syncSegments}. */
    void sync(LogView view) throws IOException {
        sync(view, view.logEndOffset() > 0); // otherwise there is nothing to lose: many new logs are never written
    }

    private void sync(LogView view, boolean isNeeded) throws IOException {
        boolean changed = true;
        syncLock.lock();
        try {
            if (outOfService != null) {
                changed = false;
                throw outOfService.asFailure();
            }
            changed = view.logEndOffset() > syncedOffset;
            if (isNeeded) {
                syncChanges(view);
            }
        } catch (SyncFailedException | SegmentChangedException e) {
            changed = true;
            if (closed) {
                throw e; // the folder has another name by now if the topic was deleted
            }
            throw markOutOfService(e).asFailure();
        } finally {
            syncLock.unlock();
            if (changed) {
                listener.run();
            }
        }
    }

    private void syncChanges(LogView view) throws IOException {
        assert syncLock.isHeldByCurrentThread();
        if (folderChanged) {
            folderChanged = false; // before the fsync, which may not include a later change
            try {
                files.syncFolder(folder);
                areNamesSafe = true;
            } catch (IOException e) {
                folderChanged = true;
                throw e;
            }
        }
        if (view.logEndOffset() > syncedOffset) {
            long begun = System.nanoTime();
            syncBatches(view);
            stats.flushed(System.nanoTime() - begun);
            syncedView = view;
            syncedOffset = view.logEndOffset();
            assert invariants();
        }
    }

    private void syncBatches(LogView view) throws IOException {
        // After a roll also the segment before: what a refused append left there was cut off, which a power cut could
        // undo.
        for (int i = view.indexOf(syncedOffset - 1); i < view.segmentCount(); i++) {
            Segment segment = view.segment(i);
            if (segment.tryRetain()) {
                try {
                    segment.requireUnchanged(view.bytesOf(i));
                    long doubtfulFrom = Math.max(segment.baseOffset(), Math.max(syncedOffset, syncedBeforeOpen));
                    boolean isDoubtful = doubtfulFrom < view.endOffsetOf(i);
                    boolean rewrites = isDoubtful && doubtfulFrom < rewriteUpTo;
                    if (rewrites) {
                        TailRewrite.run(files, segment, doubtfulFrom, rewriteUpTo, view.bytesOf(i));
                    }
                    force(segment.channel(), segment.path());
                    if (rewrites || (isDoubtful && segment.wasClosedUnsynced())) {
                        requireWritten(segment, doubtfulFrom, view.bytesOf(i));
                    }
                    segment.synced(view.bytesOf(i));
                } finally {
                    segment.release();
                }
            } else if (!segment.isDeleted()) {
                throw new IOException("the log of " + partition + " is closed");
            }
        }
    }

    /**
     * An fsync covers what was written before the file was closed, too. But if the system could not write that, it may have dropped
     * the file from its cache meanwhile, and the error with it. Then reading shows what the disk has. A rewrite may have read such a
     * page, too.
     */
    private void requireWritten(Segment segment, long fromOffset, int bytes) throws IOException {
        FileChannel channel = segment.channel();
        try {
            int start = segment.batches().endBefore(fromOffset, bytes).position();
            // A new scanner accepts a falling leader epoch, as recovery does after it has repaired a header.
            while (start < bytes) {
                BatchScanner scanner = new BatchScanner(channel, start, bytes, segment.baseOffset(), Long.MAX_VALUE);
                if (scanner.next().isEmpty()) {
                    throw new IOException(
                            "it does not have what was written: " + scanner.damage() + " at position " + start);
                }
                do {
                    start = scanner.position();
                } while (scanner.next().isPresent());
            }
        } catch (IOException e) {
            throw FileSystem.asSyncFailure(segment.path(), e);
        }
    }

    private static void force(FileChannel channel, Path path) throws IOException {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw FileSystem.asSyncFailure(path, e);
        }
    }

    /** See {@link LogDurability#reportFailure}. */
    IOException reportFailure(IOException failure) {
        boolean isLasting = failure instanceof SyncFailedException
                || failure instanceof SegmentChangedException
                || failure instanceof UnusableLogException;
        if (!isLasting || closed) {
            return failure;
        }
        syncLock.lock();
        try {
            return outOfService != null ? failure : markOutOfService(failure).asFailure();
        } finally {
            syncLock.unlock();
            listener.run();
        }
    }

    /** From now on missing files are no failure: the folder of a closed log may be renamed. */
    void close() {
        closed = true;
    }

    private OutOfService markOutOfService(IOException e) {
        OutOfService state = markOutOfService(reason(e), !(e instanceof SyncFailedException));
        if (e instanceof SyncFailedException) {
            stats.flushFailed();
        }
        return state;
    }

    /** @param reason what happened, and what to do before a restart */
    void takeOutOfService(String reason, boolean mayReopen) {
        syncLock.lock();
        try {
            markOutOfService(reason, mayReopen);
        } finally {
            syncLock.unlock();
        }
        listener.run();
    }

    /** The caller runs the listener, after it has released the lock. */
    private OutOfService markOutOfService(String reason, boolean mayReopen) {
        assert syncLock.isHeldByCurrentThread();
        outOfService = new OutOfService(partition, clock.instant(), reason, durableOffset(), mayReopen);
        LOG.error("{}", outOfService.message());
        return outOfService;
    }

    private String reason(IOException e) {
        if (e instanceof UnusableLogException) {
            return e.getMessage();
        }
        return e instanceof SyncFailedException
                ? e.getMessage() + "; its records below offset " + durableOffset()
                        + " are on the disk, of later ones nobody knows; check the disk"
                : e.getMessage() + "; find out what did that, and bring back what is missing";
    }
}

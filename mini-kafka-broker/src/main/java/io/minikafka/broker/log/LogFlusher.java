package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.ProducerSnapshots;
import io.minikafka.broker.log.segment.LogFiles;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes everything that a log has: batches, indexes, leader epochs, and a snapshot of its producers. Then it moves the
 * recovery point to the log's end. {@link #syncBatches} is the part of this that protects the records.
 *
 * <p>Threads: {@link #flush} waits for the disk and belongs on the storage thread, or on the one that stops the broker.
 */
final class LogFlusher {
    private static final Logger LOG = LoggerFactory.getLogger(LogFlusher.class);

    private final TopicPartition partition;
    private final LogFiles files;
    private final LogContext context;
    private final LogWriter writer;
    private final LogProducers producers;
    private final LogDurability durability;
    private final long syncedBeforeOpen;
    private final AtomicBoolean queued = new AtomicBoolean(); // one flush is enough for all rolls before it
    private final ReentrantLock flushLock = new ReentrantLock(); // guards the writing of the next three
    private Segment lastFlushed;
    private int flushedBytes; // of that segment; 0 if that is not known
    private volatile FlushProgress progress;
    private volatile LogView flushedView; // of the last flush; null if that has failed

    /** What a flush has to write, as it was at one moment. */
    private record Unflushed(LogView view, List<ProducerSnapshots.Taken> snapshots, List<Segment> transactionIndexes) {}

    LogFlusher(
            TopicPartition partition,
            LogFiles files,
            LogContext context,
            LogWriter writer,
            OpenedLog opened,
            LogDurability durability) {
        this.partition = partition;
        this.files = files;
        this.context = context;
        this.writer = writer;
        this.producers = opened.producers();
        this.durability = durability;
        this.lastFlushed = opened.appender().segment();
        this.flushedBytes = opened.recoveryPoint() < opened.endOffset()
                ? 0
                : opened.appender().sizeInBytes();
        this.progress = opened.progress();
        this.syncedBeforeOpen = progress.syncedOffset();
        assert opened.outOfService().isPresent() || invariants(); // such a log keeps its progress, but has no segments
    }

    /**
     * What the checkpoint files will claim must be in the segments on the disk. The exception is the synced offset that they had at
     * the start: {@link LogDurability} begins at the recovery point, because recovery may have rewritten later batches.
     */
    private boolean invariants() {
        FlushProgress claimed = progress; // first, because the others only grow
        long synced = durability.syncedOffset();
        LogView view = writer.view();
        assert claimed.recoveryPoint() <= synced : claimed + ", but synced up to " + synced;
        assert claimed.syncedOffset() <= Math.max(synced, syncedBeforeOpen) : claimed + ", but synced up to " + synced;
        assert claimed.syncedOffset() <= view.logEndOffset() : claimed + " with " + view;
        return true;
    }

    long recoveryPoint() {
        return progress.recoveryPoint();
    }

    /** The syncs of the flush policy do not move it. */
    FlushProgress progress() {
        return progress;
    }

    /** At least what recovery would read. {@code Long.MAX_VALUE} if the flush after a roll is still missing, for which compaction waits. */
    long unflushedBytes() {
        flushLock.lock();
        try {
            LogView view = writer.view();
            int last = view.segmentCount() - 1;
            boolean hasRolled = view.segment(last) != lastFlushed || recoveryPoint() < lastFlushed.baseOffset();
            return hasRolled ? Long.MAX_VALUE : view.bytesOf(last) - flushedBytes;
        } finally {
            flushLock.unlock();
        }
    }

    /** Flushes on the storage thread, after a roll. Does not wait. */
    void flushSoon() {
        if (queued.compareAndSet(false, true) && !context.syncSoon(partition, this::flushAfterRoll)) {
            queued.set(false); // or no later roll would ask for a flush
        }
    }

    private void flushAfterRoll() {
        queued.set(false); // before the flush: it may not see a later roll
        try {
            flush();
            context.afterRollFlush().run();
        } catch (IOException e) {
            if (durability.outOfService().isEmpty() && !writer.isClosed()) {
                LOG.warn(
                        "{}: fsync in {} failed, recovery would begin at {}",
                        partition,
                        files.folder(),
                        recoveryPoint(),
                        e);
            }
        }
    }

    /** Whether the log has no other batches or segments than at its last flush. */
    @SuppressWarnings("ReferenceEquality") // each change publishes a new view
    boolean isUnchanged() {
        return flushedView == writer.view();
    }

    /** See {@link PartitionLog#flush}. */
    void flush() throws IOException {
        flushedView = null;
        try {
            Optional<Unflushed> unflushed = writer.whenSettled(this::takeUnflushed);
            if (unflushed.isPresent()) {
                syncTransactionIndexes(unflushed.get().transactionIndexes()); // a snapshot says that they are complete
                producers.write(unflushed.get().snapshots());
                flush(unflushed.get().view());
                flushedView = unflushed.get().view();
            }
        } catch (IOException e) {
            throw durability.reportFailure(e);
        }
    }

    /**
     * Writes the index entries that are only in memory, without fsync, and takes a snapshot of the producers if there is anything new. Under
     * the append lock.
     */
    private Unflushed takeUnflushed(LogView view) throws IOException {
        List<ProducerSnapshots.Taken> snapshots = producers.take(view);
        for (int i = firstToFlush(view); i < view.segmentCount(); i++) {
            if (view.segment(i).isIndexUsable()) { // otherwise the storage thread rebuilds it
                view.segment(i).flushIndexes();
            }
        }
        return new Unflushed(view, snapshots, TransactionIndex.flush(view));
    }

    /**
     * The first segment that may have something to flush. If the recovery point is the end of a segment, the last entries of that segment's
     * indexes may be missing on the disk.
     */
    private int firstToFlush(LogView view) {
        return view.indexOf(recoveryPoint() - 1);
    }

    private void syncTransactionIndexes(List<Segment> segments) throws IOException {
        if (!segments.isEmpty()) {
            TransactionIndex.sync(segments);
            context.files().syncFolder(files.folder()); // some may be new
        }
    }

    /** Fsyncs all batches and moves the synced offset. Recovery can rebuild the rest. Fails as {@link #flush} does. */
    void syncBatches() throws IOException {
        Optional<LogView> view = writer.whenSettled(settled -> settled);
        if (view.isPresent()) {
            syncBatches(view.get());
        }
    }

    private void syncBatches(LogView view) throws IOException {
        durability.syncSegments(view);
        flushLock.lock();
        try {
            progress = new FlushProgress(recoveryPoint(), Math.max(progress.syncedOffset(), view.logEndOffset()));
            assert invariants();
        } finally {
            flushLock.unlock();
        }
    }

    private void flush(LogView view) throws IOException {
        syncBatches(view);
        flushLock.lock();
        try {
            writeEpochs();
            Segment last = view.segment(view.segmentCount() - 1);
            if (last != lastFlushed || view.logEndOffset() > recoveryPoint()) {
                forceIndexes(view);
                lastFlushed = last;
                flushedBytes = view.bytesOf(view.segmentCount() - 1);
                progress = new FlushProgress(Math.max(recoveryPoint(), view.logEndOffset()), progress.syncedOffset());
                assert invariants();
            }
        } finally {
            flushLock.unlock();
        }
    }

    /** Writes the leader epochs if they have changed. */
    void flushEpochs() throws IOException {
        flushLock.lock();
        try {
            writeEpochs();
        } finally {
            flushLock.unlock();
        }
    }

    private void writeEpochs() throws IOException {
        assert flushLock.isHeldByCurrentThread();
        Optional<byte[]> content = writer.inEpochs(LeaderEpochs::takeChanged);
        if (content.isPresent()) {
            try {
                files.whileOpen(() -> EpochsFile.write(context.files(), files.folder(), content.get()));
            } catch (IOException e) {
                writer.inEpochs(epochs -> {
                    epochs.notWritten();
                    return null;
                });
                throw e;
            }
        }
    }

    /** Indexes can be rebuilt from the batches. So a failed fsync is tried again, and has no other consequence. */
    private void forceIndexes(LogView view) throws IOException {
        assert flushLock.isHeldByCurrentThread();
        for (int i = firstToFlush(view); i < view.segmentCount(); i++) {
            Segment segment = view.segment(i);
            if (segment.tryRetain()) {
                try {
                    segment.offsetIndex().file().forceChanges();
                    segment.timeIndex().file().forceChanges();
                } finally {
                    segment.release();
                }
                context.files().openFiles().makeRoomForSegment(); // it may have waited for this
            } else if (!segment.isDeleted()) {
                throw new IOException("the log with " + segment.path() + " is closed");
            }
        }
    }
}

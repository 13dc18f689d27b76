package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentBatches;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.io.SyncFailedException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes records at the start of a log, for retention or for {@code deleteRecords}.
 *
 * <p>Threads: the cleaner's, which deletes segments, or one for which it waits. A mirror's may call {@link #storeStart} and {@link #restartAt}.
 */
final class LogTrim {
    private static final Logger LOG = LoggerFactory.getLogger(LogTrim.class);
    private static final long STORED = Long.MAX_VALUE;

    final RemovedRecords removed;
    private final PartitionLog log;
    private final LogFlusher flusher;
    private final FileSystem files;
    private final LogContext context;
    private final Retention retention;
    private volatile boolean marksStart; // once the log has had other replicas, or a stored start
    private volatile long markedStart = -1; // written by markStart
    private volatile long startBeforeStore = STORED; // kept after a failure; written by whoever moves the start

    LogTrim(PartitionLog log, LogFlusher flusher, LogContext context) {
        this.log = log;
        this.removed = new RemovedRecords(log);
        this.flusher = flusher;
        this.files = context.files();
        this.context = context;
        this.retention = new Retention(files, context.clock());
    }

    /**
     * See {@link PartitionLog#applyRetention}.
     *
     * @param limit no segment that ends after it is deleted. An expired active segment is still rolled
     */
    void applyRetention(RetentionConfig config, long highWatermark, long limit) {
        long nowMs = log.nowMs();
        try {
            LogView view = log.view();
            long due = retention.deletableUpTo(
                    config,
                    view,
                    log.activeTimestamp(),
                    nowMs,
                    Math.min(highWatermark, log.damage().cleanupLimit()));
            long upTo =
                    limit == Long.MAX_VALUE && log.damage().isReplicated() ? checked(config, view, due, nowMs) : due;
            files.freeRoom(
                    () -> log.rollIf(active -> upTo >= log.logEndOffset() || isRollDue(active, config, nowMs), nowMs));
            if (Math.min(upTo, limit) > log.logStartOffset()) {
                keepEpochsBefore(upTo, limit < Long.MAX_VALUE);
            }
            log.publish(now -> now.withStart(
                    upTo <= limit ? upTo : now.segment(now.indexOf(limit)).baseOffset()));
            log.whileOpen(this::removeBeforeStart);
        } catch (IOException e) {
            throw LogErrors.storageError(
                    "deleting old segments of " + log.partition() + " in " + log.folder(),
                    log.durability().reportFailure(e));
        }
    }

    private boolean isRollDue(SegmentAppender active, RetentionConfig config, long nowMs) {
        return active.isTooOld(nowMs) && (!active.hasToGrow() || holdsUpCleanup(active, config, nowMs));
    }

    /** Whether retention or compaction waits for the end of this segment. They remove or merge what it adds. */
    private boolean holdsUpCleanup(SegmentAppender active, RetentionConfig config, long nowMs) {
        long bytes = active.sizeInBytes();
        return (config.retentionMs() >= 0 && active.isOlderThan(config.retentionMs(), nowMs))
                || (config.retentionBytes() >= 0 && bytes >= config.retentionBytes())
                || log.config()
                        .compaction()
                        .filter(how -> bytes >= how.minDirtyRatio() * log.sizeInBytes())
                        .isPresent();
    }

    /**
     * Lowers {@code due} to the first segment that looks old only because it is damaged. The followers would delete their intact copies
     * too. It reads only segments whose files are too young to expire.
     */
    private long checked(RetentionConfig config, LogView view, long due, long nowMs) throws IOException {
        if (due == view.logStartOffset()) {
            return due;
        }
        RetentionConfig bySize = new RetentionConfig(RetentionConfig.UNLIMITED, config.retentionBytes());
        long upTo = retention.deletableUpTo(bySize, view, log.activeTimestamp(), nowMs, due);
        for (int i = view.indexOf(upTo); upTo < due; i++) {
            long end = view.endOffsetOf(i);
            if (!retention.isFileTooOld(config, view.segment(i), nowMs) && needsRepair(upTo, end)) {
                break;
            }
            upTo = end;
        }
        return upTo;
    }

    private boolean needsRepair(long from, long upTo) {
        LogCheck check = log.damage().check();
        for (long offset = from; offset < upTo; ) {
            offset = check.step(offset, Integer.MAX_VALUE).nextOffset();
        }
        return log.damage().cleanupLimit() < upTo;
    }

    /** Whether {@link #applyRetention} would delete records. On any thread. */
    boolean isDue(RetentionConfig config, long limit) {
        try {
            return limit > log.logStartOffset() && segmentsExpiredBefore(config, limit) > log.logStartOffset();
        } catch (IOException e) {
            return true; // a segment has just been deleted, or else the next retention reports the failure
        }
    }

    private long segmentsExpiredBefore(RetentionConfig config, long limit) throws IOException {
        return retention.deletableUpTo(config, log.view(), log.activeTimestamp(), log.nowMs(), limit);
    }

    /** See {@link PartitionLog#expiredBefore}. */
    long expiredBefore(RetentionConfig config) throws IOException {
        return Math.max(segmentsExpiredBefore(config, Long.MAX_VALUE), surplusBefore(config));
    }

    /** The offset before which an oversized first segment exceeds the size limit; otherwise the log's start. */
    private long surplusBefore(RetentionConfig config) throws IOException {
        LogView view = log.view();
        int bytes = view.bytesOf(0);
        long surplus = view.sizeInBytes() - config.retentionBytes();
        if (config.retentionBytes() < 0 || surplus <= 0 || !log.config().isOversized(bytes)) {
            return view.logStartOffset();
        }
        Segment first = view.segment(0);
        int most = (int) Math.min(surplus, bytes);
        SegmentBatches.ReadEnd end =
                first.whileUsed(() -> first.batches().endOfRead(0, most, bytes, view.endOffsetOf(0)));
        return Math.max(view.logStartOffset(), end.position() <= most ? end.offset() : 0);
    }

    /** Applies the size limit inside an oversized segment, and closes that, so that the cleaner can give back its space. */
    void cutOversized(RetentionConfig config, long limit) {
        try {
            LogView view = log.view();
            long cut =
                    Math.min(surplusBefore(config), Math.min(limit, log.damage().cleanupLimit()));
            long start = Math.max(cut, view.logStartOffset()); // the leader, or a request, may have cut it first
            if (start > view.segment(0).baseOffset() && log.config().isOversized(view.bytesOf(0))) {
                moveStart(start, active -> log.config().isOversized(active.sizeInBytes()));
            }
        } catch (IOException e) {
            throw notDeleted(limit, e);
        }
    }

    /** See {@link PartitionLog#deleteRecordsBefore}. */
    void deleteRecordsBefore(long offset) {
        moveStart(offset, active -> log.logStartOffset() == log.logEndOffset());
    }

    /** @param roll whether the active segment is to be rolled, so that it is deleted too */
    void moveStart(long offset, Predicate<SegmentAppender> roll) {
        storeStart(offset);
        try {
            files.freeRoom(() -> log.rollIf(roll, log.nowMs()));
            log.whileOpen(this::removeBeforeStart);
        } catch (IOException e) {
            throw notDeleted(offset, e);
        }
    }

    /** Moves the log's start to {@code offset}, unless it is there or later already. Deletes no segment. */
    void storeStart(long offset) {
        if (offset > log.logStartOffset() || startBeforeStore != STORED) {
            keepEpochsBefore(offset, true);
            startBeforeStore = storedStart();
            log.publish(now -> now.withStart(offset));
            change(offset, () -> store(log.logStartOffset()));
            startBeforeStore = STORED;
            markStartSoon();
        }
    }

    /** The log's start, or the previous one until {@link #storeStart} has succeeded. On any thread. */
    long storedStart() {
        return Math.min(log.logStartOffset(), startBeforeStore); // read in this order
    }

    /**
     * Deletes all segments, after {@code restart} has begun one at {@code offset}. That start is stored first, so that recovery
     * finishes this after a crash, and does not take the offsets between for lost.
     */
    void restartAt(long offset, FileSystem.Change restart) {
        keepEpochsBefore(offset, true);
        change(offset, () -> {
            try {
                store(offset);
                restart.run();
            } finally {
                if (log.logStartOffset() < offset) {
                    store(log.logStartOffset()); // it was refused, and the log goes on as it is
                }
            }
            removeBeforeStart();
        });
    }

    /**
     * Recovery cannot find the leader epochs of batches that are deleted before a flush.
     *
     * @param isRequired if not, they are given up when they cannot be written, so that retention still frees a full disk
     */
    private void keepEpochsBefore(long offset, boolean isRequired) {
        if (offset > log.recoveryPoint()) {
            try {
                files.freeRoom(flusher::flushEpochs);
            } catch (IOException e) {
                if (isRequired || e instanceof SyncFailedException) {
                    throw notDeleted(offset, e);
                }
                change(offset, () -> LeaderEpochs.delete(files, log.folder()));
            }
        }
    }

    /** Keeps a {@link StartMark} from now on. */
    void keepStartMark() {
        marksStart = true;
        markStartSoon();
    }

    /** Writes the first mark once the log has a closed segment, or its start has moved. Does not wait. */
    void markStartSoon() {
        if (marksStart
                && markedStart < 0
                && (log.segmentCount() > 1 || log.logStartOffset() > 0)
                && !log.damage().isStartUnconfirmed()) {
            context.syncSoon(log.partition(), () -> {
                try {
                    log.whileOpen(this::markStart);
                } catch (IOException e) {
                    LOG.warn(
                            "{}: its start offset could not be marked: {}",
                            log.partition(),
                            log.durability().reportFailure(e).toString());
                }
            });
        }
    }

    private void markStart() throws IOException {
        long offset = log.logStartOffset();
        StartMark.set(files, log.folder(), offset);
        markedStart = offset;
    }

    private void store(long startOffset) throws IOException {
        marksStart = true;
        files.freeRoom(() -> LogStart.store(files, log.folder(), startOffset));
    }

    private void change(long offset, FileSystem.Change change) {
        try {
            if (!log.whileOpen(change)) {
                throw LogErrors.closed(log.partition());
            }
        } catch (IOException e) {
            throw notDeleted(offset, e);
        }
    }

    private BrokerException notDeleted(long offset, IOException e) {
        return LogErrors.storageError(
                "deleting the records of " + log.partition() + " before offset " + offset,
                log.durability().reportFailure(e));
    }

    /**
     * Deletes the segments before the log's start, the oldest first. The folder is fsynced after each, so that a crash
     * leaves no gap.
     */
    private void removeBeforeStart() throws IOException {
        LogView now = log.view();
        while (now.segmentCount() > 1 && now.endOffsetOf(0) <= now.logStartOffset()) {
            Segment oldest = now.segment(0);
            if (markedStart < now.logStartOffset()) {
                markStart();
            }
            log.durability().leaveJournal(now.endOffsetOf(0));
            oldest.delete(context.storage());
            files.syncFolder(log.folder());
            log.publish(LogView::withoutFirst);
            oldest.release();
            now = log.view();
            log.removedBelow(now.segment(0).baseOffset());
            LOG.info(
                    "{}: {} with {} bytes is deleted, the log begins at {}",
                    log.partition(),
                    oldest.path().getFileName(),
                    oldest.sealedBytes(),
                    now.logStartOffset());
        }
    }
}

package io.minikafka.broker.log;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes records at the start of a log, for retention or for {@code deleteRecords}.
 *
 * <p>Threads: the cleaner's, the only one that deletes segments.
 */
final class LogTrim {
    private static final Logger LOG = LoggerFactory.getLogger(LogTrim.class);

    private final PartitionLog log;
    private final FileSystem files;
    private final LogContext context;
    private final Retention retention;

    LogTrim(PartitionLog log, LogContext context) {
        this.log = log;
        this.files = context.files();
        this.context = context;
        this.retention = new Retention(context);
    }

    /** See {@link PartitionLog#applyRetention}. */
    void applyRetention(RetentionConfig config, long highWatermark) {
        long nowMs = log.nowMs();
        try {
            long upTo = retention.deletableUpTo(config, log.view(), log.activeTimestamp(), nowMs, highWatermark);
            files.freeRoom(() -> log.rollIf(active -> upTo >= log.logEndOffset() || active.isTooOld(nowMs), nowMs));
            log.publish(now -> now.withStart(upTo));
            log.whileOpen(this::removeBeforeStart);
        } catch (IOException e) {
            throw PartitionLog.storageError(
                    "deleting old segments of " + log.partition() + " in " + log.folder(), log.reportFailure(e));
        }
    }

    /** See {@link PartitionLog#deleteRecordsBefore}. */
    void deleteRecordsBefore(long offset) {
        moveStart(offset, active -> log.logStartOffset() == log.logEndOffset());
    }

    /** @param roll whether the active segment is to be rolled, so that it is deleted too */
    void moveStart(long offset, Predicate<SegmentAppender> roll) {
        try {
            if (offset > log.logStartOffset()) {
                log.publish(now -> now.withStart(offset));
                if (!log.whileOpen(() -> files.freeRoom(() -> LogStart.store(files, log.folder(), offset)))) {
                    throw PartitionLog.closedException(log.partition());
                }
            }
            files.freeRoom(() -> log.rollIf(roll, log.nowMs()));
            log.whileOpen(this::removeBeforeStart);
        } catch (IOException e) {
            throw PartitionLog.storageError(
                    "deleting the records of " + log.partition() + " before offset " + offset, log.reportFailure(e));
        }
    }

    /**
     * Deletes the segments before the log's start, the oldest first. The folder is fsynced after each, so that a crash
     * leaves no gap.
     */
    private void removeBeforeStart() throws IOException {
        LogView now = log.view();
        while (now.segmentCount() > 1 && now.endOffsetOf(0) <= now.logStartOffset()) {
            Segment oldest = now.segment(0);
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

package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the end of a log. After a clean stop, an index entry leads to the end of the last segment. After any other
 * stop, each batch from the recovery point on is checked, and the indexes are rebuilt from there. If valid batches follow a
 * damage or a gap, {@link SetAsideSegments} keeps them. If there is no room for that, the log stays as it is, out of service.
 *
 * <p>A power cut leaves gaps too, because a disk stores unsynced writes in any order. If the log syncs each commit, nothing after such a gap
 * was acknowledged, so it is dropped and no loss.
 *
 * <p>Threads: one.
 */
public final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final TopicPartition partition;
    private final List<Segment> segments;
    private final DerivedState state;
    private final LogConfig config;
    private final FileSystem files;
    private final InstantSource clock;
    private long recoveredBytes;

    /**
     * A log after its recovery.
     *
     * @param end of the log, where appends go on
     * @param progress how far the log is on the disk
     * @param recoveredBytes how much recovery has read
     * @param outOfService why the log cannot be served; empty if it can
     */
    public record Result(
            SegmentAppender end, FlushProgress progress, long recoveredBytes, Optional<String> outOfService) {}

    /** @param segments oldest first, at least one; those after a damage are taken out */
    public LogRecovery(
            TopicPartition partition,
            List<Segment> segments,
            DerivedState state,
            LogConfig config,
            FileSystem files,
            InstantSource clock) {
        this.partition = partition;
        this.segments = segments;
        this.state = state;
        this.config = config;
        this.files = files;
        this.clock = clock;
    }

    /** Recovers the log. {@code losses} has those of earlier starts, and gets the new ones. */
    public Result run(LastStop lastStop, LogCheckpoints checkpoints, UnannouncedLosses losses) throws IOException {
        try {
            return recover(lastStop, checkpoints, losses);
        } catch (NotKeptException e) {
            List<Segment> later = segments.subList(segments.indexOf(e.end().segment()) + 1, segments.size());
            later.forEach(Segment::release);
            later.clear();
            return result(e.end(), checkpoints.progress(), losses, Optional.of(e.getMessage()));
        }
    }

    private Result recover(LastStop lastStop, LogCheckpoints checkpoints, UnannouncedLosses losses) throws IOException {
        long recoveryPoint = checkpoints.recoveryPoint();
        boolean clean = lastStop == LastStop.CLEAN;
        int first = clean ? segments.size() - 1 : segmentOf(recoveryPoint);
        for (int i = 0; i < first; i++) {
            if (segments.get(i).claimIndexRepair()) {
                IndexRebuild.run(partition, segments.get(i), config);
                segments.get(i).closeUntilUsed();
            }
        }
        if (!clean) {
            state.truncateEpochs(Math.max(recoveryPoint, segments.get(0).baseOffset()));
        }
        SegmentRecovery recovery =
                new SegmentRecovery(partition, state, config, files, clock.millis(), checkpoints, losses);
        if (lastStop == LastStop.POWER_CUT && config.flush().syncsEachCommit()) {
            recovery.expectUnwritten();
        }
        SegmentAppender end = recovery.recover(segments.get(first), clean ? Long.MAX_VALUE : recoveryPoint);
        boolean goesOn = true;
        while (goesOn && isFollowed(end, recovery)) {
            goesOn = recovery.rest().isEmpty() && next(end).baseOffset() == end.nextOffset();
            if (goesOn) {
                end.sealRecovered();
                end.segment().recovered();
                end = recovery.recover(next(end), recoveryPoint);
            }
        }
        if (!goesOn
                && recovery.rest().isEmpty()
                && next(end).baseOffset() > end.nextOffset()
                && recovery.isUnacknowledged(end)) {
            dropAfter(end);
            goesOn = true;
        }
        FlushProgress progress =
                goesOn ? checkpoints.progress() : checkpoints.progress().upTo(end.nextOffset());
        if (!goesOn && isOnlyCopyOfState(checkpoints) && (clean || end.nextOffset() < checkpoints.syncedOffset())) {
            // No power cut explains this, and a coordinator would go on without all the later batches.
            throw new DamagedStateException(end.segment().path(), end.sizeInBytes(), end.nextOffset());
        }
        if (!goesOn) {
            SetAsideSegments later = new SetAsideSegments(partition, segments, config, files, clock.millis(), losses);
            end = later.after(end, recovery.rest(), checkpoints.replicated(), Math.max(0, state.latestEpoch()));
        }
        recoveredBytes = clean ? 0 : recovery.scannedBytes();
        return result(end, progress, losses, Optional.empty());
    }

    /** The log syncs its folder before the first append. Until then, the next start finds the same gap. */
    private void dropAfter(SegmentAppender end) throws IOException {
        LOG.info(
                "{}: the writes from offset {} on had not all reached the disk, and are dropped",
                partition,
                end.nextOffset());
        while (segments.get(segments.size() - 1) != end.segment()) {
            Segment last = segments.remove(segments.size() - 1);
            last.release();
            SegmentFiles.delete(files, last.path().getParent(), last.baseOffset());
        }
    }

    private boolean isOnlyCopyOfState(LogCheckpoints checkpoints) {
        return !checkpoints.replicated()
                && config.compaction().isPresent()
                && List.of(TopicNames.CONSUMER_OFFSETS, TopicNames.TRANSACTION_STATE, TopicNames.SCHEMAS)
                        .contains(partition.topic());
    }

    private boolean isFollowed(SegmentAppender end, SegmentRecovery recovery) {
        return recovery.rest().isPresent() || segments.get(segments.size() - 1) != end.segment();
    }

    private Segment next(SegmentAppender end) {
        return segments.get(segments.indexOf(end.segment()) + 1);
    }

    private Result result(
            SegmentAppender end, FlushProgress progress, UnannouncedLosses losses, Optional<String> outOfService)
            throws IOException {
        long endOffset = end.nextOffset();
        if (endOffset < progress.syncedOffset()) {
            LOG.warn(
                    "{}: the log ends at offset {}, although it had been on the disk up to {}",
                    partition,
                    endOffset,
                    progress.syncedOffset());
            losses.add(Loss.Kind.END, endOffset, progress.syncedOffset()); // the checkpoint is lowered next
        }
        state.truncateEpochs(endOffset);
        end.resumeAge();
        return new Result(end, progress.upTo(endOffset), recoveredBytes, outOfService);
    }

    private int segmentOf(long offset) {
        int index = segments.size() - 1;
        while (index > 0 && segments.get(index).baseOffset() > offset) {
            index--;
        }
        return index;
    }
}

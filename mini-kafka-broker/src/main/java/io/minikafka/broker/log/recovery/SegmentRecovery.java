package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.recovery.SetAsideSegments.Rest;
import io.minikafka.broker.log.segment.BatchRuns;
import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.BatchSearch;
import io.minikafka.broker.log.segment.BatchSearch.EpochRange;
import io.minikafka.broker.log.segment.BatchSearch.Found;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.IndexEntry;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.log.segment.UnwrittenSectors;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Finds the end of a segment after a stop, and builds its indexes again from there. Corrects a batch of which only the
 * fields before the CRC are wrong, and cuts off an append that was interrupted.
 *
 * <p>Threads: one.
 */
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final TopicPartition partition;
    private final DerivedState state;
    private final LogConfig config;
    private final FileSystem files;
    private final long nowMs;
    private final long recoveryPoint;
    private final long syncedOffset;
    private final long gapsUpTo;
    private final UnannouncedLosses losses;
    private long scannedBytes;
    private boolean isAfterCrash;
    private boolean isAfterPowerCut;
    private Optional<Rest> rest = Optional.empty();

    SegmentRecovery(
            TopicPartition partition,
            DerivedState state,
            LogConfig config,
            FileSystem files,
            long nowMs,
            LogCheckpoints checkpoints,
            UnannouncedLosses losses) {
        this.partition = partition;
        this.state = state;
        this.config = config;
        this.files = files;
        this.nowMs = nowMs;
        this.recoveryPoint = checkpoints.recoveryPoint();
        this.syncedOffset = checkpoints.syncedOffset();
        this.gapsUpTo = config.compaction().isPresent() ? Long.MAX_VALUE : checkpoints.cleanedUpTo();
        this.losses = losses;
    }

    /** The power has failed, and the log has acknowledged only what was synced. So what is unwritten is no loss. */
    void expectUnwritten() {
        isAfterPowerCut = true;
    }

    /** Whether the power cut explains that batches are missing after {@code end}. Then no later one was acknowledged either. */
    boolean isUnacknowledged(SegmentAppender end) {
        return isAfterPowerCut && mayBeUnsynced(end);
    }

    long scannedBytes() {
        return scannedBytes;
    }

    /** What follows the damage in the segment that was recovered last. It is still in the file. */
    Optional<Rest> rest() {
        return rest;
    }

    /**
     * Trusts a segment up to {@code trustedOffset}, and checks what comes after. If even the trusted part is inconsistent,
     * everything is checked. Returns an appender at the first damage, or at the end.
     */
    SegmentAppender recover(Segment segment, long trustedOffset) throws IOException {
        isAfterCrash = trustedOffset != Long.MAX_VALUE;
        int bytes = segment.sealedBytes();
        SegmentAppender appender = resume(segment, bytes, trustedOffset);
        boolean sound = trustedOffset == Long.MAX_VALUE
                ? appender.sizeInBytes() == bytes
                : appender.nextOffset() == Math.max(trustedOffset, segment.baseOffset());
        if (!sound) {
            LOG.warn(
                    "{}: {} was expected to be whole up to {}, but its batches end at position {} with offset {}: all"
                            + " of it is checked",
                    partition,
                    segment.path(),
                    trustedOffset == Long.MAX_VALUE ? bytes + " bytes" : "offset " + trustedOffset,
                    appender.sizeInBytes(),
                    appender.nextOffset());
            appender = SegmentAppender.rebuilding(segment, 0, config, nowMs);
        }
        state.readFrom(appender.nextOffset());
        scan(appender, bytes);
        segment.indexRepaired();
        return appender;
    }

    /** Returns an appender at the end of the trusted part, or at the first inconsistency before that. */
    private SegmentAppender resume(Segment segment, int bytes, long trustedOffset) throws IOException {
        if (trustedOffset <= segment.baseOffset()) {
            return SegmentAppender.rebuilding(segment, 0, config, nowMs);
        }
        if (trustedOffset != Long.MAX_VALUE) {
            segment.offsetIndex().truncateFrom(trustedOffset);
            segment.timeIndex().truncateFrom(trustedOffset);
        }
        SegmentAppender appender = indexesFit(segment, bytes)
                ? atLastEntry(segment, bytes)
                : SegmentAppender.rebuilding(segment, 0, config, nowMs);
        int start = appender.sizeInBytes();
        int windowBytes = start == 0 ? BatchWalker.FAR_BYTES : BatchWalker.NEAR_BYTES;
        BatchWalker walker = new BatchWalker(segment.channel(), start, bytes, windowBytes);
        while (walker.advance() && walker.baseOffset() < trustedOffset) {
            appender.added(walker.lastOffset(), walker.latestRecordTime(), walker.sizeInBytes());
        }
        return appender;
    }

    private boolean indexesFit(Segment segment, int bytes) {
        try {
            Optional<IndexEntry> last = segment.offsetIndex().last();
            Optional<TimestampOffset> lastTime = segment.timeIndex().last();
            if (last.isPresent()) {
                segment.batches().at(last.get().lastOffset(), bytes); // reports a wrong index
            }
            if (lastTime.isPresent() && !segment.batches().bears(lastTime.get(), bytes)) {
                segment.reportBrokenIndex("its time index ends with " + lastTime.get() + ", which is not there");
            }
        } catch (IOException e) {
            segment.reportBrokenIndex(e.toString());
        }
        return segment.isIndexUsable();
    }

    private SegmentAppender atLastEntry(Segment segment, int bytes) throws IOException {
        SegmentAppender appender = new SegmentAppender(segment, config, nowMs);
        Optional<IndexEntry> last = segment.offsetIndex().last();
        BatchWalker first = new BatchWalker(segment.channel(), 0, bytes, RecordBatch.HEADER_BYTES);
        if (last.isPresent() && first.advance()) {
            TimestampOffset none = new TimestampOffset(RecordBatch.NO_TIMESTAMP, segment.baseOffset());
            appender.resumeAt(
                    last.get().position(),
                    first.latestRecordTime(),
                    segment.timeIndex().last().orElse(none));
            return appender;
        }
        return SegmentAppender.rebuilding(segment, 0, config, nowMs);
    }

    private void scan(SegmentAppender appender, int bytes) throws IOException {
        scannedBytes += bytes - appender.sizeInBytes();
        BatchScanner scanner = read(appender, bytes);
        while (scanner.position() < bytes
                && (repair(appender, bytes, scanner.damage()) || keepSynced(appender, bytes, scanner.damage()))) {
            scanner = read(appender, bytes);
        }
        boolean isEnd = scanner.position() == bytes || (isAfterPowerCut && isUnwritten(appender));
        Optional<Found> next =
                isEnd ? Optional.empty() : search(appender, bytes).next();
        rest = next.isPresent()
                ? Optional.of(
                        new Rest(scanner.damage(), BatchRuns.in(appender.segment(), next.get(), appender.nextOffset())))
                : Optional.empty();
        if (scanner.position() < bytes && rest.isEmpty()) {
            cut(appender, bytes, scanner);
        }
    }

    /** Adds all batches up to the next damage. */
    private BatchScanner read(SegmentAppender appender, int bytes) throws IOException {
        BatchScanner scanner = new BatchScanner(
                appender.segment().channel(), appender.sizeInBytes(), bytes, appender.nextOffset(), gapsUpTo);
        for (Optional<RecordBatch> batch = scanner.next(); batch.isPresent(); batch = scanner.next()) {
            if (isFalseGap(appender, batch.get(), scanner.position(), bytes)) {
                BatchScanner withoutGaps = new BatchScanner(
                        appender.segment().channel(), appender.sizeInBytes(), bytes, appender.nextOffset(), 0);
                withoutGaps.next();
                return withoutGaps;
            }
            add(appender, batch.get(), scanner.position() - appender.sizeInBytes());
        }
        return scanner;
    }

    /** The CRC does not cover a batch's offset, so a damaged one looks like a gap until the next batch contradicts it. */
    private static boolean isFalseGap(SegmentAppender appender, RecordBatch batch, int nextPosition, int bytes)
            throws IOException {
        if (batch.baseOffset() == appender.nextOffset()) {
            return false;
        }
        BatchWalker next = new BatchWalker(appender.segment().channel(), nextPosition, bytes, RecordBatch.HEADER_BYTES);
        return next.advance() && appender.nextOffset() < next.baseOffset() && next.baseOffset() < batch.nextOffset();
    }

    private void add(SegmentAppender appender, RecordBatch header, int batchBytes) {
        state.recovered(header, nowMs);
        appender.added(header.lastOffset(), header.latestRecordTime(), batchBytes);
    }

    /**
     * Leaves a corrupt batch in its place if it had been synced, like one before the recovery point. That needs a header which fits its
     * neighbours. It must not be a marker: without its content, aborted records could become visible.
     */
    private boolean keepSynced(SegmentAppender appender, int bytes, String damage) throws IOException {
        long offset = appender.nextOffset();
        BatchWalker walker =
                new BatchWalker(appender.segment().channel(), appender.sizeInBytes(), bytes, RecordBatch.HEADER_BYTES);
        if (offset < recoveryPoint || offset >= syncedOffset || !walker.advance()) {
            return false;
        }
        RecordBatch header = walker.header();
        int batchBytes = walker.sizeInBytes();
        int epoch = header.partitionLeaderEpoch();
        boolean fitsNext = walker.advance()
                ? walker.baseOffset() == header.nextOffset() && epoch <= walker.leaderEpoch()
                : header.nextOffset() == syncedOffset && epoch == state.latestEpoch();
        boolean isKept = fitsNext
                && header.baseOffset() == offset
                && epoch >= state.latestEpoch()
                && header.recordCount() == header.lastOffsetDelta() + 1
                && !mayBeMarker(header);
        if (isKept) {
            LOG.warn(
                    "{}: {} is damaged at position {}, offset {}: {}; it had been synced, so it stays with all later batches;"
                            + " run mini-kafka topics check",
                    partition,
                    appender.segment().path(),
                    appender.sizeInBytes(),
                    offset,
                    damage);
            add(appender, header, batchBytes);
        }
        return isKept;
    }

    /** The damage may have cleared the control bit. */
    private static boolean mayBeMarker(RecordBatch header) {
        return header.isControl() || (header.hasProducerId() && header.baseSequence() == RecordBatch.NO_SEQUENCE);
    }

    private static BatchSearch search(SegmentAppender appender, int bytes) throws IOException {
        return new BatchSearch(appender.segment().channel(), appender.sizeInBytes(), bytes, appender.nextOffset());
    }

    /** Corrects the batch at the end of {@code appender} if only the fields before its CRC are wrong. */
    private boolean repair(SegmentAppender appender, int bytes, String damage) throws IOException {
        Optional<ByteBuffer> corrected =
                search(appender, bytes).correctedStart(gapsUpTo, epochsAt(appender.nextOffset()));
        if (corrected.isPresent()) {
            Segment segment = appender.segment();
            FileSystem.writeFully(segment.channel(), corrected.get(), appender.sizeInBytes());
            segment.channel().force(false);
            LOG.atLevel(isUnacknowledged(appender) ? Level.INFO : Level.WARN)
                    .log(
                            "{}: {} was damaged at position {}, offset {}, and is repaired: {}, but its CRC shows where it"
                                    + " ends",
                            partition,
                            segment.path(),
                            appender.sizeInBytes(),
                            appender.nextOffset(),
                            damage);
        }
        return corrected.isPresent();
    }

    /** The list of epochs is complete below the recovery point. After that, any batch may begin a new epoch. */
    private EpochRange epochsAt(long offset) {
        int epoch = state.epochAt(offset);
        boolean isKnown = offset < recoveryPoint && epoch != RecordBatch.NO_LEADER_EPOCH;
        return new EpochRange(epoch, isKnown ? epoch : Integer.MAX_VALUE);
    }

    /** Whether the damage at {@code end} looks like a write that a power cut has interrupted. */
    private boolean isUnwritten(SegmentAppender end) throws IOException {
        return mayBeUnsynced(end)
                && UnwrittenSectors.explainDamage(end.segment().channel(), end.sizeInBytes(), isAfterPowerCut);
    }

    private boolean mayBeUnsynced(SegmentAppender end) {
        return isAfterCrash
                && end.nextOffset() >= syncedOffset
                && losses.all().stream().allMatch(loss -> loss.kind() == Loss.Kind.UNSYNCED); // the journal was whole
    }

    /** Removes the last thing that was written: no valid batch follows, or none that was acknowledged. */
    private void cut(SegmentAppender appender, int bytes, BatchScanner scanner) throws IOException {
        long offset = appender.nextOffset();
        boolean isUnwritten = isUnwritten(appender) || (scanner.endsInBatch() && isUnacknowledged(appender));
        boolean isLoss = !isUnwritten || !isAfterPowerCut;
        if (offset < syncedOffset) {
            SetAsideSegments.keepDamaged(files, appender, bytes); // they had been whole on the disk
            losses.add(Loss.Kind.END, offset, syncedOffset);
        } else if (isLoss && !scanner.endsInBatch()) {
            losses.add(isUnwritten ? Loss.Kind.UNSYNCED : Loss.Kind.DAMAGED, offset, Loss.UNKNOWN);
        } else if (isLoss && partition.topic().equals(TopicNames.SCHEMAS)) {
            // A damaged length looks like an interrupted append, and no schema id may be given out twice.
            losses.add(Loss.Kind.UNSYNCED, offset, Loss.UNKNOWN);
        }
        appender.cutTail();
        appender.segment().channel().force(false); // a power cut must not bring the old bytes back after new ones
        LOG.atLevel(isUnwritten ? Level.INFO : Level.WARN)
                .log(
                        "{}: {} is cut at position {}, offset {}: {}; {} bytes are dropped",
                        partition,
                        appender.segment().path(),
                        scanner.position(),
                        offset,
                        isUnwritten ? "a write had not reached the disk" : scanner.damage(),
                        bytes - scanner.position());
    }
}

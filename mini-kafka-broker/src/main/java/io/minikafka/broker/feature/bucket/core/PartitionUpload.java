package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Uploads what is new in one partition, up to its snapshot offsets: first remote segments, then the tail, and then a part of the
 * replacement for outdated remote segments.
 *
 * <p>Threads: that of the participant.
 */
final class PartitionUpload {
    private final UploadRound round;
    private final Snapshot snapshot;
    private final PinnedLog log;
    private final List<TailRange> tails = new ArrayList<>();
    private List<RemoteSegment> segments;
    private List<RemoteSegment> staged;
    private long startOffset;
    private long segmentEnd;
    private long endOffset;
    private int lastEpoch;
    private long lastCrc;
    private long tailsSince;
    private long tailBytes;
    private boolean isBehind;
    private boolean hasDamageInSavedTail;
    private Optional<String> damage = Optional.empty();

    /** What the uploads of all partitions in a round share. {@code isLate} tells whether the round has used up its time. */
    record UploadRound(Step step, Uploads uploads, BackupLimits limits, BooleanSupplier isLate) {}

    /** @param kept the part of the saved partition that the log continues */
    PartitionUpload(UploadRound round, Snapshot snapshot, PinnedLog log, SavedPartition kept) {
        SavedRange range = kept.range();
        this.round = round;
        this.snapshot = snapshot;
        this.log = log;
        this.segments = kept.segments();
        this.staged = isTiered() ? List.of() : kept.staged();
        this.startOffset = range.startOffset();
        this.segmentEnd = range.segmentEnd();
        this.endOffset = range.endOffset();
        this.lastEpoch = range.lastEpoch();
        this.lastCrc = range.lastCrc();
        this.tailsSince = range.tailsSince();
        this.tailBytes = range.tailBytes();
    }

    /** @param mayReplace whether compaction may have shrunk the log since the remote segments were last compared with it */
    SavedPartition run(long logStartOffset, long source, boolean mayReplace) {
        if (snapshot.endOffset() < endOffset) {
            throw Failures.repeat(snapshot.partition().name() + " has not committed all saved records yet");
        }
        if (Math.min(log.cleanedUpTo(), log.endOffset()) > snapshot.endOffset()) {
            throw Failures.repeat(snapshot.partition().name() + " was compacted beyond its snapshot offset");
        }
        long savedSegmentEnd = segmentEnd;
        long savedEnd = endOffset;
        moveStart(logStartOffset);
        int count = segments.size();
        uploadSegments();
        if (endOffset <= segmentEnd) {
            dropTails();
            uploadTail();
        } else if (round.step.isFull()) {
            uploadTailAnew();
        } else {
            uploadTail();
        }
        if (segmentEnd != savedSegmentEnd || endOffset != savedEnd) {
            tailBytes = read(() -> log.bytesBetween(segmentEnd, endOffset)).orElse(0L);
        }
        if (!staged.isEmpty() || (mayReplace && isTwiceTheLog())) {
            replace(BackupLimits.PARALLEL_REQUESTS + segments.size() - count);
        }
        return new SavedPartition(
                new SavedRange(
                        startOffset,
                        segmentEnd,
                        endOffset,
                        lastEpoch,
                        lastCrc,
                        tailsSince,
                        tailBytes,
                        source,
                        isBehind,
                        isTiered()),
                segments,
                staged);
    }

    /** Before {@link #run}: uploads the remote segments again whose objects are lost, as far as the log has their records. */
    void replaceMissing(Predicate<StoredObject> isLost) {
        List<RemoteSegment> all = new ArrayList<>();
        for (RemoteSegment segment : segments) {
            boolean isReplaced = segment.endOffset() > log.firstOffset()
                    && isLost.test(segment.object(snapshot.partition().id()))
                    && !runsOutOfTime();
            List<RemoteSegment> added = new ArrayList<>();
            long next = Math.max(segment.firstOffset(), log.firstOffset());
            if (next > segment.firstOffset()) {
                added.add(segment.endingAt(next, segment.lastEpoch())); // this part stays lost
            }
            while (isReplaced && next < segment.endOffset() && damage.isEmpty()) {
                next = uploadSegment(next, segment.endOffset(), added);
            }
            all.addAll(isReplaced && next >= segment.endOffset() ? added : List.of(segment));
        }
        segments = List.copyOf(all);
    }

    boolean hasDamageInSavedTail() {
        return hasDamageInSavedTail;
    }

    List<TailRange> tails() {
        return tails;
    }

    /** Why the partition is saved only up to an earlier offset. */
    Optional<String> damage() {
        return damage;
    }

    private boolean isTiered() {
        return snapshot.start().isTiered();
    }

    private void moveStart(long logStartOffset) {
        startOffset = Math.max(startOffset, Math.min(logStartOffset, snapshot.endOffset()));
        segmentEnd = Math.max(segmentEnd, startOffset);
        segments = fromStart(segments);
        staged = fromStart(staged);
        if ((isTiered() ? segmentEnd : startOffset) < log.firstOffset()) {
            throw Failures.repeat(snapshot.partition().name() + " has deleted a segment during the round");
        }
    }

    private List<RemoteSegment> fromStart(List<RemoteSegment> all) {
        return all.isEmpty() || all.get(0).endOffset() > startOffset
                ? all
                : all.stream().filter(one -> one.endOffset() > startOffset).toList();
    }

    /** A remote segment ends at or before the last stable offset, so that it knows the outcome of each of its transactions. */
    private void uploadSegments() {
        List<RemoteSegment> added = new ArrayList<>();
        while (segmentEnd < snapshot.stableOffset() && damage.isEmpty() && isSegmentDue() && !runsOutOfTime()) {
            segmentEnd = uploadSegment(segmentEnd, snapshot.stableOffset(), added);
        }
        segments = concat(segments, added);
    }

    private boolean isSegmentDue() {
        if (log.endOfSegment(segmentEnd) <= snapshot.stableOffset()) {
            return true;
        }
        BackupLimits limits = round.limits;
        int enough = round.step.isFull() ? limits.minSegmentBytes() : limits.objectBytes();
        if (endOffset == snapshot.endOffset() && tailBytes < enough) {
            return false; // an idle partition is not read
        }
        return read(() -> log.bytesBetween(segmentEnd, snapshot.stableOffset())).orElse(0L) >= enough;
    }

    /** Returns the offset at which the next remote segment begins. */
    private long uploadSegment(long from, long limit, List<RemoteSegment> added) {
        Optional<Batches> found = batches(from, limit);
        if (found.isEmpty()) {
            return damage.isPresent() ? from : Math.min(limit, log.endOfSegment(from));
        }
        Batches batches = found.get();
        Optional<byte[]> aborted = read(() -> log.abortedBetween(batches.firstOffset(), batches.endOffset()));
        aborted.ifPresent(entries ->
                added.add(round.uploads.addSegment(snapshot.partition().id(), batches, entries)));
        return aborted.isPresent() ? batches.endOffset() : from;
    }

    private void dropTails() {
        if (endOffset != segmentEnd) {
            endOffset = segmentEnd;
            lastEpoch = epochAtSegmentEnd();
        }
        lastCrc = 0;
        tailsSince = round.step.point().number();
    }

    /** Compaction may have removed the last batches before that offset, and with them whole leader epochs. */
    private int epochAtSegmentEnd() {
        if (segmentEnd == startOffset) {
            return -1;
        }
        int epoch = 0;
        if (!segments.isEmpty()) {
            RemoteSegment last = segments.getLast();
            if (last.endOffset() == segmentEnd) {
                return last.lastEpoch();
            }
            epoch = last.lastEpoch();
        }
        while (epoch < snapshot.partition().leaderEpoch()
                && log.endOfEpoch(epoch).orElse(-1) < segmentEnd) {
            epoch++;
        }
        return epoch;
    }

    /** Keeps the earlier tail objects if the time runs out or a local batch is damaged, so that the newest restore point does not lose records. */
    private void uploadTailAnew() {
        long savedEnd = endOffset;
        int savedEpoch = lastEpoch;
        long savedCrc = lastCrc;
        long savedSince = tailsSince;
        dropTails();
        uploadTail();
        if (endOffset < savedEnd && (isBehind || damage.isPresent())) {
            hasDamageInSavedTail = damage.isPresent();
            tails.clear();
            endOffset = savedEnd;
            lastEpoch = savedEpoch;
            lastCrc = savedCrc;
            tailsSince = savedSince;
        }
    }

    private void uploadTail() {
        long from = endOffset;
        long next = endOffset;
        while (next < snapshot.endOffset() && damage.isEmpty() && !runsOutOfTime()) {
            Optional<Batches> batches = batches(next, snapshot.endOffset());
            if (batches.isPresent()) {
                tails.add(round.uploads.addTail(batches.get(), from));
                endOffset = batches.get().endOffset();
                lastEpoch = batches.get().lastEpoch();
                lastCrc = batches.get().lastCrc();
                from = endOffset;
            }
            next = batches.isPresent() ? endOffset : log.endOfSegment(next);
        }
    }

    private boolean isTwiceTheLog() {
        long savedBytes = segments.stream().mapToLong(RemoteSegment::batchBytes).sum();
        return log.isCompacted()
                && !isTiered()
                && savedBytes > 0
                && savedBytes
                        >= 2
                                * read(() -> log.bytesBetween(startOffset, segmentEnd))
                                        .orElse(savedBytes);
    }

    /** Uploads a limited number of objects, so that the restore points stay fresh, but more than were just added. */
    private void replace(int maxObjects) {
        if (isBehind || damage.isPresent()) {
            return;
        }
        List<RemoteSegment> added = new ArrayList<>();
        long next = staged.isEmpty() ? startOffset : staged.getLast().endOffset();
        while (next < segmentEnd && damage.isEmpty() && added.size() < maxObjects) {
            next = replacementFrom(next, added);
        }
        staged = concat(staged, added);
        if (next >= segmentEnd) {
            segments = staged;
            staged = List.of();
        }
    }

    /** The segments of this round are kept. They are from the same state of the log, and a second upload would need their keys. */
    private long replacementFrom(long from, List<RemoteSegment> added) {
        List<RemoteSegment> fresh = segments.stream()
                .filter(segment -> segment.round().equals(round.step.point()))
                .toList();
        long limit = fresh.isEmpty() ? segmentEnd : fresh.get(0).firstOffset();
        if (from < limit) {
            return uploadSegment(from, limit, added);
        }
        added.addAll(fresh);
        return segmentEnd;
    }

    /** Returns empty if the local segment has no batch left, or if the next one is damaged. */
    private Optional<Batches> batches(long from, long upTo) {
        return read(() -> log.read(from, upTo, round.limits.objectBytes()))
                .filter(ByteBuffer::hasRemaining)
                .flatMap(bytes -> read(() -> Batches.check(bytes, from, upTo)));
    }

    private <T> Optional<T> read(Supplier<T> fromLog) {
        try {
            return Optional.of(fromLog.get());
        } catch (BrokerException e) {
            damage = Optional.of(Failures.messageUnlessRepeatable(e));
            return Optional.empty();
        }
    }

    private boolean runsOutOfTime() {
        isBehind = round.isLate.getAsBoolean();
        return isBehind;
    }

    private static List<RemoteSegment> concat(List<RemoteSegment> first, List<RemoteSegment> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }
}

package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the remote segments of one tiered partition, in the order of their uploads. A {@link SegmentEdit} counts entries of a list that
 * is not known after a lost restore point, so this class goes by offsets: a later segment replaces what it overlaps.
 *
 * <p>Threads: one.
 */
final class RebuiltPartition {
    private static final long UNKNOWN = -1;

    private final NavigableMap<Long, RemoteSegment> segments = new TreeMap<>(); // by first offset
    private long startOffset = UNKNOWN;
    private long endOffset;
    private int lastEpoch;
    private long doubtfulFrom = Long.MAX_VALUE; // before it, restore points vouch for each gap between two segments
    private boolean mayBeTiered;

    void apply(PartitionChange change) {
        SavedRange range = change.range();
        if (change.segments().kept() == 0) {
            segments.clear();
            doubtfulFrom = Long.MAX_VALUE;
        }
        lastEpoch = Math.max(0, range.lastEpoch());
        change.segments().added().forEach(this::put);
        startOffset = range.startOffset();
        endOffset = range.segmentEnd();
        segments.tailMap(endOffset).clear();
        cutAt(endOffset, range.lastEpoch() < 0 ? Integer.MAX_VALUE : lastEpoch);
        mayBeTiered = range.isTiered();
    }

    /** A restore point is lost, which may have changed anything. */
    void doubt() {
        doubtfulFrom = Math.min(doubtfulFrom, endOffset);
        mayBeTiered = true;
    }

    /** Takes a segment that no restore point names. It may be from a failed attempt, whose records were committed too. */
    void adopt(RemoteSegment segment) {
        Map.Entry<Long, RemoteSegment> before = segments.floorEntry(segment.firstOffset());
        if (before != null
                && before.getValue().round().number() == segment.round().number()
                && before.getValue().endOffset() >= segment.endOffset()) {
            return;
        }
        doubt();
        doubtfulFrom = Math.min(doubtfulFrom, segment.firstOffset());
        put(segment);
        endOffset = Math.max(endOffset, segment.endOffset());
        // Leader epochs never fall, so an unclean election has dropped these.
        if (segments.tailMap(segment.endOffset()).values().removeIf(later -> later.lastEpoch() < segment.lastEpoch())) {
            endOffset = segments.lastEntry().getValue().endOffset();
        }
    }

    long endOffset() {
        return endOffset;
    }

    private void put(RemoteSegment segment) {
        segments.subMap(segment.firstOffset(), segment.endOffset()).clear();
        cutAt(segment.firstOffset(), segment.lastEpoch());
        segments.put(segment.firstOffset(), segment);
    }

    private void cutAt(long offset, int maxEpoch) {
        Map.Entry<Long, RemoteSegment> before = segments.lowerEntry(offset);
        if (before != null) {
            segments.put(before.getKey(), before.getValue().endingAt(offset, maxEpoch));
        }
    }

    /** Returns empty if the bucket has none of its records alone. A gap gets a segment without an object, so that no reader skips it. */
    Optional<SavedPartition> finish(long nowMs) {
        if (!mayBeTiered || (startOffset == UNKNOWN && segments.isEmpty())) {
            return Optional.empty();
        }
        long start = startOffset == UNKNOWN ? segments.firstKey() : startOffset;
        List<RemoteSegment> all = new ArrayList<>();
        long next = start;
        for (RemoteSegment segment : segments.values()) {
            if (segment.endOffset() > start) {
                gap(next, segment.firstOffset(), segment.lastEpoch(), segment.newestMs())
                        .ifPresent(all::add);
                all.add(segment);
                next = segment.endOffset();
            }
        }
        gap(next, endOffset, lastEpoch, nowMs).ifPresent(all::add);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        int epoch = all.getLast().lastEpoch();
        SavedRange range = new SavedRange(start, endOffset, endOffset, epoch, 0, 0, 0, 0, false, true);
        return Optional.of(new SavedPartition(range, all, List.of()));
    }

    private Optional<RemoteSegment> gap(long from, long upTo, int epoch, long timeMs) {
        return Math.max(from, doubtfulFrom) < upTo
                ? Optional.of(new RemoteSegment(from, upTo, epoch, timeMs, timeMs, 0, PointId.NONE, 0, 0))
                : Optional.empty();
    }

    static boolean isGap(RemoteSegment segment) {
        return segment.bytes() == 0;
    }
}

package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * One partition during a {@link Salvage}. It goes by offsets, because a {@link SegmentEdit} counts the entries of a list that a lost
 * restore point may have changed. Unlike {@link RebuiltPartition}, it keeps the tail, and lets unnamed segments only append: one that
 * overlaps may be part of a staged replacement, and two states of a compacted log must not be mixed.
 */
final class SalvagedPartition {
    private final Deque<RemoteSegment> segments = new ArrayDeque<>();
    private SavedRange range = SavedRange.EMPTY;

    long endOfSegments() {
        return segments.isEmpty() ? 0 : segments.getLast().endOffset();
    }

    /** Appends a segment of a lost restore point. */
    void adopt(RemoteSegment segment) {
        markLost(range.segmentEnd(), segment.firstOffset());
        segments.add(segment);
        range = new SavedRange(
                range.startOffset(),
                Math.max(range.segmentEnd(), segment.endOffset()),
                Math.max(range.endOffset(), segment.endOffset()),
                Math.max(range.lastEpoch(), segment.lastEpoch()),
                range.lastCrc(),
                range.tailsSince(),
                range.tailBytes(),
                range.source(),
                range.isBehind(),
                range.isTiered());
    }

    /** @param isLost tests the number of a restore point */
    void apply(PartitionChange change, LongPredicate isLost) {
        SavedRange next = change.range();
        SegmentEdit edit = change.segments();
        if (edit.kept() == 0) {
            segments.clear();
        } else {
            long keptEnd = edit.added().isEmpty()
                    ? next.segmentEnd()
                    : edit.added().get(0).firstOffset();
            keep(next.startOffset(), keptEnd);
            markLost(Math.max(range.segmentEnd(), next.startOffset()), keptEnd);
        }
        segments.addAll(edit.added());
        // A full restore point uploads each tail anew. Within one leader epoch, the earlier tail objects have the same
        // records.
        boolean keepsTails = isLost.test(next.tailsSince())
                && next.lastEpoch() == range.lastEpoch()
                && next.endOffset() >= range.endOffset();
        range = new SavedRange(
                next.startOffset(),
                next.segmentEnd(),
                next.endOffset(),
                next.lastEpoch(),
                next.lastCrc(),
                keepsTails ? range.tailsSince() : next.tailsSince(),
                next.tailBytes(),
                next.source(),
                next.isBehind(),
                next.isTiered());
    }

    private void keep(long from, long upTo) {
        while (!segments.isEmpty() && segments.getFirst().endOffset() <= from) {
            segments.removeFirst();
        }
        while (!segments.isEmpty() && segments.getLast().firstOffset() >= upTo) {
            segments.removeLast();
        }
        if (!segments.isEmpty()) {
            segments.add(segments.removeLast().endingAt(upTo, Integer.MAX_VALUE));
        }
    }

    /** A segment without an object keeps the restore from taking the offsets for a gap that compaction has left. */
    private void markLost(long from, long upTo) {
        if (from < upTo) {
            segments.add(new RemoteSegment(from, upTo, -1, -1, 0, 0, PointId.NONE, 0, 0));
        }
    }

    SavedPartition toSaved() {
        return new SavedPartition(range, List.copyOf(segments), List.of());
    }
}

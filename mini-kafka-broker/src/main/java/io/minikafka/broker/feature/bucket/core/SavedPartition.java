package io.minikafka.broker.feature.bucket.core;

import java.util.List;

/**
 * A partition as one restore point has it.
 *
 * @param segments in the order of their offsets
 * @param staged the beginning of a smaller replacement for {@code segments}. It replaces them in one step when it is complete, because a
 *     mixture of two states of a compacted log could bring a deleted key back
 */
public record SavedPartition(SavedRange range, List<RemoteSegment> segments, List<RemoteSegment> staged) {
    public static final SavedPartition EMPTY = new SavedPartition(SavedRange.EMPTY, List.of(), List.of());

    /**
     * The offset before which replicas may compact their logs. Beyond it, a tombstone could vanish before it is saved. Compaction waits
     * altogether while an upload spans several rounds, because that has to begin again after each pass.
     */
    public long compactionLimit() {
        return range.isBehind() || !staged.isEmpty() ? 0 : range.segmentEnd();
    }

    public long bytes() {
        return segments.stream().mapToLong(RemoteSegment::bytes).sum() + range.tailBytes();
    }

    /** The index of the first remote segment that ends after {@code offset}, or the number of segments if there is none. */
    public int indexAfter(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).endOffset() > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Whether the bucket may have the only copy of records from {@code offset} on. */
    public boolean hasTieredRecordsFrom(long offset) {
        return range.isTiered() && !segments.isEmpty() && segments.getLast().endOffset() > offset;
    }

    /** Returns the remote segments up to {@code offset}, which is at most their end. The last one may count only in part. */
    SavedPartition before(long offset) {
        return before(offset, Integer.MAX_VALUE);
    }

    /** @param maxEpoch no batch before {@code offset} has a later leader epoch */
    SavedPartition before(long offset, int maxEpoch) {
        if (offset == range.endOffset()) {
            return this;
        }
        List<RemoteSegment> kept = segments.stream()
                .takeWhile(segment -> segment.firstOffset() < offset)
                .map(segment -> segment.endingAt(offset, maxEpoch))
                .toList();
        int lastEpoch = kept.isEmpty() ? -1 : kept.getLast().lastEpoch();
        return new SavedPartition(
                new SavedRange(range.startOffset(), offset, offset, lastEpoch, 0, 0, 0, 0, false, range.isTiered()),
                kept,
                List.of());
    }

    /** Returns what the restored log of a tiered partition needs. That includes the last batch, by which the log is compared later. */
    SavedPartition localPart() {
        if (!hasTieredRecordsFrom(0)) {
            return this;
        }
        List<RemoteSegment> kept = range.endOffset() > range.segmentEnd() ? List.of() : List.of(segments.getLast());
        long start = kept.isEmpty() ? range.segmentEnd() : kept.get(0).firstOffset();
        return new SavedPartition(range.from(start), kept, List.of());
    }

    /** Returns what is left without tail objects. */
    SavedPartition withoutTails(long point) {
        int ofSegments = segments.isEmpty() ? -1 : segments.getLast().lastEpoch();
        int lastEpoch = range.endOffset() == range.segmentEnd() ? range.lastEpoch() : ofSegments;
        return new SavedPartition(
                new SavedRange(
                        range.startOffset(),
                        range.segmentEnd(),
                        range.segmentEnd(),
                        lastEpoch,
                        0,
                        point,
                        0,
                        range.source(),
                        range.isBehind(),
                        range.isTiered()),
                segments,
                staged);
    }
}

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

    /** Returns what is left without tail objects. */
    SavedPartition withoutTails(long point) {
        int ofSegments =
                segments.isEmpty() ? -1 : segments.get(segments.size() - 1).lastEpoch();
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
                        range.isBehind()),
                segments,
                staged);
    }
}

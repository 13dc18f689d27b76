package io.minikafka.broker.feature.bucket.core;

import java.util.List;

/** What a restore point says about one partition. */
public record PartitionChange(
        PartitionId id, SavedRange range, SegmentEdit segments, SegmentEdit staged, List<TailRange> tails) {

    static PartitionChange between(PartitionId id, SavedPartition before, SavedPartition after, List<TailRange> tails) {
        return new PartitionChange(
                id,
                after.range(),
                SegmentEdit.between(before.segments(), after.segments()),
                SegmentEdit.between(before.staged(), after.staged()),
                List.copyOf(tails));
    }

    SavedPartition applyTo(SavedPartition before) {
        return new SavedPartition(range, segments.applyTo(before.segments()), staged.applyTo(before.staged()));
    }
}

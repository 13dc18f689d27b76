package io.minikafka.broker.feature.bucket.core;

import java.util.OptionalLong;

/**
 * Where a partition begins, as its leader sees it before the committed offsets are noted. A later start could be the result of a commit
 * that the restore point lacks, and its group would then miss the deleted records.
 *
 * @param localOffset the log start offset of the local log
 * @param deletedBefore the records before it were deleted on purpose. Only this moves the start of a partition whose old records are
 *     in the bucket alone, because a local log may also begin later after damage
 */
public record NotedStart(long localOffset, long deletedBefore, boolean isTiered) {
    /** Returns the offset before which nobody needs saved records. It is empty if the restore point lacks some tiered ones. */
    OptionalLong firstNeeded(SavedRange saved) {
        long start = isTiered ? Math.max(saved.startOffset(), deletedBefore) : localOffset;
        return localOffset > Math.max(start, saved.segmentEnd()) ? OptionalLong.empty() : OptionalLong.of(start);
    }

    /** Returns the log start offset if the bucket alone has records before {@code localStart}, and otherwise empty. */
    OptionalLong remoteStart(SavedPartition saved, long localStart) {
        long start = Math.max(saved.range().startOffset(), deletedBefore);
        return isTiered && start < localStart && saved.hasTieredRecordsFrom(start)
                ? OptionalLong.of(start)
                : OptionalLong.empty();
    }
}

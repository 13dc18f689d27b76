package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Finds the exact offset up to which the remote segments of a tiered partition have the records of a leader that has lost some. They have
 * to stay up to there even if the leader has those records on disk, because another replica may have deleted them.
 */
final class CommonSegments {
    private CommonSegments() {}

    /** Downloads at most one remote segment. */
    static SavedPartition of(Bucket bucket, PartitionId id, SavedPartition saved, PinnedLog log) {
        SavedPartition whole = Continuation.commonSegments(saved, log);
        List<RemoteSegment> segments = saved.segments();
        if (whole.segments().size() == segments.size()) {
            return whole;
        }
        RemoteSegment next = segments.get(whole.segments().size());
        RecordBatch last = null;
        for (RecordBatch batch : RecordBatches.in(batchesOf(bucket, id, next))) {
            long epochEnd = log.endOfEpoch(batch.partitionLeaderEpoch()).orElse(-1);
            if (batch.nextOffset() <= Math.min(epochEnd, next.endOffset())) {
                last = batch;
            }
        }
        return last == null || last.nextOffset() <= saved.range().startOffset()
                ? whole
                : saved.before(last.nextOffset(), last.partitionLeaderEpoch());
    }

    /**
     * Returns the remote segments before {@code localStart}, or empty if the log does not continue them: their last batch is from a history
     * that an unclean election has dropped. A lost object is judged by the leader epoch of its end.
     */
    static Optional<SavedPartition> before(
            Bucket bucket, PartitionId id, SavedPartition saved, PinnedLog log, long localStart) {
        List<RemoteSegment> kept = saved.before(localStart).segments();
        if (kept.isEmpty()) {
            return Optional.of(saved.before(localStart));
        }
        RemoteSegment last = saved.segments().get(kept.size() - 1);
        int epoch = last.lastEpoch();
        long end = Math.min(last.endOffset(), localStart);
        if (last.endOffset() > localStart) {
            for (RecordBatch batch : RecordBatches.in(batchesOf(bucket, id, last))) {
                if (batch.baseOffset() < localStart) {
                    epoch = batch.partitionLeaderEpoch();
                    end = batch.nextOffset();
                }
            }
        }

        return log.endOfEpoch(epoch).orElse(-1) >= end
                ? Optional.of(saved.before(localStart, epoch))
                : Optional.empty();
    }

    /** A lost object has nothing in common with the log. */
    private static ByteBuffer batchesOf(Bucket bucket, PartitionId id, RemoteSegment segment) {
        return Failures.unlessDamaged(() -> Optional.of(bucket.download(segment.object(id))))
                .map(content -> ByteBuffer.wrap(content, 0, segment.batchBytes()))
                .orElse(ByteBuffer.allocate(0));
    }
}

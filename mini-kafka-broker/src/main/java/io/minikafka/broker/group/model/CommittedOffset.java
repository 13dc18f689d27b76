package io.minikafka.broker.group.model;

/**
 * A committed offset: that of the next record to read. A negative one is as good as none. kafkajs resets offsets so: -2
 * stands for the beginning and -1 for the end, which it looks up when it reads the commit.
 *
 * @param topicId of the topic at the time of the commit; that topic may have been deleted since
 * @param leaderEpoch of the last record that was read; -1 if the client did not say
 * @param metadata any text of the application
 * @param firstPartitions how many partitions the topic had at the group's first commit in it; 0 if it had not grown, or that is not known
 * @param isLeft whether members have since committed other offsets while none of them read this topic
 */
public record CommittedOffset(
        String topicId,
        long offset,
        int leaderEpoch,
        String metadata,
        long commitTimeMs,
        OffsetOrigin origin,
        int firstPartitions,
        boolean isLeft) {
    public CommittedOffset {
        metadata = metadata.isEmpty() ? "" : metadata; // one instance for all
    }

    /** The epoch of the record before that offset is not known. */
    public CommittedOffset movedTo(long newOffset) {
        return new CommittedOffset(topicId, newOffset, -1, metadata, commitTimeMs, origin, firstPartitions, isLeft);
    }

    public CommittedOffset withMetadata(String newMetadata) {
        return new CommittedOffset(
                topicId, offset, leaderEpoch, newMetadata, commitTimeMs, origin, firstPartitions, isLeft);
    }

    public CommittedOffset withLeft(boolean left) {
        return new CommittedOffset(topicId, offset, leaderEpoch, metadata, commitTimeMs, origin, firstPartitions, left);
    }

    public CommittedOffset at(long timeMs) {
        return new CommittedOffset(topicId, offset, leaderEpoch, metadata, timeMs, origin, firstPartitions, isLeft);
    }
}

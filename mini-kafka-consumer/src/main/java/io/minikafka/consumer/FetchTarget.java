package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import java.util.Optional;

/**
 * The next offset to fetch of one partition. Compared by reference: a result counts only if the partition
 * still waits for this object.
 */
final class FetchTarget {
    final TopicPartition partition;
    /** The topic that the offset belongs to; empty if the broker does not tell it. */
    final Optional<String> topicId;

    final long offset;
    /** The leader epoch of the last batch before the offset; -1 if it is not known. */
    final int lastEpoch;

    final int maxBytes;
    /** Gets the bounds of the log from each response, also from an empty one. */
    final PartitionProgress progress;
    /** No request is sent while this is set, but one that is in flight still counts. Written by the polling thread. */
    volatile boolean paused;

    /** On the polling thread. */
    FetchTarget(PartitionState state, int maxBytes) {
        this.partition = state.partition();
        this.topicId = state.topicId();
        this.offset = state.fetchOffset();
        this.lastEpoch = state.lastEpoch();
        this.maxBytes = maxBytes;
        this.progress = state.progress;
    }

    boolean hasUnknownEnd() {
        return progress.endOffset == PartitionProgress.UNKNOWN;
    }

    Fetch.Partition inRequest() {
        return new Fetch.Partition(partition, topicId, offset, maxBytes, new Fetch.Epochs(-1, lastEpoch), -1);
    }
}

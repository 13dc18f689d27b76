package io.minikafka.broker.group.offsets;

import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/** The offsets of a producer's open transaction in one group: it commits them when it ends. On the coordinator's owner only. */
public record PendingOffsets(short producerEpoch, Map<TopicPartition, CommittedOffset> offsets) {
    public static PendingOffsets none(short producerEpoch) {
        return new PendingOffsets(producerEpoch, new HashMap<>());
    }

    public long bytes() {
        return offsets.values().stream().mapToLong(GroupMemory::bytesOf).sum();
    }
}

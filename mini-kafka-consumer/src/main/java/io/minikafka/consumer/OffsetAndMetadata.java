package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/**
 * The former name of {@link io.minikafka.common.OffsetAndMetadata}. Objects of both classes are equal by value.
 *
 * @deprecated use {@link io.minikafka.common.OffsetAndMetadata}
 */
@Deprecated
public final class OffsetAndMetadata extends io.minikafka.common.OffsetAndMetadata {
    public OffsetAndMetadata(long offset) {
        super(offset);
    }

    public OffsetAndMetadata(long offset, String metadata) {
        super(offset, metadata);
    }

    private OffsetAndMetadata(io.minikafka.common.OffsetAndMetadata original) {
        super(original.offset(), original.leaderEpoch(), original.metadata());
    }

    /** Copies offsets for an application. One that was compiled with this class casts each value to it. */
    static Map<TopicPartition, io.minikafka.common.OffsetAndMetadata> copies(
            Map<TopicPartition, io.minikafka.common.OffsetAndMetadata> offsets) {
        Map<TopicPartition, io.minikafka.common.OffsetAndMetadata> copies = new HashMap<>();
        offsets.forEach((partition, offset) -> copies.put(partition, new OffsetAndMetadata(offset)));
        return copies;
    }
}

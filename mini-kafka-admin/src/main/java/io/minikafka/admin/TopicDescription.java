package io.minikafka.admin;

import io.minikafka.common.api.Metadata;
import java.util.List;

/** A topic and its partitions. Immutable. */
public final class TopicDescription {
    private final Metadata.Topic told;
    private final List<TopicPartitionInfo> partitions;

    TopicDescription(Metadata.Topic told) {
        this.told = told;
        this.partitions = Values.list(told.partitions, TopicPartitionInfo::new);
    }

    public String name() {
        return told.name;
    }

    /** Unique: a later topic of the same name has another id. */
    public String topicId() {
        return told.topicId.orElse("");
    }

    /** Whether the broker itself uses it. */
    public boolean isInternal() {
        return told.internal;
    }

    /**
     * How many replicas each partition should have. A cluster with fewer brokers has fewer: see
     * {@link TopicPartitionInfo#replicas}.
     */
    public int replicationFactor() {
        return told.replicationFactor;
    }

    /** In order, from partition 0 on. */
    public List<TopicPartitionInfo> partitions() {
        return partitions;
    }

    @Override
    public String toString() {
        return name() + " " + partitions;
    }
}

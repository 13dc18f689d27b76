package io.minikafka.broker.feature.bucket.core;

/** Names a partition in the bucket. A topic that is deleted and created again has another id, and shares nothing with the first. */
public record PartitionId(String topicId, int partition) implements Comparable<PartitionId> {
    @Override
    public int compareTo(PartitionId other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topicId + "/" + partition;
    }
}

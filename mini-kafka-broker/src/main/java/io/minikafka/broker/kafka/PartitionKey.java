package io.minikafka.broker.kafka;

import io.minikafka.broker.topic.Partition;
import java.util.UUID;

/**
 * Names a partition of a {@link FetchSession}. A request names the topic either by its id or by its name; the other one is
 * zero or empty. So a topic that was deleted and created again has another key, unless the client knows names only.
 */
public record PartitionKey(UUID topicId, String topic, int partition) {
    /** For share sessions, which know ids only. */
    public static PartitionKey of(UUID topicId, int partition) {
        return new PartitionKey(topicId, "", partition);
    }

    public static PartitionKey of(Partition partition) {
        return of(partition.topicUuid(), partition.id().partition());
    }
}

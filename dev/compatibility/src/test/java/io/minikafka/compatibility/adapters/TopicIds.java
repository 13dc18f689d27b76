package io.minikafka.compatibility.adapters;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Asks the broker for the ids of topics. The results of Kafka's share consumer have them, and ours do not. */
final class TopicIds {
    private final Map<String, Object> configs;
    private final Map<String, Uuid> known = new HashMap<>();

    TopicIds(Map<String, Object> configs) {
        this.configs = new HashMap<>(configs);
    }

    TopicIdPartition of(io.minikafka.common.TopicPartition partition) {
        return new TopicIdPartition(known.computeIfAbsent(partition.topic(), this::ask), ToKafka.partition(partition));
    }

    private Uuid ask(String topic) {
        try (Admin admin = Admin.create(configs)) {
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .get(topic)
                    .topicId();
        }
    }
}

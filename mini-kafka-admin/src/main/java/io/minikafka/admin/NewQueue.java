package io.minikafka.admin;

import io.minikafka.common.api.CreateQueue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** A queue to create: a share group and the topic of its jobs. Immutable. */
public final class NewQueue {
    final CreateQueue.Request request;

    /** With the broker's defaults for partitions and replicas, and the dead-letter topic {@code dlq.TOPIC}. */
    public NewQueue(String groupId, String topic) {
        this(new CreateQueue.Request(
                Objects.requireNonNull(groupId, "groupId"),
                Objects.requireNonNull(topic, "topic"),
                -1,
                -1,
                Map.of(),
                false));
    }

    private NewQueue(CreateQueue.Request request) {
        this.request = request;
    }

    /** The partitions of the job topic, if it is new. */
    public NewQueue withPartitions(int partitions) {
        return with(partitions, request.replicationFactor, request.configs);
    }

    /** The replicas of the topics that are new. */
    public NewQueue withReplicationFactor(int replicationFactor) {
        return with(request.partitions, replicationFactor, request.configs);
    }

    /** Adds configs of the group. With an empty {@code errors.deadletterqueue.topic.name}, the queue drops its dead records. */
    public NewQueue withConfigs(Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(request.configs);
        all.putAll(configs);
        return with(request.partitions, request.replicationFactor, all);
    }

    private NewQueue with(int partitions, int replicationFactor, Map<String, String> configs) {
        return new NewQueue(
                new CreateQueue.Request(request.groupId, request.topic, partitions, replicationFactor, configs, false));
    }

    @Override
    public String toString() {
        return "queue " + request.groupId + " of " + request.topic;
    }
}

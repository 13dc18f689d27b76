package io.minikafka.broker.topic.config;

import java.util.List;

/**
 * The settings that apply to one streams group now.
 *
 * @param isIntervalSet whether the group or the broker has set {@code heartbeatIntervalMs}
 * @param acceptedGrownTopics each is {@code TOPIC:PARTITIONS}
 */
public record StreamsSettings(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        boolean isIntervalSet,
        int standbyReplicas,
        int initialDelayMs,
        int maxSize,
        List<String> acceptedGrownTopics) {}

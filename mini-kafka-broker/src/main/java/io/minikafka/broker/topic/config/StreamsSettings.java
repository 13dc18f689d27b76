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
        List<String> acceptedGrownTopics,
        OffsetReports offsetReports) {

    /** When members report the offsets of their tasks. The broker has no use for those, and without an interval it gets them all the time. */
    public record OffsetReports(int intervalMs, long acceptableRecoveryLag) {
        public static final OffsetReports DEFAULT = new OffsetReports(60_000, 10_000);
    }
}

package io.minikafka.broker.group.model;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * The settings of groups.
 *
 * @param consumerSessionTimeoutMs of consumer group members that name none, as Kafka's clients do
 * @param heartbeatIntervalMs the longest that members are asked for
 * @param initialRebalanceDelayMs how long an empty classic group waits for further members after the first one
 */
public record GroupConfig(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int consumerSessionTimeoutMs,
        int heartbeatIntervalMs,
        int initialRebalanceDelayMs,
        Limits limits,
        Expiry expiry,
        MigrationPolicy migration,
        LiveSettings live) {
    /**
     * What groups may take.
     *
     * @param maxSize members of one group
     * @param offsetMetadataMaxBytes text committed with one offset
     * @param memoryBytes members and offsets of all groups together, as estimated by {@code GroupMemory}
     */
    public record Limits(int maxSize, int offsetMetadataMaxBytes, long memoryBytes) {}

    /**
     * When the commits of groups without members are removed.
     *
     * @param retention after the commit, and after the group became empty
     * @param checkInterval how often the groups are checked
     */
    public record Expiry(Duration retention, Duration checkInterval) {}

    /** The same, if the shortest session is not shorter than this. */
    public GroupConfig withShortestSession(int leastMs) {
        return new GroupConfig(
                Math.max(leastMs, minSessionTimeoutMs),
                maxSessionTimeoutMs,
                Math.max(leastMs, consumerSessionTimeoutMs),
                heartbeatIntervalMs,
                initialRebalanceDelayMs,
                limits,
                expiry,
                migration,
                live);
    }

    public GroupConfig with(LiveSettings newLive) {
        return new GroupConfig(
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                consumerSessionTimeoutMs,
                heartbeatIntervalMs,
                initialRebalanceDelayMs,
                limits,
                expiry,
                migration,
                newLive);
    }

    /** Of the members of one consumer group that name none. */
    public int consumerSessionTimeoutMs(String groupId) {
        OptionalInt own = live.consumerSessionTimeoutMs(groupId);
        return own.isPresent() ? Math.max(own.getAsInt(), minSessionTimeoutMs) : consumerSessionTimeoutMs;
    }

    /** Short enough that a member may lose two heartbeats of its session. */
    public int heartbeatIntervalMs(String groupId, int sessionTimeoutMs) {
        int mostMs = live.consumerHeartbeatIntervalMs(groupId).orElse(heartbeatIntervalMs);
        return Math.max(1, Math.min(mostMs, sessionTimeoutMs / 3));
    }
}

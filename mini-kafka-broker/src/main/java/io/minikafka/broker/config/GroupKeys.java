package io.minikafka.broker.config;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.group.model.MigrationPolicy;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The settings of groups and their offsets. */
final class GroupKeys {
    private static final Key<Long> OFFSETS_CHECK_MS = new Key<>(
            "offsets.retention.check.interval.ms",
            "600000",
            Parser.int64(1, Long.MAX_VALUE),
            "How often the broker looks for expired offsets, in ms");
    private static final Key<Integer> OFFSET_METADATA_MAX_BYTES = new Key<>(
            "offset.metadata.max.bytes",
            "4096",
            Parser.int32(0, Integer.MAX_VALUE),
            "Largest metadata that may be committed with an offset, in bytes");
    private static final Key<Integer> MIN_SESSION_MS = new Key<>(
            "group.min.session.timeout.ms",
            "1000",
            Parser.int32(Integer.MIN_VALUE, Integer.MAX_VALUE),
            "Minimum session timeout that a group member may request, in ms; values below 1 are treated as 1. In a"
                    + " cluster, the minimum is at least broker.session.timeout.ms, so that sessions do not expire during a"
                    + " failover");
    private static final Key<Integer> MAX_SESSION_MS = new Key<>(
            "group.max.session.timeout.ms",
            "1800000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Longest session timeout that a group member may request, in ms");
    private static final Key<Integer> CONSUMER_SESSION_MS = new Key<>(
            "group.consumer.session.timeout.ms",
            "45000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Session timeout for members that do not request one, such as Kafka's clients with group.protocol=consumer, in ms");
    private static final Key<Integer> HEARTBEAT_MS = new Key<>(
            "group.consumer.heartbeat.interval.ms",
            "5000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Heartbeat interval of group members, in ms; at most a third of their session timeout");
    private static final Key<Integer> GROUP_MAX_SIZE = new Key<>(
            "group.max.size", "1000", Parser.int32(1, Integer.MAX_VALUE), "Maximum number of members in a group");
    private static final Key<Integer> INITIAL_REBALANCE_DELAY_MS = new Key<>(
            "group.initial.rebalance.delay.ms",
            "100",
            Parser.int32(0, Integer.MAX_VALUE),
            "How long an empty group of the classic protocol waits for further members after the first one, in ms");
    private static final Key<Long> GROUP_MEMORY_BYTES = new Key<>(
            "group.memory.max.bytes",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "Memory for the members and offsets of all groups, in bytes; 0 means a quarter of the heap. A single group"
                    + " may use a quarter of this memory");

    private static final Key<List<String>> PROTOCOLS = new Key<>(
            "group.coordinator.rebalance.protocols",
            "classic,consumer,streams",
            Parser.listOf(Parser.oneOf("classic", "consumer", "share", "streams")),
            "Group protocols that Kafka's clients may use: classic is required, and consumer and streams allow clients with"
                    + " that group.protocol. The value share has no effect");

    private static final Key<MigrationPolicy> MIGRATION_POLICY = new Key<>(
            "group.consumer.migration.policy",
            "bidirectional",
            new Parser<>(
                    "one of bidirectional, upgrade, downgrade, disabled",
                    text -> MigrationPolicy.valueOf(text.toUpperCase(Locale.ROOT))),
            "Whether a non-empty classic group may be converted to a consumer group (upgrade) or back (downgrade); an"
                    + " empty group can always be converted. The value disabled also prevents classic members from joining a"
                    + " consumer group");

    private static final Key<Integer> SHARE_MAX_SIZE = new Key<>(
            "group.share.max.size", "1000", Parser.int32(1, 1000), "Maximum number of members in a share group");
    private static final Key<Integer> STREAMS_MAX_SIZE = new Key<>(
            "group.streams.max.size",
            "1000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum number of members in a streams group");
    private static final Key<Integer> SHARE_SESSIONS = new Key<>(
            "group.share.max.share.sessions",
            "2000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum number of share sessions that Kafka's clients may open on this broker. A single client address"
                    + " may use half of them");
    private static final Key<Long> QUEUE_MEMORY_BYTES = new Key<>(
            "queue.memory.max.bytes",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "Memory for tracking the unfinished records of all queues, in bytes; 0 means an eighth of the heap. A"
                    + " single group may use a quarter of this memory");

    static final List<Key<?>> KEYS = List.of(
            DeletionKeys.OFFSETS_RETENTION_MINUTES,
            OFFSETS_CHECK_MS,
            OFFSET_METADATA_MAX_BYTES,
            MIN_SESSION_MS,
            MAX_SESSION_MS,
            CONSUMER_SESSION_MS,
            HEARTBEAT_MS,
            GROUP_MAX_SIZE,
            INITIAL_REBALANCE_DELAY_MS,
            GROUP_MEMORY_BYTES,
            PROTOCOLS,
            MIGRATION_POLICY,
            STREAMS_MAX_SIZE,
            SHARE_MAX_SIZE,
            SHARE_SESSIONS,
            QUEUE_MEMORY_BYTES);

    private GroupKeys() {}

    static GroupConfig of(Settings s) {
        if (s.get(MIN_SESSION_MS) > s.get(MAX_SESSION_MS)) {
            throw new ConfigException(MIN_SESSION_MS.name() + " is " + s.get(MIN_SESSION_MS) + "; allowed: at most "
                    + MAX_SESSION_MS.name() + ", which is " + s.get(MAX_SESSION_MS));
        }
        return new GroupConfig(
                Math.max(1, s.get(MIN_SESSION_MS)),
                s.get(MAX_SESSION_MS),
                s.get(CONSUMER_SESSION_MS),
                s.get(HEARTBEAT_MS),
                s.get(INITIAL_REBALANCE_DELAY_MS),
                new GroupConfig.Limits(s.get(GROUP_MAX_SIZE), s.get(OFFSET_METADATA_MAX_BYTES), groupMemoryBytes(s)),
                new GroupConfig.Expiry(
                        Duration.ofMinutes(s.get(DeletionKeys.OFFSETS_RETENTION_MINUTES)),
                        Intervals.of(s.get(OFFSETS_CHECK_MS))),
                s.get(MIGRATION_POLICY),
                LiveSettings.DEFAULTS);
    }

    /** Whether Kafka's clients may use {@code group.protocol=consumer}. As in Kafka, the classic protocol cannot be disabled. */
    static boolean offersConsumerProtocol(Settings s) {
        List<String> protocols = s.get(PROTOCOLS);
        if (!protocols.contains("classic")) {
            throw new ConfigException(PROTOCOLS.name() + " is " + String.join(",", protocols)
                    + "; allowed: a list that contains classic");
        }
        return protocols.contains("consumer");
    }

    static boolean offersStreamsProtocol(Settings s) {
        return s.get(PROTOCOLS).contains("streams");
    }

    static int maxStreamsMembers(Settings s) {
        return s.get(STREAMS_MAX_SIZE);
    }

    static QueueLimits queues(Settings s) {
        return new QueueLimits(s.get(SHARE_MAX_SIZE), s.get(SHARE_SESSIONS), s.get(QUEUE_MEMORY_BYTES));
    }

    private static long groupMemoryBytes(Settings s) {
        return s.get(GROUP_MEMORY_BYTES) > 0 ? s.get(GROUP_MEMORY_BYTES) : HeapBudgets.GROUPS.bytes();
    }

    /**
     * The state of queues is stored with the offsets of groups, so these need as many replicas as were asked for that state.
     *
     * @param ofKafka the settings of Kafka that are accepted without effect
     */
    static int offsetsReplicas(int given, Map<String, String> ofKafka) {
        String ofQueues = ofKafka.getOrDefault("share.coordinator.state.topic.replication.factor", "0");
        return given > 0 ? Math.max(given, Integer.parseInt(ofQueues.strip())) : given;
    }
}

package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The broker settings that decide what is deleted without a request. All can be changed while the brokers run. */
public final class DeletionKeys {
    public static final Key<Integer> OFFSETS_RETENTION_MINUTES = new Key<>(
            BrokerConfigs.OFFSETS_RETENTION,
            Integer.toString(Integer.MAX_VALUE),
            Parser.int32(1, Integer.MAX_VALUE),
            "How long committed offsets are kept, in minutes. The period starts at the commit, or later when the group"
                    + " becomes empty. Subscribed topics keep theirs. With the default, offsets stay while their topic exists and memory is not short");

    public static final Duration LONGEST_HISTORY = Duration.ofDays(36_500);

    public static final Key<Long> HISTORY_MS = new Key<>(
            BrokerConfigs.BUCKET_HISTORY,
            "86400000",
            Parser.int64(1000, LONGEST_HISTORY.toMillis()),
            "How far back restore --at reaches, in ms. Deleted segments stay in the bucket for up to twice this time");

    /** A broker cannot be started with it. */
    public static final Key<Boolean> PAUSED = new Key<>(
            BrokerConfigs.DELETION_PAUSED,
            "false",
            Parser.bool(),
            "Whether retention, compaction, the expiry of committed offsets and the deletion of old restore points"
                    + " wait. A restore may set it, and it can only be set for all brokers while they run");

    /** Those that a restore point keeps. */
    public static final List<Key<?>> SAVED = List.of(
            TopicSettings.CLEANUP_POLICY.brokerKey(),
            TopicSettings.RETENTION_MS.brokerKey(),
            TopicSettings.RETENTION_BYTES.brokerKey(),
            TopicSettings.LOCAL_RETENTION_MS.brokerKey(),
            TopicSettings.LOCAL_RETENTION_BYTES.brokerKey(),
            TopicSettings.DELETE_RETENTION_MS.brokerKey(),
            TopicSettings.MIN_COMPACTION_LAG_MS.brokerKey(),
            TopicSettings.MAX_COMPACTION_LAG_MS.brokerKey(),
            OFFSETS_RETENTION_MINUTES,
            HISTORY_MS);

    private DeletionKeys() {}

    /** Returns a value for one of the {@link #SAVED} settings that keeps whatever one of the two keeps. */
    public static String keepingMore(String name, String one, String other) {
        if (name.equals(TopicSettings.CLEANUP_POLICY.brokerKey().name())) {
            return Stream.of(one.split(",", -1))
                    .filter(policy -> other.contains(policy.trim()))
                    .collect(Collectors.joining(","));
        }
        long first = Long.parseLong(one);
        long second = Long.parseLong(other);
        boolean hasNoLimit = first < 0 || second < 0; // for a local retention, -2 fits each total retention
        return Long.toString(hasNoLimit ? Math.min(first, second) : Math.max(first, second));
    }
}

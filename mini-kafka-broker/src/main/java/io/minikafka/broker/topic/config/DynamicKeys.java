package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The broker settings that can be changed while the broker runs. */
public final class DynamicKeys {
    public static final Key<Long> LEADER_RATE = rate(
            "leader.replication.throttled.rate",
            "Maximum bytes per second that this broker sends to out-of-sync followers, for the replicas listed in"
                    + " leader.replication.throttled.replicas");
    public static final Key<Long> FOLLOWER_RATE = rate(
            "follower.replication.throttled.rate",
            "Maximum bytes per second that this broker fetches for its out-of-sync replicas listed in"
                    + " follower.replication.throttled.replicas");

    /** As in Kafka, a broker cannot be started with these. */
    static final List<Key<?>> THROTTLES = List.of(
            LEADER_RATE,
            FOLLOWER_RATE,
            rate("replica.alter.log.dirs.io.max.bytes.per.second", "Without effect: a broker has one data directory"));

    /** The defaults of three configs of groups. Like those, they are stored and described, and have no effect. */
    static final List<Key<?>> ASSIGNMENT_INTERVALS = GroupConfigKeys.ASSIGNMENT_INTERVALS.stream()
            .<Key<?>>map(key -> new Key<>(
                    GroupDefaults.PREFIX + key.name(), key.defaultText(), GroupConfigKeys.NOT_NEGATIVE, key.meaning()))
            .toList();

    /** Those that are not among the settings in {@code docs/reference/settings.md}. */
    static final List<Key<?>> EXTRA = Stream.of(THROTTLES, ASSIGNMENT_INTERVALS, List.<Key<?>>of(DeletionKeys.PAUSED))
            .flatMap(List::stream)
            .toList();

    public static final List<Key<?>> ALL = Stream.of(TopicConfig.BROKER_KEYS, DeletionKeys.SAVED, EXTRA)
            .flatMap(List::stream)
            .distinct()
            .toList();

    private DynamicKeys() {}

    /** The one of {@link #ASSIGNMENT_INTERVALS} that is the default of a config of groups. */
    static Optional<Key<?>> defaultOf(Key<?> groupConfig) {
        return ASSIGNMENT_INTERVALS.stream()
                .filter(key -> key.name().equals(GroupDefaults.PREFIX + groupConfig.name()))
                .findFirst();
    }

    private static Key<Long> rate(String name, String meaning) {
        return new Key<>(name, Long.toString(Long.MAX_VALUE), Parser.int64(0, Long.MAX_VALUE), meaning);
    }
}

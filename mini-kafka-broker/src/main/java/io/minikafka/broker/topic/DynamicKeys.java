package io.minikafka.broker.topic;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.List;
import java.util.stream.Stream;

/** The broker settings that can be changed while the broker runs. */
public final class DynamicKeys {
    public static final Key<Long> LEADER_RATE = rate(
            "leader.replication.throttled.rate",
            "In a cluster: most bytes that this broker sends in a second to followers that are not in sync, for the replicas in"
                    + " leader.replication.throttled.replicas");
    public static final Key<Long> FOLLOWER_RATE = rate(
            "follower.replication.throttled.rate",
            "In a cluster: most bytes that this broker copies in a second for its replicas in"
                    + " follower.replication.throttled.replicas that are not in sync");

    /** As in Kafka, a broker cannot be started with these. */
    static final List<Key<?>> THROTTLES = List.of(
            LEADER_RATE,
            FOLLOWER_RATE,
            rate("replica.alter.log.dirs.io.max.bytes.per.second", "Without effect: a broker has one data folder"));

    static final List<Key<?>> ALL =
            Stream.concat(TopicConfig.BROKER_KEYS.stream(), THROTTLES.stream()).toList();

    private DynamicKeys() {}

    private static Key<Long> rate(String name, String meaning) {
        return new Key<>(name, Long.toString(Long.MAX_VALUE), Parser.int64(0, Long.MAX_VALUE), meaning);
    }
}

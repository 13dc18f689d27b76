package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicas of a topic to which a replication throttle applies.
 *
 * @param replicas each is PARTITION:BROKER without leading zeros, or * for all
 */
public record ThrottledReplicas(Set<String> replicas) {
    private static final String ALL = "*";

    private static final Parser<List<String>> PARSER =
            Parser.anyNumberOf(new Parser<>("PARTITION:BROKER, or * for all", ThrottledReplicas::replica));

    public static final Key<List<String>> LEADERS = new Key<>(
            "leader.replication.throttled.replicas",
            "",
            PARSER,
            "Replicas that, while they are leaders, are limited to leader.replication.throttled.rate when sending to"
                    + " out-of-sync followers");
    public static final Key<List<String>> FOLLOWERS = new Key<>(
            "follower.replication.throttled.replicas",
            "",
            PARSER,
            "Replicas that are limited to follower.replication.throttled.rate while they are out of sync");

    /** Reads a value that one of the keys has accepted. */
    public static ThrottledReplicas of(String text) {
        return new ThrottledReplicas(Arrays.stream(text.split(",", -1))
                .map(String::trim)
                .filter(replica -> !replica.isEmpty())
                .map(ThrottledReplicas::replica)
                .collect(Collectors.toUnmodifiableSet()));
    }

    private static String replica(String text) {
        if (text.equals(ALL)) {
            return text;
        }
        if (!text.matches("[0-9]+:[0-9]+")) {
            throw new IllegalArgumentException(text);
        }
        int colon = text.indexOf(':');
        return Integer.parseInt(text.substring(0, colon)) + ":" + Integer.parseInt(text.substring(colon + 1));
    }

    public boolean includes(int partition, int broker) {
        return replicas.contains(ALL) || replicas.contains(partition + ":" + broker);
    }
}

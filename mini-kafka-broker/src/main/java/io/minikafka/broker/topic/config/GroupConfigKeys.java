package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.common.TopicName;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.error.BrokerException;
import java.util.List;

/** The table of the configs of a group. If the broker has the setting {@code group.NAME}, that is the default of {@code NAME}. */
public final class GroupConfigKeys {
    public static final int MAX_BACKOFF_STEPS = 20;
    static final Parser<Integer> NOT_NEGATIVE = GroupDefaults.NOT_NEGATIVE;

    private static final String AT_ONCE = "Without effect: the coordinator decides when to assign partitions";
    private static final String NO_WARM_UP = "Without effect: there are no warm-up tasks";

    static final Key<String> OFFSET_RESET = inherited("share.auto.offset.reset", GroupDefaults.OFFSET_RESET);
    static final Key<String> ISOLATION = inherited("share.isolation.level", GroupDefaults.ISOLATION);
    static final Key<Boolean> RENEW =
            new Key<>("share.renew.acknowledge.enable", "true", Parser.bool(), "Whether workers may renew their locks");
    static final Key<Integer> LOCK_MS = inherited("share.record.lock.duration.ms", GroupDefaults.LOCK_MS);
    static final Key<Integer> DELIVERY_LIMIT = inherited("share.delivery.count.limit", GroupDefaults.DELIVERIES);
    static final Key<Integer> MAX_LOCKS = inherited("share.partition.max.record.locks", GroupDefaults.LOCKS);
    static final Key<Integer> MAX_WAITING = inherited("share.partition.max.waiting.records", GroupDefaults.WAITING);
    public static final Key<List<Long>> BACKOFF_MS = new Key<>(
            "share.redelivery.backoff.ms",
            "",
            Parser.anyNumberOf(Parser.int64(0, Long.MAX_VALUE)),
            "Delay before redelivery after the first failure, the second failure and so on, in ms. The list may have"
                    + " up to " + MAX_BACKOFF_STEPS
                    + " entries, the last entry applies to all later failures, and delays are capped at 366 days");
    static final Key<Boolean> DELAY = new Key<>(
            GroupConfigs.DELAY,
            "false",
            Parser.bool(),
            "Whether the headers x-delay and x-deliver-at can postpone the first delivery of a record. A group that sets it, as each created queue does, also keeps its unfinished records from an inherited retention");
    static final Key<String> ORDERING = new Key<>(
            "share.ordering",
            "none",
            Parser.oneOf("none", "key"),
            "With the value key, a record is not delivered until all earlier records with the same key in its partition are finished");
    public static final Key<String> DEAD_LETTER_TOPIC = new Key<>(
            GroupConfigs.DEAD_LETTER_TOPIC,
            "",
            new Parser<>("the name of a topic, or empty", GroupConfigKeys::topicOrNothing),
            "Dead-letter topic for records that are rejected or reach the delivery limit. If unset, the broker creates dlq.TOPIC when it is first needed; if set but empty, the records are dropped."
                    + " The topic needs errors.deadletterqueue.group.enable=true, and the user who sets this config needs WRITE"
                    + " on it");
    public static final Key<Boolean> COPY_RECORD = new Key<>(
            GroupConfigs.COPY_RECORD,
            "true",
            Parser.bool(),
            "Whether a dead letter contains the key, value and headers of the original record. With false, it contains"
                    + " only the location of the original");
    public static final Key<Integer> SHARE_SESSION_MS = inherited("share.session.timeout.ms", GroupDefaults.POSITIVE);
    public static final Key<Integer> SHARE_HEARTBEAT_MS =
            inherited("share.heartbeat.interval.ms", GroupDefaults.POSITIVE);
    public static final Key<Integer> CONSUMER_SESSION_MS =
            inherited("consumer.session.timeout.ms", GroupDefaults.POSITIVE);
    public static final Key<Integer> CONSUMER_HEARTBEAT_MS =
            inherited("consumer.heartbeat.interval.ms", GroupDefaults.POSITIVE);
    public static final Key<Integer> STREAMS_SESSION_MS =
            inherited("streams.session.timeout.ms", GroupDefaults.POSITIVE);
    public static final Key<Integer> STREAMS_HEARTBEAT_MS =
            inherited("streams.heartbeat.interval.ms", GroupDefaults.POSITIVE);
    static final Key<List<String>> ACCEPTED_GROWN_TOPICS = new Key<>(
            GroupConfigs.ACCEPTED_GROWN_TOPICS,
            "",
            Parser.anyNumberOf(new Parser<>(
                    "a topic with its number of partitions, such as orders:6", GroupConfigKeys::grownTopic)),
            "Topics from which a streams group may build state although partitions were added to them. See kafka-streams.md for when that is safe");

    private static final Key<Integer> SHARE_ASSIGNMENT_MS =
            new Key<>("share.assignment.interval.ms", "1000", NOT_NEGATIVE, AT_ONCE);
    private static final Key<Integer> CONSUMER_ASSIGNMENT_MS =
            new Key<>("consumer.assignment.interval.ms", "1000", NOT_NEGATIVE, AT_ONCE);
    private static final Key<Integer> STREAMS_ASSIGNMENT_MS =
            new Key<>("streams.assignment.interval.ms", "1000", NOT_NEGATIVE, AT_ONCE);
    static final List<Key<Integer>> ASSIGNMENT_INTERVALS =
            List.of(SHARE_ASSIGNMENT_MS, CONSUMER_ASSIGNMENT_MS, STREAMS_ASSIGNMENT_MS);

    /** In the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> ALL = List.of(
            OFFSET_RESET,
            ISOLATION,
            RENEW,
            LOCK_MS,
            DELIVERY_LIMIT,
            MAX_LOCKS,
            MAX_WAITING,
            BACKOFF_MS,
            DELAY,
            ORDERING,
            DEAD_LETTER_TOPIC,
            COPY_RECORD,
            SHARE_SESSION_MS,
            SHARE_HEARTBEAT_MS,
            CONSUMER_SESSION_MS,
            CONSUMER_HEARTBEAT_MS,
            SHARE_ASSIGNMENT_MS,
            new Key<>("share.assignor.offload.enable", "true", Parser.bool(), AT_ONCE),
            CONSUMER_ASSIGNMENT_MS,
            new Key<>("consumer.assignor.offload.enable", "true", Parser.bool(), AT_ONCE),
            STREAMS_SESSION_MS,
            STREAMS_HEARTBEAT_MS,
            inherited("streams.num.standby.replicas", NOT_NEGATIVE),
            inherited("streams.initial.rebalance.delay.ms", NOT_NEGATIVE),
            ACCEPTED_GROWN_TOPICS,
            STREAMS_ASSIGNMENT_MS,
            new Key<>("streams.assignor.offload.enable", "true", Parser.bool(), AT_ONCE),
            new Key<>("streams.assignor.name", "sticky", Parser.oneOf("sticky"), "The only assignor"),
            new Key<>(
                    "streams.rack.aware.assignment.tags",
                    "",
                    Parser.anyNumberOf(Parser.word()),
                    "Without effect: the assignor ignores client tags"),
            new Key<>("streams.num.warmup.replicas", "2", NOT_NEGATIVE, NO_WARM_UP),
            new Key<>("streams.acceptable.recovery.lag", "10000", Parser.int64(0, Long.MAX_VALUE), NO_WARM_UP),
            new Key<>(
                    "streams.task.offset.interval.ms",
                    "60000",
                    GroupDefaults.POSITIVE,
                    "Interval at which members report the offsets of their tasks, which the broker ignores"));

    private GroupConfigKeys() {}

    public static int maxValueBytes(String name) {
        return switch (name) {
            case GroupConfigs.ACCEPTED_GROWN_TOPICS -> 16 * 1024;
            case GroupConfigs.DEAD_LETTER_USER -> 64 * 1024; // with all groups of a token
            default -> 1024;
        };
    }

    private static <T> Key<T> inherited(String name, Parser<T> parser) {
        return new Key<>(
                name, "", parser, "Overrides the broker setting " + GroupDefaults.PREFIX + name + " for this group");
    }

    private static String grownTopic(String text) {
        int colon = text.indexOf(':');
        int partitions = Integer.parseInt(text.substring(colon + 1));
        if (colon < 1 || partitions < 1) {
            throw new IllegalArgumentException();
        }
        return topicOrNothing(text.substring(0, colon)) + ":" + partitions;
    }

    private static String topicOrNothing(String text) {
        try {
            return text.isEmpty() ? text : TopicName.check(text);
        } catch (BrokerException e) {
            throw new IllegalArgumentException(e);
        }
    }
}

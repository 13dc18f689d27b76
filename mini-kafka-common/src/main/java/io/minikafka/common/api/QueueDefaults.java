package io.minikafka.common.api;

import io.minikafka.common.TopicName;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The names that a queue may have, and the configs with which a new queue and its new topics start. */
public final class QueueDefaults {
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    public static final String TAKES_DEAD_LETTERS = "errors.deadletterqueue.group.enable";
    public static final String CONSUMED_BY = "retention.consumed.by";

    /** Those of the group, without its dead-letter topic. */
    public static final Map<String, String> GROUP = Map.of(
            "share.auto.offset.reset", "earliest",
            "share.isolation.level", "read_committed", // or workers get the copies of an interrupted redrive
            "share.delay.enable", "true");

    /** The configs of a topic that deletes no record by itself, whatever the defaults of the broker are. */
    private static final Map<String, String> KEEPS_RECORDS =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    private static final String SEGMENT_BYTES = Integer.toString(16 << 20); // disk space returns by segments

    private QueueDefaults() {}

    /** Fails for a name that cannot be an element of {@code retention.consumed.by}. */
    public static void checkName(String groupId) {
        if (!groupId.matches("[^,\\s]+")) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "the group is '" + groupId + "'; allowed: a name without commas and spaces");
        }
    }

    /** Fails if the name is not allowed, or if the dead letters would come again as records. */
    public static void checkDeadLetterTopic(String name, Set<String> sources) {
        if (sources.contains(TopicName.check(name))) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, "the queue reads " + name + ", so its dead letters need another topic");
        }
    }

    public static String deadLetterTopic(String source) {
        return "dlq." + source;
    }

    /** For a topic that keeps each record until these groups have finished it. */
    public static Map<String, String> ofTopic(Collection<String> groupIds) {
        Map<String, String> configs = new HashMap<>(KEEPS_RECORDS);
        configs.put(CONSUMED_BY, String.join(",", groupIds));
        configs.put("segment.bytes", SEGMENT_BYTES);
        return configs;
    }

    /** Takes the retention from the own configs of the source, which only an automatic topic without records should get. */
    public static Map<String, String> ofDeadLetterTopic(Map<String, String> ofSource) {
        Map<String, String> configs = new HashMap<>(KEEPS_RECORDS);
        if (ofSource.getOrDefault("cleanup.policy", "delete").contains("delete")) { // else its retention does not apply
            configs.replaceAll(
                    (name, value) -> name.startsWith("retention.") ? ofSource.getOrDefault(name, value) : value);
        }
        configs.put(TAKES_DEAD_LETTERS, "true");
        return configs;
    }

    /** Whether a topic with these own configs may have been created by its first use. A cluster adds one config to each topic. */
    public static boolean areUnchosen(Map<String, String> own) {
        return Set.of("min.insync.replicas").containsAll(own.keySet());
    }

    /** What an existing topic with these own configs has to set to take dead letters. */
    public static Map<String, String> toAdopt(Map<String, String> own, Supplier<Map<String, String>> ofSource) {
        return areUnchosen(own) ? ofDeadLetterTopic(ofSource.get()) : Map.of(TAKES_DEAD_LETTERS, "true");
    }
}

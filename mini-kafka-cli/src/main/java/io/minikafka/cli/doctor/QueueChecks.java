package io.minikafka.cli.doctor;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.queues.JobExpiry;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Looks for queues that are held up, or that lose records. Finds nothing where there are no share groups.
 *
 * @param keys returns the key of the record at an offset; empty if it has none, or cannot be read
 * @param configs of a topic, as they apply to a queue; empty if this user may not see them
 */
record QueueChecks(
        BiFunction<TopicPartition, Long, Optional<byte[]>> keys,
        BiFunction<String, String, Map<String, String>> configs) {
    private static final String CHECK = "queues";
    private static final String ISOLATION = "share.isolation.level";
    private static final String LOCKS = "share.partition.max.record.locks";
    private static final String WAITING = "share.partition.max.waiting.records";

    private static final int MOST_PARTITIONS = 5; // of one group and one limit
    private static final int MAX_KEY_BYTES = 100;

    /** Describes the share groups. */
    static List<DescribeQueues.Group> queues(Session session) {
        List<String> ids = CheckedGroups.of(session, "share").ids();
        return ids.isEmpty() ? List.of() : session.call(new DescribeQueues.Request(ids)).groups;
    }

    static List<Finding> findings(Session session, List<DescribeQueues.Group> queues) {
        if (queues.isEmpty()) {
            return List.of();
        }
        Map<String, List<ConfigEntry>> known = new HashMap<>();
        Set<String> created = queues.stream()
                .map(queue -> queue.groupId)
                .filter(id -> isCreated(session, id))
                .collect(Collectors.toSet());
        QueueChecks checks = new QueueChecks(
                (partition, offset) -> key(session, partition, offset),
                (queue, topic) -> applying(
                        known.computeIfAbsent(topic, name -> configs(session, name)), created.contains(queue)));
        List<Finding> findings = new ArrayList<>(checks.of(queues));
        queues.stream()
                .filter(queue -> created.contains(queue.groupId))
                .forEach(queue -> findings.addAll(checks.ofExpiry(queue)));
        if (queues.size() == CheckedGroups.MOST) {
            CheckedGroups.of(session, "share").omission(CHECK).ifPresent(findings::add);
        }
        return Collections.unmodifiableList(findings);
    }

    /** Whether it was created as a queue. For a plain share group, a retention is normal. */
    private static boolean isCreated(Session session, String id) {
        return session.getIfAllowed(session.admin().describeGroupConfigs(id)).orElse(List.of()).stream()
                .anyMatch(config ->
                        config.name().equals("share.delay.enable") && config.source() == ConfigEntry.Source.GROUP);
    }

    /** An inherited retention does not apply to the jobs of a created queue. */
    private static Map<String, String> applying(List<ConfigEntry> configs, boolean isCreated) {
        return configs.stream()
                .filter(config -> !isCreated
                        || !config.name().startsWith("retention.")
                        || config.source() == ConfigEntry.Source.TOPIC)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /** A risk, even while nothing is held up. */
    private List<Finding> ofExpiry(DescribeQueues.Group queue) {
        return queue.partitions.stream()
                .map(one -> one.partition.topic())
                .distinct()
                .flatMap(topic -> JobExpiry.of(configs.apply(queue.groupId, topic))
                        .map(expiry -> Finding.warn(
                                CHECK,
                                queue.groupId + " reads " + topic + ", whose " + expiry.cause()
                                        + " can delete unfinished records",
                                expiry.remedyFor(queue.groupId)))
                        .stream())
                .toList();
    }

    List<Finding> of(List<DescribeQueues.Group> queues) {
        List<Finding> findings = new ArrayList<>();
        for (DescribeQueues.Group queue : queues) {
            queue.error.ifPresent(error -> findings.add(
                    Finding.warn(CHECK, queue.groupId + " cannot be described: " + error.message, "run doctor again")));
            UnknownLag.finding(
                            CHECK,
                            queue.groupId,
                            queue.partitions.stream()
                                    .filter(one -> one.progress.lagUnknown)
                                    .map(one -> one.partition)
                                    .toList())
                    .ifPresent(findings::add);
            findings.addAll(ofDeadLetters(queue));
            findings.addAll(ofRefusedLoads(queue));
            findings.addAll(ofLimits(queue));
            findings.addAll(ofRetention(queue));
            findings.addAll(ofCounts(queue));
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(CHECK, Amount.count(queues.size(), "queue") + ", none is held up"))
                : findings;
    }

    private static List<Finding> ofDeadLetters(DescribeQueues.Group queue) {
        return queue.partitions.stream()
                .flatMap(partition -> partition.deadLetterError.stream())
                .distinct()
                .map(error -> Finding.fail(
                        CHECK,
                        queue.groupId + " cannot copy " + Amount.count(total(queue, QueueCount.DEAD), "dead record")
                                + " to its dead-letter topic: " + error,
                        "remove that cause, or name another topic in errors.deadletterqueue.topic.name of the group; the"
                                + " broker keeps the records and goes on trying"))
                .toList();
    }

    private static List<Finding> ofRefusedLoads(DescribeQueues.Group queue) {
        List<String> refused = queue.partitions.stream()
                .filter(partition -> partition.limits.stream().anyMatch(QueueQuery::isRefusedLoad))
                .map(partition -> partition.partition.toString())
                .toList();
        return refused.isEmpty()
                ? List.of()
                : List.of(Finding.fail(
                        CHECK,
                        queue.groupId + " gets no records of " + Phrases.firstOf(refused, MOST_PARTITIONS) + ": "
                                + QueueQuery.NO_MEMORY,
                        "let the workers finish the records that wait in other partitions, move long delays to another"
                                + " queue, or raise queue.memory.max.bytes or the heap of the broker"));
    }

    private List<Finding> ofLimits(DescribeQueues.Group queue) {
        return queue.partitions.stream()
                .flatMap(partition -> limits(partition).stream().map(QueueLimit::setting))
                .distinct()
                .map(setting -> Finding.warn(
                        CHECK,
                        queue.groupId
                                + (setting.equals(ISOLATION)
                                        ? " waits for an open transaction"
                                        : " has reached " + setting)
                                + " in " + places(queue, setting),
                        todo(setting)))
                .toList();
    }

    private static List<QueueLimit> limits(DescribeQueues.Partition partition) {
        return partition.limits.stream()
                .filter(limit -> !QueueQuery.isRefusedLoad(limit))
                .toList();
    }

    private String places(DescribeQueues.Group queue, String setting) {
        List<String> places = new ArrayList<>();
        int more = 0;
        for (DescribeQueues.Partition partition : queue.partitions) {
            for (QueueLimit limit : limits(partition)) {
                if (limit.setting().equals(setting) && places.size() < MOST_PARTITIONS) {
                    places.add(partition.partition + cause(partition.partition, limit));
                } else if (limit.setting().equals(setting)) {
                    more++;
                }
            }
        }
        return String.join(", ", places) + (more == 0 ? "" : " and " + more + " more");
    }

    private String cause(TopicPartition partition, QueueLimit limit) {
        if (limit.offset().isEmpty()) {
            return "";
        }
        long offset = limit.offset().getAsLong();
        String key = keys.apply(partition, offset)
                .map(bytes -> " with the key \""
                        + SafeText.of(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_KEY_BYTES)))
                        + (bytes.length > MAX_KEY_BYTES ? "...\"" : "\""))
                .orElse("");
        return " (because of offset " + offset + key + ")";
    }

    private static String todo(String setting) {
        return switch (setting) {
            case LOCKS ->
                "workers get no records until they acknowledge some: let them take fewer at once, or raise this config"
                        + " of the group";
            case ISOLATION -> "the queue goes on when that transaction ends; mini-kafka transactions list shows it";
            case WAITING ->
                "no new record is read, not even one that is due: get that record finished, move long delays to a topic"
                        + " of their own, or raise this config of the group";
            default -> "no new record is read: let the workers finish what waits, or raise this limit of the broker";
        };
    }

    /** Warns when three quarters of the retention time have passed. */
    private List<Finding> ofRetention(DescribeQueues.Group queue) {
        Map<String, Long> oldestMs = queue.partitions.stream()
                .filter(partition -> partition.progress.oldestMs.isPresent())
                .collect(Collectors.toMap(
                        partition -> partition.partition.topic(),
                        partition -> partition.progress.oldestMs.getAsLong(),
                        Math::max));
        List<Finding> findings = new ArrayList<>();
        oldestMs.keySet().stream().sorted().forEach(topic -> {
            long limitMs = retentionMs(configs.apply(queue.groupId, topic));
            if (limitMs >= 0 && oldestMs.get(topic) >= limitMs - limitMs / 4) {
                findings.add(Finding.warn(
                        CHECK,
                        "the oldest unfinished record of " + queue.groupId + " in " + topic + " is "
                                + Amount.time(oldestMs.get(topic)) + " old, and retention.ms deletes records after "
                                + Amount.time(limitMs),
                        "a deleted record gets no dead letter: add workers, or set retention.ms=-1 and"
                                + " retention.consumed.by for the topic"));
            }
        });
        return findings;
    }

    private static List<Finding> ofCounts(DescribeQueues.Group queue) {
        List<Finding> findings = new ArrayList<>();
        long expired = total(queue, QueueCount.EXPIRED);
        if (expired > 0) {
            findings.add(Finding.warn(
                    CHECK,
                    queue.groupId + " has lost " + Amount.count(expired, "unfinished record")
                            + " to retention or topics trim",
                    "with retention.ms=-1, retention.bytes=-1 and retention.consumed.by, a topic deletes only what is"
                            + " finished"));
        }
        long dropped = total(queue, QueueCount.DROPPED);
        if (dropped > 0) {
            findings.add(Finding.warn(
                    CHECK,
                    queue.groupId + " has dropped " + Amount.count(dropped, "dead record"),
                    "to keep them, name a topic in errors.deadletterqueue.topic.name of the group"));
        }
        long unreadable = total(queue, QueueCount.UNREADABLE_DELAYS);
        if (unreadable > 0) {
            findings.add(Finding.warn(
                    CHECK,
                    queue.groupId + " could not read the delay of " + Amount.count(unreadable, "record")
                            + ", and treated each as dead",
                    "correct the producer; mini-kafka queues dead-letters " + queue.groupId
                            + " shows the values and what is allowed"));
        }
        return findings;
    }

    private static long total(DescribeQueues.Group queue, QueueCount count) {
        return queue.partitions.stream()
                .mapToLong(partition -> partition.count(count))
                .sum();
    }

    private static Optional<byte[]> key(Session session, TopicPartition partition, long offset) {
        Fetch.Partition at = new Fetch.Partition(partition, Optional.empty(), offset, 1);
        return session
                .call(new Fetch.Request(0, 0, 1, IsolationLevel.READ_UNCOMMITTED, true, List.of(at)))
                .partitions
                .stream()
                .flatMap(read -> read.records.orElse(List.of()).stream())
                .filter(record -> record.offset == offset)
                .findFirst()
                .map(record -> record.key);
    }

    /** Negative if records never expire. */
    private static long retentionMs(Map<String, String> configs) {
        return configs.getOrDefault("cleanup.policy", "").contains("delete")
                ? Long.parseLong(configs.getOrDefault("retention.ms", "-1"))
                : -1;
    }

    private static List<ConfigEntry> configs(Session session, String topic) {
        return session.getIfAllowed(
                        session.admin().describeConfigs(List.of(topic)).value(topic))
                .orElse(List.of());
    }
}

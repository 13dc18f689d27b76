package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.GroupListing;
import io.minikafka.admin.GroupType;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Finds and describes share groups. */
public final class QueueQuery {
    public static final String DEAD_LETTER_TOPIC = QueueDefaults.DEAD_LETTER_TOPIC;
    public static final String CONSUMED_BY = QueueDefaults.CONSUMED_BY;

    /** Why a partition delivers nothing, if {@link #isRefusedLoad}. */
    public static final String NO_MEMORY = "its leader has no memory left for this queue (queue.memory.max.bytes)";

    private QueueQuery() {}

    /** Whether the leader has not even loaded the partition, so that no record of it causes the limit. */
    public static boolean isRefusedLoad(QueueLimit limit) {
        return limit.setting().equals("queue.memory.max.bytes")
                && limit.offset().isEmpty();
    }

    /** Says so if the limit is an open transaction. */
    public static Optional<String> openTransaction(TopicPartition partition, QueueLimit limit) {
        return limit.setting().equals("share.isolation.level")
                ? Optional.of(
                        partition + " waits at offset " + limit.offset().orElseThrow() + " for an open transaction")
                : Optional.empty();
    }

    /** The ids of all share groups. */
    static List<String> ids(Session session) {
        return session.get(session.admin().listGroups()).stream()
                .filter(group -> group.type() == GroupType.SHARE)
                .map(GroupListing::groupId)
                .toList();
    }

    /** Describes those of these groups that are share groups. */
    public static List<DescribeQueues.Group> find(Session session, List<String> ids) {
        return session.retrying(() -> findOnce(session, ids));
    }

    private static List<DescribeQueues.Group> findOnce(Session session, List<String> ids) {
        List<DescribeQueues.Group> groups = new ArrayList<>();
        for (List<String> some : Session.inParts(ids, ApiRequest.MAX_NAMES)) {
            for (DescribeQueues.Group group : session.call(new DescribeQueues.Request(some)).groups) {
                if (group.error.isEmpty()) {
                    groups.add(group);
                } else if (group.error.get().code != ErrorCode.GROUP_ID_NOT_FOUND) {
                    throw session.failure(group.error.get().exception());
                }
            }
        }
        return groups;
    }

    /** Fails if there is no such share group. */
    public static DescribeQueues.Group describe(Session session, String id) {
        return find(session, List.of(id)).stream().findFirst().orElseThrow(() -> {
            requireNoConsumerGroup(session, id);
            return CliException.noSuch("queue", id, ids(session), "mini-kafka queues list shows all queues");
        });
    }

    /** For an id that no share group has. */
    public static void requireNoConsumerGroup(Session session, String id) {
        if (session.groupIds().contains(id)) {
            throw CliException.failed(id + " is a consumer group, not a queue", "mini-kafka groups describe shows it");
        }
    }

    /** The topics that the group has read or subscribes to. */
    public static Set<String> topics(DescribeQueues.Group group) {
        Set<String> topics = new TreeSet<>();
        group.partitions.forEach(partition -> topics.add(partition.partition.topic()));
        group.members.forEach(member -> topics.addAll(member.subscribedTopics));
        return topics;
    }

    /** The sum of these counts in all partitions. */
    static long count(DescribeQueues.Group group, QueueCount... counts) {
        return group.partitions.stream()
                .flatMapToLong(partition -> Arrays.stream(counts).mapToLong(partition::count))
                .reduce(0, (sum, one) -> sum < 0 || one < 0 ? -1 : sum + one);
    }

    /** The number of unfinished records. */
    public static long lag(DescribeQueues.Group group) {
        return group.partitions.stream().mapToLong(one -> one.progress.lag).sum();
    }

    /** Whether {@link #lag} and the number of ready records may be too low, because a leader has not answered. */
    public static boolean isLagUnknown(DescribeQueues.Group group) {
        return group.partitions.stream().anyMatch(one -> one.progress.lagUnknown);
    }

    /** The age of the oldest unfinished record. */
    public static OptionalLong oldestMs(DescribeQueues.Group group) {
        return group.partitions.stream()
                .flatMapToLong(one -> one.progress.oldestMs.stream())
                .max();
    }

    /** The groups that must finish a record of the topic before it is deleted. */
    static List<String> consumedBy(Session session, String topic) {
        return consumedBy(session.getOfTopic(topic, session.admin().describeConfigs(topic)));
    }

    /** The same, from the configs of the topic. */
    public static List<String> consumedBy(List<ConfigEntry> configs) {
        return SettingText.elements(Descriptions.config(configs, CONSUMED_BY));
    }
}

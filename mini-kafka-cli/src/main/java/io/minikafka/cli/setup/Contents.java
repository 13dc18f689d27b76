package io.minikafka.cli.setup;

import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.ListOffsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The records, jobs and consumers that a change endangers. What cannot be found out is called unknown, and prevents no change. */
final class Contents {
    private static final int GROUPS_PER_REQUEST = 100;

    private final Session session;
    private final UnaryOperator<DescribeQueues.Group> counted;
    private final List<String> unknown = new ArrayList<>();
    private Map<String, List<String>> readers; // by topic; null until it is needed

    /** @param counted corrects the counts of an older broker */
    Contents(Session session, UnaryOperator<DescribeQueues.Group> counted) {
        this.session = session;
        this.counted = counted;
    }

    /** As in {@code topics delete}, each offset counts as a record. */
    Optional<Long> records(TopicListing topic) {
        return recordsBefore(topic, ListOffsets.LATEST);
    }

    Optional<Long> recordsBefore(TopicListing topic, long timestampMs) {
        try {
            List<Long> starts = offsets(topic, ListOffsets.EARLIEST);
            List<Long> found = offsets(topic, timestampMs);
            List<Long> ends = found.contains(-1L) ? offsets(topic, ListOffsets.LATEST) : found;
            return Optional.of(IntStream.range(0, starts.size())
                    .mapToLong(i -> Math.max(0, (found.get(i) < 0 ? ends : found).get(i) - starts.get(i)))
                    .sum());
        } catch (CliException unavailable) {
            return Optional.empty();
        }
    }

    private List<Long> offsets(TopicListing topic, long timestampMs) {
        List<ListOffsets.Partition> partitions = IntStream.range(0, topic.partitionCount())
                .mapToObj(i ->
                        new ListOffsets.Partition(new TopicPartition(topic.name(), i), Optional.empty(), timestampMs))
                .toList();
        List<Long> offsets = new ArrayList<>();
        for (ListOffsets.Found found :
                session.call(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, partitions)).partitions) {
            if (found.error.isPresent()) {
                throw session.failure(found.error.get().exception());
            }
            offsets.add(found.offset);
        }
        return offsets;
    }

    /** Such as "2 unfinished jobs". */
    String jobs(DescribeQueues.Group queue, Collection<String> topics) {
        return jobs(counted.apply(queue).partitions.stream()
                .filter(one -> topics.contains(one.partition.topic()))
                .toList());
    }

    private static String jobs(List<DescribeQueues.Partition> partitions) {
        long lag = partitions.stream().mapToLong(one -> one.progress.lag).sum();
        boolean isUnknown = partitions.stream().anyMatch(one -> one.progress.lagUnknown);
        return isUnknown ? "an unknown number of unfinished jobs" : Amount.count(lag, "unfinished job");
    }

    /** One sentence for each group that is reading the topic, and for each queue with jobs in it. */
    List<String> readers(String topic) {
        if (readers == null) {
            readers = new HashMap<>();
            try {
                List<ListGroups.Group> groups = session.call(new ListGroups.Request(true)).groups;
                for (int from = 0; from < groups.size(); from += GROUPS_PER_REQUEST) {
                    load(groups.subList(from, Math.min(groups.size(), from + GROUPS_PER_REQUEST)));
                }
            } catch (CliException e) {
                unknown.add("its consumers are unknown: " + e.getMessage());
            }
        }
        return Stream.concat(readers.getOrDefault(topic, List.of()).stream(), unknown.stream())
                .toList();
    }

    private void load(List<ListGroups.Group> groups) {
        List<String> queues = new ArrayList<>();
        List<String> running = new ArrayList<>();
        for (ListGroups.Group group : groups) {
            if (group.type.equals("share")) {
                queues.add(group.groupId);
            }
            if (!group.state.equals("empty")) {
                running.add(group.groupId);
            }
        }
        if (!running.isEmpty()) {
            session.call(new DescribeGroups.Request(running)).groups.forEach(this::addMembers);
        }
        if (!queues.isEmpty()) {
            session.call(new DescribeQueues.Request(queues)).groups.forEach(queue -> addJobs(counted.apply(queue)));
        }
    }

    private void addMembers(DescribeGroups.Group group) {
        Map<String, Long> members = new HashMap<>();
        group.members.forEach(member -> Stream.concat(
                        member.subscribedTopics.stream(), member.owned.stream().map(TopicPartition::topic))
                .distinct()
                .forEach(topic -> members.merge(topic, 1L, Long::sum)));
        members.forEach((topic, count) ->
                add(topic, "group " + group.groupId + " is reading it with " + Amount.count(count, "member")));
    }

    private void addJobs(DescribeQueues.Group queue) {
        Map<String, List<DescribeQueues.Partition>> unfinished = new HashMap<>();
        queue.partitions.stream()
                .filter(one -> one.progress.lag > 0 || one.progress.lagUnknown)
                .forEach(one -> unfinished
                        .computeIfAbsent(one.partition.topic(), topic -> new ArrayList<>())
                        .add(one));
        unfinished.forEach(
                (topic, partitions) -> add(topic, "queue " + queue.groupId + " has " + jobs(partitions) + " in it"));
    }

    private void add(String topic, String sentence) {
        readers.computeIfAbsent(topic, name -> new ArrayList<>()).add(sentence);
    }
}

package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.text.Phrases;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** What the broker knows, for the message of a test that has waited in vain. */
final class BrokerReport {
    private static final int MAX_RECORDS = 20;
    private static final int MAX_GROUPS = 10;
    private static final int MAX_LOG_LINES = 20;

    private final RunningBroker broker;
    private final StringBuilder text = new StringBuilder();

    BrokerReport(RunningBroker broker, String headline) {
        this.broker = broker;
        text.append(headline);
    }

    BrokerReport withTopic(String name) {
        int partitions = broker.registry().partitionCount(name);
        if (partitions == 0) {
            List<String> others = topics();
            return line("There is no topic " + name + "; there are: "
                    + (others.isEmpty() ? "none" : String.join(", ", others)));
        }
        List<TestRecord> records = new StoredRecords(broker)
                .of(broker.registry().topics(Access.BROKER).get(name));
        line("Topic " + name + " has " + Phrases.count(records.size(), "record") + " in "
                + Phrases.count(partitions, "partition") + (records.size() > MAX_RECORDS ? ", the last:" : ""));
        records.stream().skip(Math.max(0, records.size() - MAX_RECORDS)).forEach(record -> line("  " + record));
        return this;
    }

    private List<String> topics() {
        return broker.registry().topics(Access.BROKER).keySet().stream()
                .filter(name -> !InternalTopics.NAMES.contains(name))
                .toList();
    }

    /** All groups, since a test may have the name of the wanted one wrong. */
    BrokerReport withGroup(String id) {
        List<ListGroups.Group> groups = Answers.await(broker.groups().list(Access.BROKER)).groups;
        if (!groups.isEmpty() && groups.stream().noneMatch(group -> group.groupId.equals(id))) {
            line("There is no group " + id + "; there are:");
        }
        return withGroups();
    }

    BrokerReport withGroups() {
        List<ListGroups.Group> groups = Answers.await(broker.groups().list(Access.BROKER)).groups;
        if (groups.isEmpty()) {
            return line("There are no consumer groups");
        }
        List<ListGroups.Group> shown = groups.stream()
                .sorted(Comparator.comparing(group -> group.state.equals("empty")))
                .limit(MAX_GROUPS)
                .toList();
        for (ListGroups.Group group : shown) {
            if (group.type.equals("share")) {
                queue(broker.queues().describe(group.groupId));
            } else {
                DescribeGroups.Request request = new DescribeGroups.Request(List.of(group.groupId));
                Answers.await(broker.groups().describe(Access.BROKER, request))
                        .groups
                        .forEach(this::group);
            }
        }
        return shown.size() == groups.size()
                ? this
                : line("and " + Phrases.count(groups.size() - shown.size(), "more group"));
    }

    private void queue(DescribeQueues.Group queue) {
        line("Queue " + queue.groupId + " is " + queue.state + ", workers: "
                + queue.members.stream().map(this::member).toList());
        for (DescribeQueues.Partition partition : queue.partitions) {
            long start = partition.progress.startOffset;
            line("  " + partition.partition + (start < 0 ? " not begun" : " finished before " + start) + " of "
                    + partition.progress.endOffset
                    + Arrays.stream(QueueCount.values())
                            .filter(count -> count != QueueCount.PROCESSED && partition.count(count) > 0)
                            .map(count -> ", " + count.wireName() + " " + partition.count(count))
                            .collect(Collectors.joining()));
            partition.limits.forEach(limit -> line("    has reached " + limit));
            partition.deadLetterError.ifPresent(error -> line("    cannot copy dead records: " + error));
        }
    }

    private void group(DescribeGroups.Group group) {
        line("Group " + group.groupId + " is " + group.state + ", members: "
                + group.members.stream().map(this::member).toList());
        group.streams.ifPresent(
                streams -> streams.status.forEach(status -> line("  " + status.code + ": " + status.detail)));
        for (PartitionLag partition : group.partitions) {
            line("  " + partition.partition + " of "
                    + partition.owner.map(owner -> clientId(group, owner)).orElse("nobody") + ", committed "
                    + (partition.committedOffset < 0 ? "nothing" : partition.committedOffset) + " of "
                    + partition.logEndOffset);
        }
    }

    private String member(DescribeGroups.Member member) {
        return member.clientId + (broker.isClosed(member.memberId) ? " (gone, but has not left the group)" : "");
    }

    static String clientId(DescribeGroups.Group group, String memberId) {
        return group.members.stream()
                .filter(member -> member.memberId.equals(memberId))
                .findFirst()
                .map(member -> member.clientId)
                .orElse(memberId);
    }

    BrokerReport withLog() {
        line("Faults: " + broker.faults());
        List<String> last = broker.log().last(MAX_LOG_LINES);
        if (!last.isEmpty()) {
            line("The broker's last log lines:");
            last.forEach(entry -> line("  " + entry));
        }
        return this;
    }

    private BrokerReport line(String line) {
        text.append(System.lineSeparator()).append(line);
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

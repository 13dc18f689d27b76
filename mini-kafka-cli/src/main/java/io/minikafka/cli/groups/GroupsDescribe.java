package io.minikafka.cli.groups;

import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.cli.queues.QueuesDescribe;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.MemberName;
import io.minikafka.common.api.PartitionLag;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code groups describe}. */
@Command(
        name = "describe",
        description = {
            "Shows the members of groups, the owner and lag of each partition, and the causes of rebalances.",
            "Ends with a verdict, such as keeping up, falling behind or stalled.",
            "For a streams group, also shows what it waits for, its topology, and the process, standbys and lag of each task."
        })
public final class GroupsDescribe extends SessionCommand {
    private static final int SHOWN_REBALANCES = 10;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    @Parameters(arity = "1..*", paramLabel = "GROUP", description = NameSelection.HELP)
    private List<String> words;

    @Override
    protected void run(Session session) {
        List<String> ids = List.copyOf(NameSelection.names(words, "group", session::groupIds));
        for (DescribeGroups.Group group : GroupQuery.describe(session, ids)) {
            if (common.json()) {
                streams.out().json(group);
            } else if (GroupQuery.isQueue(group)) {
                QueuesDescribe.print(session, common, QueueQuery.describe(session, group.groupId), streams.out());
            } else if (streams.out().isTerminal() && GroupQuery.isRedrive(group)) {
                printRedrive(group);
            } else {
                print(group);
            }
        }
    }

    private void print(DescribeGroups.Group group) {
        Output out = streams.out();
        out.line(SafeText.of(GroupQuery.shown(group.groupId)) + ": " + group.state + ", "
                + Amount.count(group.members.size(), "member")
                + group.assignor
                        .map(assignor -> ", assignor " + SafeText.of(assignor))
                        .orElse("")
                + (group.type.equals("classic") ? ", classic protocol" : "")
                + (group.streams.isPresent() ? ", streams protocol" : ""));
        if (group.streams.isPresent()) {
            new StreamsReport(group, out).print(names(group));
        }
        if (!group.members.isEmpty()) {
            printMembers(group.members);
        }
        if (!group.partitions.isEmpty()) {
            printPartitions(group);
        }
        if (!group.rebalances.isEmpty()) {
            printRebalances(RebalanceSteps.merged(group.rebalances));
        }
        group.verdict.ifPresent(verdict -> printVerdict(group, verdict));
    }

    private void printVerdict(DescribeGroups.Group group, DescribeGroups.Verdict verdict) {
        if (!verdict.problems.isEmpty()) {
            TextTable table = new TextTable("PROBLEM", "PARTITION", ">FIRST UNREAD", "SINCE");
            verdict.problems.forEach(problem -> table.row(
                    VerdictText.name(problem.code),
                    problem.partition.toString(),
                    problem.offset < 0 ? "-" : problem.offset,
                    problem.sinceMs < 0 ? "-" : time(problem.sinceMs)));
            table.printTo(streams.out());
        }
        streams.say("verdict: " + VerdictText.of(verdict));
        verdict.advice.ifPresent(advice -> streams.say("  -> " + advice));
        new RecordCommands(group.groupId, verdict, common)
                .lines(group.partitions)
                .forEach(line -> streams.say("     " + line));
    }

    private static String time(long epochMs) {
        return TIME.format(Instant.ofEpochMilli(epochMs).atZone(ZoneId.systemDefault()));
    }

    private void printRedrive(DescribeGroups.Group group) {
        streams.say(
                group.groupId + ": position of redrives; mini-kafka queues dead-letters shows which dead letters wait");
        TextTable table = new TextTable("TOPIC", ">PARTITION", ">COMMITTED", ">END");
        group.partitions.forEach(
                one -> table.row(one.partition.topic(), one.partition.partition(), one.committedOffset, end(one)));
        table.printTo(streams.out());
    }

    private static String end(PartitionLag partition) {
        return partition.isLagUnknown() ? "-" : Long.toString(partition.logEndOffset);
    }

    private void printMembers(List<DescribeGroups.Member> members) {
        TextTable table = new TextTable("MEMBER", "HOST", ">PARTITIONS");
        members.forEach(member -> table.row(name(member), member.host, member.owned.size()));
        table.printTo(streams.out());
    }

    private static String name(DescribeGroups.Member member) {
        return MemberName.of(member.memberId, member.instanceId, member.clientId);
    }

    private static Map<String, String> names(DescribeGroups.Group group) {
        Map<String, String> names = new HashMap<>();
        group.members.forEach(member -> names.put(member.memberId, name(member)));
        return names;
    }

    private void printPartitions(DescribeGroups.Group group) {
        Map<String, String> names = names(group);
        TextTable table = new TextTable("TOPIC", ">PARTITION", ">COMMITTED", ">END", ">LAG", ">LAG TIME", "OWNER");
        for (PartitionLag partition : group.partitions) {
            table.row(
                    partition.partition.topic(),
                    partition.partition.partition(),
                    partition.committedOffset < 0 ? "-" : partition.committedOffset,
                    end(partition),
                    Amount.countOrUnknown(partition.lag, partition.isLagUnknown()),
                    partition.lagMs.map(Amount::time).orElse("-"),
                    partition.owner.map(id -> names.getOrDefault(id, id)).orElse("-"));
        }
        table.printTo(streams.out());
        String waiting = group.partitions.stream()
                .filter(PartitionLag::waitsForTransaction)
                .map(partition -> partition.partition.toString())
                .collect(Collectors.joining(", "));
        if (!waiting.isEmpty()) {
            streams.out()
                    .line("read up to an open transaction: " + waiting
                            + "; mini-kafka transactions list --open-for 0s shows it");
        }
    }

    /** The newest one last, as in a log. */
    private void printRebalances(List<DescribeGroups.Rebalance> rebalances) {
        TextTable table = new TextTable("TIME", "CAUSE OF REBALANCE", ">MOVED PARTITIONS", "DETAIL");
        rebalances.stream()
                .skip(Math.max(0, rebalances.size() - SHOWN_REBALANCES))
                .forEach(change ->
                        table.row(time(change.timeMs), change.cause, change.partitions.size(), change.detail));
        table.printTo(streams.out());
    }
}

package io.minikafka.cli.groups;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.rpc.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code groups list}. */
@Command(
        name = "list",
        description =
                "Lists consumer, share and streams groups with their members and lag, and on a terminal their verdicts.")
public final class GroupsList extends SessionCommand {
    private final Map<String, DescribeQueues.Group> queues = new HashMap<>();

    @Option(names = "--names", description = "Prints only the group ids.")
    private boolean namesOnly;

    @Override
    protected void run(Session session) {
        List<String> ids = session.groupIds();
        if (namesOnly) {
            ids.forEach(streams::say);
            return;
        }
        List<DescribeGroups.Group> groups = ids.isEmpty() ? List.of() : GroupQuery.describe(session, ids);
        List<String> shared = groups.stream()
                .filter(GroupQuery::isQueue)
                .map(group -> group.groupId)
                .toList();
        QueueQuery.find(session, shared).forEach(queue -> queues.put(queue.groupId, queue));
        if (common.json()) {
            groups.forEach(this::printJson);
        } else if (groups.isEmpty()) {
            streams.out().line(session.none("groups", "the first consumer with a group.id creates one"));
        } else {
            printTable(groups);
        }
    }

    private OptionalLong lag(DescribeGroups.Group group) {
        DescribeQueues.Group queue = queues.get(group.groupId);
        return queue == null ? GroupQuery.lag(group) : OptionalLong.of(QueueQuery.lag(queue));
    }

    private boolean isLagUnknown(DescribeGroups.Group group) {
        DescribeQueues.Group queue = queues.get(group.groupId);
        return queue == null
                ? group.partitions.stream().anyMatch(PartitionLag::isLagUnknown)
                : QueueQuery.isLagUnknown(queue);
    }

    private OptionalLong lagMs(DescribeGroups.Group group) {
        if (isLagUnknown(group)) {
            return OptionalLong.empty();
        }
        DescribeQueues.Group queue = queues.get(group.groupId);
        return queue == null ? GroupQuery.lagMs(group) : QueueQuery.oldestMs(queue);
    }

    /** Only a terminal gets the verdicts, because scripts may count the columns from the end. */
    private void printTable(List<DescribeGroups.Group> groups) {
        boolean isTerminal = streams.out().isTerminal();
        TextTable table = new TextTable("GROUP", "STATE", ">MEMBERS", ">LAG", ">LAG TIME", isTerminal ? "VERDICT" : "");
        int copies = 0;
        for (DescribeGroups.Group group : groups) {
            if (isTerminal && GroupQuery.isRedrive(group)) {
                table.row(group.groupId, "position of redrives", "-", "-", "-", "-");
            } else if (isTerminal && group.members.isEmpty() && CopyGroup.isId(group.groupId)) {
                copies++;
            } else {
                OptionalLong lag = lag(group);
                OptionalLong lagMs = lagMs(group);
                table.row(
                        GroupQuery.shown(group.groupId),
                        state(group),
                        group.members.size(),
                        lag.isPresent() ? Amount.countOrUnknown(lag.getAsLong(), isLagUnknown(group)) : "-",
                        lagMs.isPresent() ? Amount.time(lagMs.getAsLong()) : "-",
                        isTerminal ? verdict(group) : "");
            }
        }
        table.printTo(streams.out());
        if (copies > 0) {
            streams.out().line("not shown: " + Amount.count(copies, "position") + " of topics copy; see --names");
        }
    }

    private static String verdict(DescribeGroups.Group group) {
        return group.verdict.map(verdict -> VerdictText.name(verdict.code)).orElse("-");
    }

    private static String state(DescribeGroups.Group group) {
        if (group.streams.isEmpty()) {
            return group.state + (GroupQuery.isQueue(group) ? " (queue)" : "");
        }
        return group.streams.get().status.stream()
                .map(status -> ", " + status.code.toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.joining("", group.state + " (streams", ")"));
    }

    private void printJson(DescribeGroups.Group group) {
        streams.out().jsonObject(out -> {
            out.writeStringField("groupId", group.groupId);
            out.writeStringField("state", group.state);
            out.writeStringField("type", group.type);
            out.writeNumberField("members", group.members.size());
            Json.writeOrNull(out, "lag", lag(group));
            Json.writeOrNull(out, "lagMs", lagMs(group));
            if (isLagUnknown(group)) {
                out.writeBooleanField("lagUnknown", true);
            }
            if (group.streams.isPresent()) {
                List<DescribeGroups.StreamsStatus> status = group.streams.get().status;
                Lists.writeStrings(
                        out, "status", status.stream().map(one -> one.code).toList());
            }
            Json.writeIfPresent(out, "verdict", group.verdict.map(verdict -> verdict.code));
        });
    }
}

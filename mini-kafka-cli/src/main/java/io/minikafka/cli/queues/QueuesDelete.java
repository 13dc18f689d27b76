package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.GroupDeletion;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queues delete}. */
@Command(
        name = "delete",
        description = "Deletes share groups that have no workers, and their configs. Their topics remain, but no "
                + "longer retain records for these groups. topics delete removes the topics.")
public final class QueuesDelete extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Parameters(arity = "1..*", paramLabel = "GROUP", description = NameSelection.HELP)
    private List<String> words;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.DELETE)) {
            List<DescribeQueues.Group> groups =
                    NameSelection.names(words, "queue", () -> QueueQuery.ids(session)).stream()
                            .map(id -> QueueQuery.describe(session, id))
                            .toList();
            if (!common.json()) {
                show(session, groups);
            }
            if (!consent.isDryRun()) {
                consent.ask(streams, "Delete " + Amount.count(groups.size(), "queue") + "?");
            }
            streams.interrupts().defer(); // a deleted queue cannot be named again to remove its configs
            for (int done = 0; done < groups.size(); done++) {
                if (streams.interrupts().happened()) {
                    throw Interrupts.stopped(
                            "stopped after " + done + " of " + Amount.count(groups.size(), "queue"),
                            "run the command again for the others, from " + groups.get(done).groupId + " on");
                }
                delete(session, groups.get(done));
            }
        }
        return ExitCode.OK;
    }

    static TextTable table(List<DescribeQueues.Group> groups) {
        TextTable table = new TextTable("GROUP", "TOPICS", ">WORKERS", ">UNFINISHED");
        groups.forEach(group -> table.row(
                group.groupId,
                String.join(",", QueueQuery.topics(group)),
                group.members.size(),
                Amount.countOrUnknown(QueueQuery.lag(group), QueueQuery.isLagUnknown(group))));
        return table;
    }

    private void show(Session session, List<DescribeQueues.Group> groups) {
        table(groups).printTo(streams.out());
        if (streams.out().isTerminal()) {
            groups.forEach(group -> DeadLetterBacklog.of(session, group.groupId)
                    .filter(letters -> letters.records() > 0)
                    .ifPresent(letters -> streams.say("queue " + group.groupId + " still has " + letters.phrase())));
        }
    }

    private void delete(Session session, DescribeQueues.Group group) {
        if (consent.isDryRun()) {
            GroupDeletion.requirePermitted(session, List.of(group.groupId));
        }
        removeConfigs(session, group, Execution.DRY_RUN); // a refusal must come while the command can be repeated
        if (!consent.isDryRun()) {
            session.get(session.admin().deleteGroup(group.groupId));
            removeConfigs(session, group, Execution.APPLY);
        }
        String what = consent.isDryRun() ? " would be deleted; nothing was changed" : " was deleted; its topics stay";
        printResult(
                JsonObject.EMPTY
                        .with("groupId", group.groupId)
                        .with("deleted", !consent.isDryRun())
                        .with("dryRun", consent.isDryRun()),
                "queue " + group.groupId + what);
    }

    private static void removeConfigs(Session session, DescribeQueues.Group group, Execution execution) {
        QueueQuery.topics(group).forEach(topic -> stopWaiting(session, topic, group.groupId, execution));
        ConfigChanges own = ConfigChanges.NONE;
        for (ConfigEntry config : session.get(session.admin().describeGroupConfigs(group.groupId))) {
            own = config.source() == ConfigEntry.Source.GROUP ? own.unset(config.name()) : own;
        }
        if (!own.toUnset().isEmpty()) {
            session.get(session.admin().alterGroupConfigs(group.groupId, own, execution));
        }
    }

    /** A topic that waits for a deleted group would keep all records, also those that its other groups have finished. */
    private static void stopWaiting(Session session, String topic, String groupId, Execution execution) {
        List<String> groups = new ArrayList<>(QueueQuery.consumedBy(session, topic));
        if (groups.removeIf(groupId::equals)) {
            ConfigChanges change = groups.isEmpty()
                    ? ConfigChanges.NONE.unset(QueueQuery.CONSUMED_BY)
                    : ConfigChanges.NONE.set(QueueQuery.CONSUMED_BY, String.join(",", groups));
            session.get(session.admin()
                    .alterConfigs(Map.of(topic, change), execution)
                    .all());
        }
    }
}

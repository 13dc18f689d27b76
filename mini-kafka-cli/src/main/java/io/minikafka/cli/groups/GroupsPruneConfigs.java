package io.minikafka.cli.groups;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code groups prune-configs}. */
@Command(
        name = "prune-configs",
        description = {
            "Lists and removes the configs of groups that do not exist.",
            "That includes groups that have expired, and those whose first consumer has not started yet."
        })
public final class GroupsPruneConfigs extends ClientCommand {
    /** The configs of a group take 4 KB in a response. */
    private static final int AT_ONCE = 500;

    @Mixin
    private Confirmation consent;

    @Parameters(arity = "0..*", paramLabel = "GROUP", description = NameSelection.HELP + " Default: all.")
    private List<String> words = List.of();

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.ALTER_CONFIGS)) {
            List<AlterConfigs.Topic> changes = new ArrayList<>();
            for (List<String> some : Session.inParts(configured(session), AT_ONCE)) {
                changes.addAll(removals(session, missing(session, some)));
            }
            if (!common.json()) {
                show(changes);
            }
            if (!consent.isDryRun() && !changes.isEmpty()) {
                consent.ask(streams, "Remove the configs of " + Amount.count(changes.size(), "group") + "?");
            }
            List<AlterConfigs.Topic> removed = new ArrayList<>();
            for (List<AlterConfigs.Topic> some : Session.inParts(changes, AT_ONCE)) {
                removed.addAll(remove(session, some));
            }
            report(removed);
        }
        return ExitCode.OK;
    }

    private List<String> configured(Session session) {
        Predicate<String> wanted = words.stream()
                .map(NameSelection::matching)
                .reduce(Predicate::or)
                .orElse(id -> true);
        return session.call(DescribeConfigs.Request.ofConfiguredGroups()).groups.stream()
                .map(group -> group.name)
                .filter(wanted)
                .toList();
    }

    /** Asks the coordinator of each group, because a list leaves out the groups that are forbidden or not loaded. */
    private static List<String> missing(Session session, List<String> ids) {
        List<String> missing = new ArrayList<>();
        for (DescribeGroups.Group group : session.call(new DescribeGroups.Request(ids)).groups) {
            session.requireNone(group.error.filter(error -> error.code != ErrorCode.GROUP_ID_NOT_FOUND));
            if (GroupQuery.isMissing(group)) {
                missing.add(group.groupId);
            }
        }
        return missing;
    }

    private static List<AlterConfigs.Topic> removals(Session session, List<String> ids) {
        List<AlterConfigs.Topic> removals = new ArrayList<>();
        for (DescribeConfigs.Topic group : session.call(
                        new DescribeConfigs.Request(List.of(), false, DescribeConfigs.View.SETTINGS, ids))
                .groups) {
            session.requireNone(group.error);
            List<String> own = group.configs.stream()
                    .filter(config -> config.source.equals("group"))
                    .map(config -> config.name)
                    .toList();
            removals.add(new AlterConfigs.Topic(group.name, Map.of(), own));
        }
        return removals;
    }

    /** Spares the groups that have begun while the user was being asked. Returns the changes that it has made. */
    private List<AlterConfigs.Topic> remove(Session session, List<AlterConfigs.Topic> changes) {
        List<String> missing =
                missing(session, changes.stream().map(change -> change.name).toList());
        List<AlterConfigs.Topic> due =
                changes.stream().filter(change -> missing.contains(change.name)).toList();
        if (!due.isEmpty()) {
            session.call(new AlterConfigs.Request(List.of(), List.of(), due, consent.isDryRun()))
                    .groups
                    .forEach(outcome -> session.requireNone(outcome.error));
        }
        return due;
    }

    private void show(List<AlterConfigs.Topic> changes) {
        if (!changes.isEmpty()) {
            TextTable table = new TextTable("GROUP", "CONFIGS");
            changes.forEach(change -> table.row(GroupQuery.shown(change.name), String.join(",", change.unset)));
            table.printTo(streams.out());
        }
    }

    private void report(List<AlterConfigs.Topic> removed) {
        if (!common.json()) {
            streams.out()
                    .line("the configs of " + Amount.count(removed.size(), "group")
                            + (consent.isDryRun() ? " would be removed; nothing was changed" : " were removed"));
            return;
        }
        for (AlterConfigs.Topic change : removed) {
            streams.out().jsonObject(out -> {
                out.writeStringField("groupId", change.name);
                out.writeBooleanField("removed", !consent.isDryRun());
                out.writeBooleanField("dryRun", consent.isDryRun());
            });
        }
    }
}

package io.minikafka.cli.groups;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.GroupDeletion;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code groups delete}. */
@Command(
        name = "delete",
        description =
                "Deletes groups that have no members, and their committed offsets, or only the offsets in one topic.")
public final class GroupsDelete extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Deletes only the offsets in this topic. The group may have members that read other topics.")
    private String topic;

    @Parameters(arity = "1..*", paramLabel = "GROUP", description = NameSelection.HELP)
    private List<String> words;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.DELETE)) {
            List<String> ids = List.copyOf(NameSelection.names(words, "group", session::groupIds));
            List<DescribeGroups.Group> groups = GroupQuery.describe(session, ids);
            if (topic != null) {
                groups = groups.stream().map(this::inTopic).toList();
                groups.forEach(group -> deleteOffsets(session, group, true));
            }
            if (!common.json()) {
                show(groups);
            }
            if (consent.isDryRun()) {
                GroupDeletion.requirePermitted(session, ids);
            } else {
                consent.ask(streams, "Delete " + what(groups) + "?");
                if (topic == null) {
                    session.get(session.admin().deleteGroups(ids).all());
                } else {
                    groups.forEach(group -> deleteOffsets(session, group, false));
                }
            }
            report(groups);
        }
        return ExitCode.OK;
    }

    private DescribeGroups.Group inTopic(DescribeGroups.Group group) {
        DescribeGroups.Group part = group.withPartitions(group.partitions.stream()
                .filter(one -> one.partition.topic().equals(topic))
                .toList());
        if (part.partitions.isEmpty()) {
            throw CliException.notFound("group " + group.groupId + " has no committed offsets in " + topic, "");
        }
        return part;
    }

    private static void deleteOffsets(Session session, DescribeGroups.Group group, boolean dryRun) {
        List<TopicPartition> partitions =
                group.partitions.stream().map(one -> one.partition).toList();
        session.change(
                new DeleteOffsets.Request(group.groupId, dryRun, partitions),
                result -> result.partitions.stream().map(one -> one.error));
    }

    private String what(List<DescribeGroups.Group> groups) {
        return (topic == null ? "" : "the offsets in " + topic + " of ") + Amount.count(groups.size(), "group");
    }

    private void show(List<DescribeGroups.Group> groups) {
        TextTable table = new TextTable("GROUP", "STATE", ">MEMBERS", ">COMMITTED PARTITIONS");
        groups.forEach(group ->
                table.row(GroupQuery.shown(group.groupId), group.state, group.members.size(), committed(group)));
        table.printTo(streams.out());
        if (groups.stream().anyMatch(GroupQuery::isQueue)) {
            streams.out()
                    .line("a share group keeps its configs and its place in retention.consumed.by;"
                            + " mini-kafka queues delete removes these, too");
        }
        if (topic == null && groups.stream().anyMatch(group -> group.streams.isPresent())) {
            streams.out()
                    .line("the changelog and repartition topics of a streams group are not deleted;"
                            + " mini-kafka topics delete removes them");
        }
    }

    private static long committed(DescribeGroups.Group group) {
        return group.partitions.stream()
                .filter(partition -> partition.committedOffset >= 0)
                .count();
    }

    private void report(List<DescribeGroups.Group> groups) {
        if (!common.json()) {
            String what = what(groups);
            streams.out()
                    .line(consent.isDryRun() ? what + " would be deleted; nothing was changed" : what + " deleted");
            return;
        }
        for (DescribeGroups.Group group : groups) {
            streams.out().jsonObject(out -> {
                out.writeStringField("groupId", group.groupId);
                if (topic != null) {
                    out.writeStringField("topic", topic);
                }
                out.writeBooleanField("deleted", !consent.isDryRun());
                out.writeBooleanField("dryRun", consent.isDryRun());
            });
        }
    }
}

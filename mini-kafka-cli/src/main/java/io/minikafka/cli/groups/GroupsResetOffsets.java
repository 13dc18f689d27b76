package io.minikafka.cli.groups;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code groups reset-offsets}. */
@Command(
        name = "reset-offsets",
        description = {
            "Changes the committed offsets of a group, so that it reads records again or skips them. The group must have"
                    + " no members.",
            "Shows the old and the new offset of each partition, and asks for confirmation."
        })
public final class GroupsResetOffsets extends ClientCommand {
    @Mixin
    private ResetOffsets reset;

    @Parameters(paramLabel = "GROUP", description = "Id of the group. Creates the group if it does not exist.")
    private String groupId;

    @Override
    public Integer call() {
        return reset.run(streams, common, groupId, this::inspect);
    }

    /** Warns about the state of a streams group. Returns the description of a share group. */
    private Optional<DescribeQueues.Group> inspect(Session session) {
        List<DescribeGroups.Group> described = session.call(new DescribeGroups.Request(List.of(groupId))).groups;
        if (!common.json() && described.stream().anyMatch(group -> group.streams.isPresent())) {
            streams.out()
                    .line("a streams application keeps its state, so records that it reads again count twice;"
                            + " to start over, also delete its internal topics and its state directories");
        }
        return described.stream()
                .filter(GroupQuery::isQueue)
                .map(group -> QueueQuery.describe(session, groupId))
                .findFirst();
    }
}

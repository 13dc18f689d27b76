package io.minikafka.cli.groups;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.queues.QueueQuery;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queues reset}, which works as {@code groups reset-offsets}. */
@Command(
        name = "reset",
        description = {
            "Changes the start offsets of a queue that has no workers. All records from the new offset on"
                    + " are delivered, even if they were finished before. Earlier records are treated as finished, "
                    + "so a topic with retention.consumed.by deletes them.",
            "Shows the old and the new start offset of each partition, and asks for confirmation."
        },
        footer = {"Example, which skips all records:", "  mini-kafka queues reset mailers --to latest"})
public final class QueuesReset extends ClientCommand {
    @Mixin
    private ResetOffsets reset;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Override
    public Integer call() {
        return reset.run(streams, common, groupId, session -> Optional.of(QueueQuery.describe(session, groupId)));
    }
}

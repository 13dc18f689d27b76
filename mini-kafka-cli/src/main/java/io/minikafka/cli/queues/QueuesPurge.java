package io.minikafka.cli.queues;

import io.minikafka.admin.Execution;
import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queues purge}. */
@Command(
        name = "purge",
        description = {
            "Drops the unfinished jobs of a queue, even while its workers run. Jobs that arrive after the preview stay.",
            "Running jobs continue, but are not retried. Dead letters and other groups keep their records."
        })
public final class QueuesPurge extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.READ)) {
            DescribeQueues.Group queue = QueueQuery.describe(session, groupId);
            List<AlterOffsets.Partition> counted = counted(session, queue);
            purge(session, counted, Execution.DRY_RUN);
            if (!common.json()) {
                QueuesDelete.table(List.of(queue)).printTo(streams.out());
            }
            if (!consent.isDryRun()) {
                consent.ask(streams, "Drop these unfinished jobs of queue " + groupId + "?");
                streams.interrupts()
                        .explain(
                                "queue " + groupId + " may have been purged",
                                "mini-kafka queues describe shows its jobs");
                streams.interrupts().defer();
                purge(session, counted, Execution.APPLY);
            }
        }
        printResult(
                JsonObject.EMPTY
                        .with("groupId", groupId)
                        .with("purged", !consent.isDryRun())
                        .with("dryRun", consent.isDryRun()),
                "queue " + groupId + (consent.isDryRun() ? " would be purged; nothing was changed" : " was purged"));
        return ExitCode.OK;
    }

    /** Limits the purge to the jobs of this description. */
    private List<AlterOffsets.Partition> counted(Session session, DescribeQueues.Group queue) {
        if (QueueQuery.isLagUnknown(queue)) {
            throw CliException.failed(
                    "the jobs of queue " + groupId
                            + " cannot be counted, because no leader answers for a partition; nothing was changed",
                    "mini-kafka queues describe shows which");
        }
        Map<String, TopicDescription> topics = session.get(
                session.admin().describeTopics(QueueQuery.topics(queue)).all());
        return queue.partitions.stream()
                .map(one -> new AlterOffsets.Partition(
                        one.partition,
                        new OffsetTarget(OffsetTarget.Kind.PURGE, 0),
                        Optional.of(topics.get(one.partition.topic()).topicId()),
                        OptionalLong.empty(),
                        OptionalLong.of(one.progress.endOffset)))
                .toList();
    }

    private void purge(Session session, List<AlterOffsets.Partition> all, Execution execution) {
        if (all.isEmpty()) {
            return;
        }
        boolean isDryRun = execution == Execution.DRY_RUN;
        List<RpcError> errors = session.call(new AlterOffsets.Request(groupId, isDryRun, all, true)).partitions.stream()
                .flatMap(moved -> moved.error.stream())
                .toList();
        if (!errors.isEmpty()) {
            CliException first = session.failure(errors.get(0).exception());
            int purged = isDryRun ? 0 : all.size() - errors.size();
            throw first.reworded(
                    first.getMessage() + "; " + purged + " of " + Amount.count(all.size(), "partition") + " purged",
                    first.next());
        }
    }
}

package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.Lists;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code queues list}. */
@Command(name = "list", description = "Lists queues with their workers and unfinished records.")
public final class QueuesList extends SessionCommand {
    private static final QueueCount[] WAITING = {
        QueueCount.WAITING_BACKOFF, QueueCount.WAITING_DELAY, QueueCount.WAITING_KEY, QueueCount.WAITING_TRANSACTION
    };

    @Option(names = "--names", description = "Prints only the group ids.")
    private boolean namesOnly;

    @Override
    protected void run(Session session) {
        List<String> ids = QueueQuery.ids(session);
        if (namesOnly) {
            ids.forEach(streams::say);
        } else if (common.json()) {
            QueueQuery.find(session, ids).forEach(this::printJson);
        } else if (ids.isEmpty()) {
            streams.out().line(session.none("queues", "mini-kafka queues create GROUP TOPIC creates one"));
        } else {
            printTable(session, QueueQuery.find(session, ids));
        }
    }

    private void printTable(Session session, List<DescribeQueues.Group> groups) {
        TextTable table =
                new TextTable("GROUP", "TOPICS", ">WORKERS", ">READY", ">HELD", ">WAITING", ">DEAD LETTERS", ">OLDEST");
        for (DescribeQueues.Group group : groups) {
            table.row(
                    group.groupId,
                    String.join(",", QueueQuery.topics(group)),
                    group.members.size(),
                    Amount.countOrUnknown(QueueQuery.count(group, QueueCount.READY), QueueQuery.isLagUnknown(group)),
                    Amount.count(QueueQuery.count(group, QueueCount.HELD)),
                    Amount.count(QueueQuery.count(group, WAITING)),
                    DeadLetterBacklog.of(session, group.groupId)
                            .map(letters -> letters.figure(streams.out().isTerminal()))
                            .orElse("-"),
                    QueueQuery.isLagUnknown(group) ? "-" : QueuesDescribe.age(QueueQuery.oldestMs(group)));
        }
        table.printTo(streams.out());
    }

    private void printJson(DescribeQueues.Group group) {
        streams.out().jsonObject(out -> {
            out.writeStringField("groupId", group.groupId);
            Lists.writeStrings(out, "topics", QueueQuery.topics(group));
            out.writeNumberField("members", group.members.size());
            for (QueueCount count : QueueCount.values()) {
                out.writeNumberField(count.wireName(), QueueQuery.count(group, count));
            }
            if (QueueQuery.isLagUnknown(group)) {
                out.writeBooleanField("lagUnknown", true);
            }
        });
    }
}

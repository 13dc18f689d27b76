package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.QueueCount;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.MemberName;
import io.minikafka.common.config.SettingText;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code queues describe}. */
@Command(
        name = "describe",
        description = {
            "Shows the workers of queues, and which records are ready, held or waiting, and why.",
            "Records under BACKOFF wait after a failure, those under DELAY for the time in their header, "
                    + "and those under KEY for an earlier record with the same key. Records under DEAD wait to be "
                    + "copied to the dead-letter topic."
        })
public final class QueuesDescribe extends SessionCommand {
    @Parameters(arity = "1..*", paramLabel = "GROUP", description = NameSelection.HELP)
    private List<String> words;

    @Override
    protected void run(Session session) {
        for (String id : NameSelection.names(words, "queue", () -> QueueQuery.ids(session))) {
            DescribeQueues.Group group = QueueQuery.describe(session, id);
            if (common.json()) {
                streams.out().json(group);
            } else {
                print(session, common, group, streams.out());
            }
        }
    }

    /** Prints a share group for people. */
    public static void print(Session session, CommonOptions common, DescribeQueues.Group group, Output out) {
        out.line(SafeText.of(group.groupId) + ": queue, " + Amount.count(group.members.size(), "worker"));
        session.getIfAllowed(session.admin().describeGroupConfigs(group.groupId))
                .ifPresent(configs -> out.line(SafeText.of(rules(configs))));
        if (!group.members.isEmpty()) {
            TextTable workers = new TextTable("WORKER", "HOST", "TOPICS");
            group.members.forEach(member -> workers.row(
                    MemberName.of(member.memberId, member.instanceId, member.clientId),
                    member.host,
                    String.join(",", member.subscribedTopics)));
            workers.printTo(out);
        }
        if (!group.partitions.isEmpty()) {
            printPartitions(group, out);
        }
        DeadLetterBacklog.of(session, group.groupId)
                .filter(letters -> letters.records() > 0)
                .ifPresent(
                        letters -> out.line(
                                letters.phrase()
                                        + "; mini-kafka queues redrive retries them, queues discard gives them up, and queues dead-letters shows them"));
        note(
                out,
                group,
                QueueCount.WAITING_TRANSACTION,
                "at most behind an open transaction; mini-kafka transactions list shows it");
        note(out, group, QueueCount.DROPPED, "died without a dead letter");
        note(out, group, QueueCount.EXPIRED, "expired: deleted before they were finished");
        note(out, group, QueueCount.UNREADABLE_DELAYS, "failed, because the delay header could not be read");
        for (DescribeQueues.Partition one : group.partitions) {
            one.limits.forEach(limit -> out.line(SafeText.of(QueueQuery.openTransaction(one.partition, limit)
                    .orElse(one.partition
                            + (QueueQuery.isRefusedLoad(limit)
                                    ? " delivers nothing: " + QueueQuery.NO_MEMORY
                                    : " has reached " + limit)))));
            one.deadLetterError.ifPresent(
                    error -> out.line(SafeText.of(one.partition + " cannot write dead letters: " + error)));
        }
    }

    private static String rules(List<ConfigEntry> configs) {
        String backoff = Descriptions.config(configs, "share.redelivery.backoff.ms");
        String deadLetters = Descriptions.config(configs, QueueQuery.DEAD_LETTER_TOPIC);
        boolean isChosen = configs.stream()
                .anyMatch(config -> config.name().equals(QueueQuery.DEAD_LETTER_TOPIC)
                        && config.source() == ConfigEntry.Source.GROUP);
        return "lock " + times(Descriptions.config(configs, "share.record.lock.duration.ms"))
                + "; " + Descriptions.config(configs, "share.delivery.count.limit") + " deliveries"
                + "; backoff " + (backoff.isBlank() ? "none" : times(backoff))
                + "; delays "
                + (Boolean.parseBoolean(Descriptions.config(configs, "share.delay.enable")) ? "on" : "off")
                + "; ordering " + Descriptions.config(configs, "share.ordering")
                + "; dead letters "
                + (!deadLetters.isEmpty() ? deadLetters : isChosen ? "none" : "by the broker's default");
    }

    private static String times(String listOfMs) {
        return SettingText.elements(listOfMs).stream()
                .map(ms -> Amount.time(Long.parseLong(ms)))
                .collect(Collectors.joining(", "));
    }

    private static void printPartitions(DescribeQueues.Group group, Output out) {
        TextTable table = new TextTable(
                "TOPIC",
                ">PARTITION",
                ">START",
                ">END",
                ">READY",
                ">HELD",
                ">BACKOFF",
                ">DELAY",
                ">KEY",
                ">DEAD",
                ">OLDEST");
        for (DescribeQueues.Partition one : group.partitions) {
            table.row(
                    one.partition.topic(),
                    one.partition.partition(),
                    one.progress.startOffset < 0 ? "-" : one.progress.startOffset,
                    one.progress.lagUnknown ? "-" : one.progress.endOffset,
                    Amount.countOrUnknown(one.count(QueueCount.READY), one.progress.lagUnknown),
                    Amount.count(one.count(QueueCount.HELD)),
                    Amount.count(one.count(QueueCount.WAITING_BACKOFF)),
                    Amount.count(one.count(QueueCount.WAITING_DELAY)),
                    Amount.count(one.count(QueueCount.WAITING_KEY)),
                    Amount.count(one.count(QueueCount.DEAD)),
                    age(one.progress.oldestMs));
        }
        table.printTo(out);
    }

    private static void note(Output out, DescribeQueues.Group group, QueueCount count, String text) {
        long records = QueueQuery.count(group, count);
        if (records > 0) {
            out.line(Amount.count(records, "record") + " " + text);
        }
    }

    static String age(OptionalLong ms) {
        return ms.isPresent() ? Amount.time(ms.getAsLong()) : "-";
    }
}

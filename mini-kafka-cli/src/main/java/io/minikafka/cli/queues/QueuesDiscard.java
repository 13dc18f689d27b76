package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queues discard}. */
@Command(
        name = "discard",
        description = {
            "Discards dead letters of a queue, so that no redrive copies them. Without a selection, it "
                    + "discards all pending dead letters.",
            "The records stay in the dead-letter topic."
        },
        footer = {
            "Example:",
            "  mini-kafka queues discard mailers --at 0:7",
            "  mini-kafka queues discard mailers --where 'value.to == \"nobody\"' --dry-run"
        })
public final class QueuesDiscard implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private LetterSelection selection;

    @Mixin
    private Confirmation consent;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    public QueuesDiscard(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        selection.check();
        try (Session session = new Session(common);
                ShownRecords records = new ShownRecords(common, streams, "queues discard")) {
            QueueQuery.describe(session, groupId);
            DeadLetterTopic topic = DeadLetterTopic.of(session, groupId);
            LetterTransactions.requireNotMirrored(session, List.of(topic.name()));
            try (WaitingLetters letters = new WaitingLetters(common, topic, selection, records)) {
                LetterPlan plan = show(session, letters, new LetterTable(records));
                if (plan.size() > 0 && consent.isDryRun()) {
                    LetterTransactions.requireListsFit(session, plan);
                }
                report(topic, plan.size() == 0 || consent.isDryRun() ? plan : discard(session, topic, letters, plan));
            }
        }
        return ExitCode.OK;
    }

    private LetterPlan show(Session session, WaitingLetters letters, LetterTable table) {
        LetterPlan plan = letters.plan(session, letter -> {
            if (!common.json()) {
                table.add(letter);
            }
            return true;
        });
        table.printTo(streams.out());
        return plan;
    }

    private LetterPlan discard(Session session, DeadLetterTopic topic, WaitingLetters letters, LetterPlan plan) {
        consent.ask(streams, "Discard " + Amount.count(plan.size(), "dead letter") + " of queue " + groupId + "?");
        Map<String, String> own = new HashMap<>(common.producerTimeouts());
        own.put("transactional.id", topic.redriveId());
        try (LetterTransactions transactions =
                new LetterTransactions(session, topic, letters, common.clientSettings(own))) {
            return transactions.discard(plan);
        }
    }

    private void report(DeadLetterTopic topic, LetterPlan plan) {
        if (common.json()) {
            streams.out().json(out -> {
                out.writeStartObject();
                out.writeStringField("groupId", groupId);
                out.writeStringField("deadLetterTopic", topic.name());
                out.writeNumberField("records", plan.size());
                out.writeBooleanField("dryRun", consent.isDryRun());
                plan.writePlaces(out);
                out.writeEndObject();
            });
        } else if (plan.size() == 0) {
            streams.out().line(selection.noneIn(topic));
        } else {
            String what = consent.isDryRun()
                    ? " would be discarded; nothing was changed"
                    : " discarded; " + topic.name() + " keeps the records";
            streams.out().line(Amount.count(plan.size(), "dead letter") + what);
        }
    }
}

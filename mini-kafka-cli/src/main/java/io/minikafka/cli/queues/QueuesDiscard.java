package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.api.Settlement;
import java.util.Optional;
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
public final class QueuesDiscard extends ClientCommand {
    @Mixin
    private LetterSelection selection;

    @Mixin
    private Confirmation consent;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Override
    public Integer call() {
        selection.check();
        try (Session session = new Session(common);
                ShownRecords records = new ShownRecords(common, streams, "queues discard");
                LetterSteps steps = new LetterSteps(session, common, streams, groupId, selection)) {
            LetterTable table = new LetterTable(records, steps.reader);
            Settlement plan = steps.plan(
                    SettleDeadLetters.DISCARD, false, Optional.empty(), common.json() ? places -> {} : table::add);
            table.printTo(streams.out());
            if (plan.records() == 0 || consent.isDryRun()) {
                report(steps, plan.records());
            } else {
                consent.ask(
                        streams,
                        "Discard " + Amount.count(plan.records(), "dead letter") + " of queue " + groupId + "?");
                report(steps, steps.apply(plan, "discarded").records());
            }
        }
        return ExitCode.OK;
    }

    private void report(LetterSteps steps, long records) {
        if (common.json()) {
            streams.out().jsonObject(out -> {
                out.writeStringField("groupId", groupId);
                out.writeStringField("deadLetterTopic", steps.topic);
                out.writeNumberField("records", records);
                out.writeBooleanField("dryRun", consent.isDryRun());
                steps.writePlaces(out);
            });
        } else if (records == 0) {
            streams.out().line(selection.noneIn(steps.topic));
        } else {
            String what = consent.isDryRun()
                    ? " would be discarded; nothing was changed"
                    : " discarded; " + steps.topic + " keeps the records";
            streams.out().line(Amount.count(records, "dead letter") + what);
        }
    }
}

package io.minikafka.cli.topics;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.LossWarnings;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.cli.topics.TrimPlan.Cut;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics trim}. */
@Command(
        name = "trim",
        description = {
            "Deletes the oldest records of topics, which cannot be undone. The topics stay.",
            "Shows how many records each partition loses, and asks for confirmation."
        })
public final class TopicsTrim extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Option(
            names = "--before",
            required = true,
            paramLabel = "POSITION",
            description =
                    "Deletes all records before this position: " + StartPlace.FORMS + ". latest deletes all records.")
    private String before;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Trims only this partition. May be repeated.")
    private List<Integer> partitions = List.of();

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = NameSelection.HELP)
    private List<String> words;

    @Override
    public Integer call() {
        StartPlace place = StartPlace.parse("--before", before);
        try (Session session = new Session(common, AclOperation.DELETE)) {
            TrimPlan plan = new TrimPlan(session, place);
            List<Cut> cuts = TopicSelection.names(session, words).stream()
                    .flatMap(topic -> plan.of(topic, partitions).stream())
                    .toList();
            if (!common.json()) {
                show(cuts);
            }
            long records = cuts.stream().mapToLong(Cut::records).sum();
            DeleteRecords.Request request =
                    new DeleteRecords.Request(cuts.stream().map(Cut::element).toList());
            if (records > 0) {
                new LossWarnings(session, streams).printGroups(List.of(), request.partitions, false);
            }
            if (!consent.isDryRun() && records > 0) {
                consent.ask(streams, "Delete " + Amount.count(records, "record") + "?");
            }
            if (!consent.isDryRun() && cuts.stream().anyMatch(cut -> cut.newStart() > 0)) {
                // Without records, it completes a trim that has timed out. A refusal means that there was none.
                Predicate<RpcError> counts = error -> records > 0 || error.code.retriable();
                session.change(request, result -> result.partitions.stream().map(one -> one.error.filter(counts)));
            }
            report(cuts, records);
        }
        return ExitCode.OK;
    }

    private void show(List<Cut> cuts) {
        TextTable table =
                new TextTable("TOPIC", ">PARTITION", ">FIRST OFFSET", ">NEW FIRST OFFSET", ">DELETED RECORDS");
        cuts.forEach(cut -> table.row(
                cut.partition().topic(),
                cut.partition().partition(),
                cut.oldStart(),
                cut.newStart(),
                Amount.count(cut.records())));
        table.printTo(streams.out());
    }

    private void report(List<Cut> cuts, long records) {
        if (!common.json()) {
            String what = Amount.count(records, "record");
            streams.out()
                    .line(consent.isDryRun() ? what + " would be deleted; nothing was changed" : what + " deleted");
            return;
        }
        cuts.forEach(cut -> streams.out().jsonObject(out -> {
            out.writeStringField("topic", cut.partition().topic());
            out.writeNumberField("partition", cut.partition().partition());
            out.writeNumberField("logStartOffsetBefore", cut.oldStart());
            out.writeNumberField("logStartOffset", cut.newStart());
            out.writeNumberField("records", cut.records());
            out.writeBooleanField("dryRun", consent.isDryRun());
        }));
    }
}

package io.minikafka.cli.topics;

import io.minikafka.admin.AdminResults;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.LossWarnings;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.cli.topics.TrimPlan.Cut;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.error.BrokerException;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
public final class TopicsTrim implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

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

    public TopicsTrim(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        StartPlace place = StartPlace.parse("--before", before, InstantSource.system(), ZoneId.systemDefault());
        try (Session session = new Session(common, AclOperation.DELETE)) {
            TrimPlan plan = new TrimPlan(session, place);
            List<Cut> cuts = TopicSelection.names(session, words).stream()
                    .flatMap(topic -> plan.of(topic, partitions).stream())
                    .toList();
            if (!common.json()) {
                show(cuts);
            }
            long records = cuts.stream().mapToLong(Cut::records).sum();
            if (records > 0) {
                new LossWarnings(session, streams)
                        .printGroups(
                                List.of(),
                                cuts.stream()
                                        .map(cut -> new DeleteRecords.Partition(cut.partition(), cut.newStart()))
                                        .toList());
            }
            if (!consent.isDryRun() && records > 0) {
                consent.ask(streams, "Delete " + Amount.count(records, "record") + "?");
                session.get(delete(session, cuts).all());
            } else if (!consent.isDryRun() && cuts.stream().anyMatch(cut -> cut.newStart() > 0)) {
                confirm(session, cuts);
            }
            report(cuts, records);
        }
        return ExitCode.OK;
    }

    /** An earlier trim may have timed out before it was permanent. A refusal means that there was none. */
    private static void confirm(Session session, List<Cut> cuts) {
        AdminResults<TopicPartition, Long> results = delete(session, cuts);
        for (Cut cut : cuts) {
            session.get(results.value(cut.partition()).exceptionally(failure -> {
                if (BrokerException.of(failure).retriable()) {
                    throw BrokerException.of(failure);
                }
                return cut.oldStart();
            }));
        }
    }

    private static AdminResults<TopicPartition, Long> delete(Session session, List<Cut> cuts) {
        Map<TopicPartition, Long> newStarts = new HashMap<>();
        cuts.forEach(cut -> newStarts.put(cut.partition(), cut.newStart()));
        return session.admin().deleteRecords(newStarts);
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
        cuts.forEach(cut -> streams.out().json(out -> {
            out.writeStartObject();
            out.writeStringField("topic", cut.partition().topic());
            out.writeNumberField("partition", cut.partition().partition());
            out.writeNumberField("logStartOffsetBefore", cut.oldStart());
            out.writeNumberField("logStartOffset", cut.newStart());
            out.writeNumberField("records", cut.records());
            out.writeBooleanField("dryRun", consent.isDryRun());
            out.writeEndObject();
        }));
    }
}

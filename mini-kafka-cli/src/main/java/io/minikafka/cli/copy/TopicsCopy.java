package io.minikafka.cli.copy;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.records.FilterOptions;
import io.minikafka.cli.records.OpenTransactions;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics copy}. */
@Command(
        name = "copy",
        description = {
            "Copies the committed records of a topic to another one, with their partitions, order, keys, headers,"
                    + " timestamps and compression. A missing target is created with the partitions and configs of the source."
                    + " If the target has more partitions, the records are distributed by key.",
            "The same command continues after an interruption, or adds the records that are new since, and writes none"
                    + " twice. Its group id and transactional id are TARGET.copy-of.SOURCE. A copy of other records"
                    + " between the same topics adds a suffix to them."
        },
        footer = {
            "Example:",
            "  mini-kafka topics copy orders orders-test --from 2h",
            "  mini-kafka topics copy orders retries --append --where 'value.total > 100'"
        })
public final class TopicsCopy extends ClientCommand {
    static final String AGAIN = "the same command continues the copy, and repeats no record";
    static final String SKIP_DELETED = "--skip-deleted continues without the deleted records";

    @Mixin
    private CopyOptions options;

    @Mixin
    private FilterOptions filter;

    @Mixin
    private Confirmation consent;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "KEY=VALUE",
            description = "Overrides a config of a new target, for example retention.ms=-1. May be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            description = "Number of partitions of a new target. Default, and the minimum: that of the source.")
    private Integer partitions;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The source, which is only read.")
    private String sourceName;

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "A new topic, or one with at least as many partitions.")
    private String targetName;

    @Override
    public Integer call() {
        if (sourceName.equals(targetName)) {
            throw CliException.usage(
                    "source and target are both " + sourceName,
                    "mini-kafka groups reset-offsets lets a group read records again");
        }
        filter.requireExact();
        streams.interrupts().explain("stopped before any record was copied", "run the command again");
        configs.replaceAll(SettingText::toNumber);
        try (Session session = new Session(common, AclOperation.READ)) {
            TopicDescription source = session.topic(sourceName);
            OptionalInt wanted = partitions == null ? OptionalInt.empty() : OptionalInt.of(partitions);
            TargetTopic target = TargetTopic.plan(session, source, targetName, wanted, configs);
            CopyJob first = CopyJob.first(source, target, options.selection(filter));
            new OpenTransactions(streams)
                    .in(session, first.sources(), options.end().offsetLimit())
                    .await(session);
            boolean isFurther = target.exists() && Checkpoints.isFurther(session, first);
            run(session, isFurther ? first.further() : first, isFurther, target);
        } catch (BrokerException e) {
            throw explained(e);
        }
        return ExitCode.OK;
    }

    private void run(Session session, CopyJob job, boolean isFurther, TargetTopic target) {
        try (SourceReader reader = new SourceReader(streams, common, job, filter);
                Checkpoints checkpoints = new Checkpoints(session, common, job);
                Leaders leaders = new Leaders(session, common, job);
                BatchEncoder encoder = new BatchEncoder(new SourceCodecs(job, leaders), target)) {
            boolean isNew = !target.exists();
            CopyPlan plan = new CopyPlan(job, isFurther, options, reader);
            Optional<Position> stored = isNew ? Optional.empty() : lookAtTarget(plan, target, checkpoints);
            Position position = stored.orElseGet(plan::start);
            reader.selectFor(position);
            List<Range> ranges = plan.ranges(position);
            target.notes().forEach(this::note);
            introduce(job, isFurther, stored);
            CopyWarnings warnings = new CopyWarnings(job, target, position.placement(), this::note);
            CopyPreview preview =
                    new CopyPreview(reader, target, new Chunker(position.placement(), target), encoder, warnings);
            preview.sample(ranges);
            plan.findLate(ranges, warnings::late);
            Tally tally = new Tally(warnings);
            long skipped = 0;
            if (consent.isDryRun()) {
                preview.count(ranges, tally);
            } else {
                if (warnings.hasWarned() || (stored.isEmpty() && canRepeat(isFurther))) {
                    consent.ask(streams, "Copy the records anyway?");
                }
                if (!consent.isGiven()) {
                    warnings.stopAtNext();
                }
                begin(target, tally);
                TargetLog log = new TargetLog(session, job, leaders, target.topicId());
                CopyWriter writer = new CopyWriter(checkpoints, log, encoder, tally, log.newProducerId());
                skipped = new CopyRun(plan, reader, target, checkpoints, log, writer).copy(warnings::check);
            }
            report(tally.records(), skipped, isNew, stored.isPresent());
        }
    }

    /** Returns the position of an earlier run. */
    private static Optional<Position> lookAtTarget(CopyPlan plan, TargetTopic target, Checkpoints checkpoints) {
        List<Long> ends = target.offsets(ListOffsets.LATEST); // first, because positions precede their batches
        Optional<Position> stored = checkpoints.peek();
        plan.requireOnlyOwnRecords(stored, ends);
        return stored;
    }

    private void introduce(CopyJob job, boolean isFurther, Optional<Position> stored) {
        if (stored.isPresent()) {
            note("this run continues an earlier one where that stopped"
                    + (options.hasStart()
                            ? ", not at --from " + options.from + "; after mini-kafka groups delete " + job.id()
                                    + ", it starts anew"
                            : ""));
            return;
        }
        if (canRepeat(isFurther)) {
            note("an earlier copy to " + targetName + " had another --from or another condition, so this one starts"
                    + " anew, and repeats the records that both select");
        }
        if (Placement.ofNew(job) == Placement.BY_KEY) {
            note(targetName + " has " + job.targetPartitions() + " partitions and " + sourceName + " has "
                    + job.sourcePartitions() + ", so the records are distributed by key");
        }
    }

    /** Without {@code --append}, the target of a further copy must be empty. */
    private boolean canRepeat(boolean isFurther) {
        return isFurther && options.appends;
    }

    private void begin(TargetTopic target, Tally tally) {
        if (!target.exists()) {
            target.create();
        }
        streams.interrupts()
                .explain(() -> Interrupts.stopped(
                        "the copy was interrupted after " + Amount.count(tally.records(), "record"), AGAIN));
        streams.interrupts().defer(); // the reader sees it
    }

    private CliException explained(BrokerException e) {
        return switch (e.code()) {
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH ->
                new CliException(
                        ExitCode.FAILED,
                        "another run has taken over the copy to " + targetName
                                + ", or this one was paused for too long",
                        AGAIN,
                        e);
            case OFFSET_OUT_OF_RANGE ->
                new CliException(
                        ExitCode.FAILED,
                        "records were deleted before they were copied: " + e.getMessage(),
                        SKIP_DELETED,
                        e);
            case INVALID_PARAMS -> new CliException(ExitCode.USAGE, e.getMessage(), "", e);
            default -> Failures.of(e, AclOperation.READ);
        };
    }

    private void note(String text) {
        streams.note("mini-kafka topics copy: " + text);
    }

    private void report(long records, long skipped, boolean isNew, boolean isContinued) {
        boolean isDryRun = consent.isDryRun();
        printResult(
                JsonObject.EMPTY
                        .with("source", sourceName)
                        .with("target", targetName)
                        .with("created", isNew && !isDryRun)
                        .with("records", records)
                        .with("skippedOffsets", skipped)
                        .with("dryRun", isDryRun)
                        .with("continued", isContinued),
                Amount.count(records, "record") + (isDryRun ? " would be" : "") + " copied from " + sourceName
                        + " to " + (isNew ? "the new topic " : "") + targetName
                        + (skipped > 0 ? "; " + Amount.count(skipped, "deleted offset") + " skipped" : "")
                        + (isDryRun ? "; nothing was changed" : ""));
    }
}

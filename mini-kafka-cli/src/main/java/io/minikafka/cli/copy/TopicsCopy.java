package io.minikafka.cli.copy;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.records.FilterOptions;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics copy}. */
@Command(
        name = "copy",
        description = {
            "Copies the committed records of a topic to another one, with their partitions, order, keys, headers and"
                    + " timestamps. A missing target is created with the partitions and configs of the source.",
            "The same command continues after an interruption, or adds the records that are new since, and writes none"
                    + " twice. Its group id and transactional id are TARGET.copy-of.SOURCE."
        },
        footer = {
            "Example:",
            "  mini-kafka topics copy orders orders-test --from 2h",
            "  mini-kafka topics copy orders retries --append --where 'value.total > 100'"
        })
public final class TopicsCopy implements Callable<Integer> {
    static final String AGAIN = "the same command continues the copy, and repeats no record";
    static final String SKIP_DELETED = "--skip-deleted continues without the deleted records";

    private final Streams streams;

    @Mixin
    private CommonOptions common;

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

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The source, which is only read.")
    private String sourceName;

    @Parameters(index = "1", paramLabel = "TARGET", description = "A new topic, or one with as many partitions.")
    private String targetName;

    public TopicsCopy(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        if (sourceName.equals(targetName)) {
            throw CliException.usage(
                    "source and target are both " + sourceName,
                    "mini-kafka groups reset-offsets lets a group read records again");
        }
        filter.requireNotEmpty();
        configs.replaceAll(SettingText::toNumber);
        try (Session session = new Session(common, AclOperation.READ)) {
            TopicDescription source =
                    session.getOfTopic(sourceName, session.admin().describeTopic(sourceName));
            run(session, new CopyJob(source, targetName, options.selection(filter)));
        } catch (BrokerException e) {
            throw explained(e);
        }
        return ExitCode.OK;
    }

    private void run(Session session, CopyJob job) {
        TargetTopic target = TargetTopic.plan(session, job, configs);
        boolean isNew = !target.exists();
        try (SourceReader reader = new SourceReader(streams, common, job, filter);
                Checkpoints checkpoints = new Checkpoints(session, common, job)) {
            CopyRun run = new CopyRun(job, options, reader, target, checkpoints);
            List<Range> ranges = run.preview();
            target.notes().forEach(this::note);
            RetentionWatch retention = new RetentionWatch(job, target, this::note);
            reader.readFirsts(ranges, retention); // also fails for a wrong condition, before anything is changed
            long records;
            if (consent.isDryRun()) {
                AtomicLong count = new AtomicLong();
                reader.read(ranges, retention.andThen(record -> count.incrementAndGet()));
                records = count.get();
            } else {
                if (retention.hasWarned()) {
                    consent.askIfTerminal(streams, "Copy the records anyway?");
                }
                if (isNew) {
                    target.create();
                }
                streams.interrupts().on(() -> {}); // the reader sees it
                try (TargetLog log = new TargetLog(session, common, job, target.topicId())) {
                    records = run.copy(log, retention);
                }
            }
            reader.reportOpenTransaction();
            report(records, run.skipped(), isNew);
        }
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
        streams.err().println(SafeText.of("mini-kafka topics copy: " + text));
    }

    private void report(long records, long skipped, boolean isNew) {
        boolean isDryRun = consent.isDryRun();
        if (common.json()) {
            streams.out()
                    .json(JsonObject.EMPTY
                            .with("source", sourceName)
                            .with("target", targetName)
                            .with("created", isNew && !isDryRun)
                            .with("records", records)
                            .with("skippedOffsets", skipped)
                            .with("dryRun", isDryRun));
        } else {
            streams.out()
                    .line(Amount.count(records, "record") + (isDryRun ? " would be" : "") + " copied from " + sourceName
                            + " to " + (isNew ? "the new topic " : "") + targetName
                            + (skipped > 0 ? "; " + Amount.count(skipped, "deleted offset") + " skipped" : "")
                            + (isDryRun ? "; nothing was changed" : ""));
        }
    }
}

package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas import}. */
@Command(
        name = "import",
        description =
                "Adds the schemas of an export or of another registry with their versions, ids, guids and references, and takes over the settings. Changes nothing if an id or a version means another schema here. Skips what is there, so it can be run again.",
        footer = "Example: mini-kafka schemas import --from http://localhost:8081")
public final class SchemasImport implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private OtherRegistry other;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "What schemas export has printed, at most 128 MiB; - is standard input.")
    private String file;

    @Option(names = "--dry-run", description = "Shows what it would do, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description =
                    "Also gives ids that were deleted permanently here to other schemas. Records that still have such an id are misread.")
    private boolean force;

    public SchemasImport(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws Exception {
        if (other.isNamed() == (file != null)) {
            throw CliException.usage("name either a file or --from", "- is standard input");
        }
        Export export = file == null
                ? other.read(common, streams.err(), this::topics)
                : Export.parse(InputFile.name(file), InputFile.read(streams, file, Export.MAX_BYTES));
        try (Session session = new Session(common)) {
            ImportPlan plan = ImportPlan.of(export, Export.of(session));
            Map<String, String> failed = new LinkedHashMap<>();
            if (!dryRun) {
                plan.settingsBefore().forEach((subject, own) -> alter(session, subject, own));
                addVersions(session, plan, failed);
                plan.settingsAfter().forEach((subject, own) -> alter(session, subject, own));
            }
            other.printLeftOut(streams.err());
            if (!failed.isEmpty()) {
                throw incomplete(List.copyOf(failed.values()), export.versions().size());
            }
            report(plan, export.versions().size() - plan.adds());
        }
        other.requireWholeConfigs();
        return ExitCode.OK;
    }

    private List<String> topics() {
        try (Session session = new Session(common)) {
            return session.get(session.admin().listTopics()).stream()
                    .map(topic -> topic.name())
                    .toList();
        }
    }

    private static void alter(Session session, String subject, SubjectSettings own) {
        session.get(session.admin().schemas().alterSubject(subject, own, SchemaOption.FORCE, SchemaOption.IMPORT));
    }

    /**
     * Only the subjects that get versions are in the mode IMPORT, and only meanwhile. A version that the registry refuses
     * is added to {@code failed} with the reason. Any other failure ends the import.
     */
    private void addVersions(Session session, ImportPlan plan, Map<String, String> failed) {
        SchemaAdmin registry = session.admin().schemas();
        Map<String, Optional<SchemaMode>> modes = new HashMap<>();
        Progress progress = new Progress(streams);
        try {
            int done = 0;
            for (ImportPlan.Step step : plan.steps()) {
                SchemaVersion one = step.version();
                modes.computeIfAbsent(
                        one.subject,
                        subject -> session.get(registry.alterSubject(
                                        subject,
                                        SubjectSettings.of(SchemaMode.IMPORT),
                                        SchemaOption.FORCE,
                                        SchemaOption.IMPORT))
                                .mode
                                .filter(mode ->
                                        mode != SchemaMode.IMPORT)); // an import that was killed has left this one
                String name = one.version + " " + one.subject;
                if (!failed.containsKey(name)) {
                    take(session, step).ifPresent(refusal -> failed.put(name, one + ": " + refusal));
                }
                int count = ++done;
                progress.show(() -> Progress.bar(count, plan.steps().size()));
            }
        } finally {
            progress.clear();
            modes.forEach((subject, mode) -> session.get(
                    mode.isPresent()
                            ? registry.alterSubject(subject, SubjectSettings.of(mode.get()))
                            : registry.alterSubject(subject, SubjectSettings.NONE, SchemaOption.RESET_MODE)));
        }
    }

    private CliException incomplete(List<String> refusals, int versions) {
        String next = "all other versions are imported, and another import skips them";
        if (refusals.size() == 1) {
            return new CliException(ExitCode.FAILED, refusals.get(0), next);
        }
        refusals.forEach(refusal -> streams.err().println(SafeText.of(refusal)));
        return new CliException(
                ExitCode.FAILED, refusals.size() + " versions of " + versions + " could not be imported", next);
    }

    /** Returns why the registry has refused the step. */
    private Optional<String> take(Session session, ImportPlan.Step step) {
        SchemaAdmin registry = session.admin().schemas();
        SchemaVersion one = step.version();
        try {
            if (step.isDelete()) {
                session.get(registry.deleteSchemas(one.subject, one.version));
                return Optional.empty();
            }
            SchemaVersion stored = session.call(new RegisterSchema.Request(
                            one.subject, one.schema, OptionalInt.of(one.id), OptionalInt.of(one.version), options(one)))
                    .version;
            if (stored.id != one.id || stored.version != one.version) {
                return Optional.of("the registry has this schema as " + stored);
            }
            if (!one.guid.isEmpty() && !one.guid.equals(stored.guid)) {
                streams.err()
                        .println(SafeText.of(one + " had the guid " + one.guid + " and has " + stored.guid
                                + " here; records that name the old one cannot be decoded"));
            }
            return Optional.empty();
        } catch (CliException e) {
            if (isRefusalOfTheRegistry(e)) {
                return Optional.of(e.getMessage());
            }
            throw new CliException(
                    e.exitCode(),
                    one + ": " + e.getMessage(),
                    "what came before it is imported, and another import skips that",
                    e);
        }
    }

    /** The registry's own errors have the numbers of its REST API. */
    private static boolean isRefusalOfTheRegistry(Throwable failure) {
        return failure instanceof BrokerException broker
                ? broker.code().number() >= ErrorCode.SUBJECT_NOT_FOUND.number()
                : failure.getCause() != null && isRefusalOfTheRegistry(failure.getCause());
    }

    private SchemaOption[] options(SchemaVersion one) {
        List<SchemaOption> options = new ArrayList<>();
        if (!one.declaredIndexes) {
            options.add(SchemaOption.OLD_INDEXES);
        }
        if (force) {
            options.add(SchemaOption.FORCE);
        }
        return options.toArray(SchemaOption[]::new);
    }

    private void report(ImportPlan plan, long skipped) {
        if (common.json()) {
            streams.out()
                    .json(JsonObject.EMPTY
                            .with("imported", plan.adds())
                            .with("deleted", plan.deletes())
                            .with("skipped", skipped)
                            .with("settings", (long) plan.settings().size())
                            .with("dryRun", dryRun));
            return;
        }
        plan.settings().forEach((subject, own) -> streams.out().line(SafeText.of(Export.describe(subject, own))));
        streams.out()
                .line(Amount.count(plan.adds(), "version")
                        + (dryRun ? " would be imported" : " imported")
                        + (plan.deletes() > 0 ? ", " + plan.deletes() + " soft-deleted as in the source" : "")
                        + (skipped > 0 ? ", " + skipped + " already there" : "")
                        + (dryRun ? "; nothing was changed" : ""));
    }
}

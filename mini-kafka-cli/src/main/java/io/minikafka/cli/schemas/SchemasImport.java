package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SubjectSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas import}. */
@Command(
        name = "import",
        description = "Imports the schemas of an export or of another registry with their versions, ids, guids, "
                + "references and settings. Changes nothing if an id or a version belongs to a different schema"
                + " here. Skips versions that already exist, so it can be repeated.",
        footer = "Example: mini-kafka schemas import --from http://localhost:8081")
public final class SchemasImport extends ClientCommand {
    @Mixin
    private OtherRegistry other;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The output of schemas export, at most 128 MiB; - is standard input.")
    private String file;

    @Option(names = "--dry-run", description = "Shows what it would do, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "Allows an id that was permanently deleted here to be reused for a different schema. Records "
                    + "that still have such an id are then decoded incorrectly.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        if (other.isNamed() == (file != null)) {
            throw CliException.usage("name either a file or --from", "- is standard input");
        }
        streams.interrupts().explain("stopped before anything was imported", "run the command again");
        Export export = file == null
                ? other.read(common, streams.err(), this::topics)
                : Export.parse(InputFile.name(file), InputFile.read(streams, file, Export.MAX_BYTES));
        try (Session session = new Session(common)) {
            Export present = Export.of(session);
            ImportPlan plan = ImportPlan.of(file == null ? sparingOwnSubjects(export, present) : export, present);
            List<SchemaOption> options = force ? List.of(SchemaOption.FORCE) : List.of();
            ImportTarget target = dryRun
                    ? new ImportTrial(session, plan.present(), options)
                    : new ImportWriter(session, plan, options);
            ImportRun run = new ImportRun(
                    target,
                    streams,
                    dryRun ? "nothing was changed" : "what came before it is imported, and another import skips that");
            take(run, target, plan);
            requireComplete(run, export.versions().size());
            report(plan, export.versions().size() - plan.adds(), target.unchecked());
        }
        other.requireWholeConfigs();
        return ExitCode.OK;
    }

    /** As for a mirror, the settings of another registry do not apply to a subject that has versions only here. */
    private Export sparingOwnSubjects(Export source, Export present) {
        Set<String> own = new TreeSet<>(source.settings().keySet());
        own.retainAll(present.subjectsWithVersions());
        own.removeAll(source.subjectsWithVersions());
        Map<String, SubjectSettings> settings = new TreeMap<>(source.settings());
        for (String subject : own) {
            SubjectSettings theirs = settings.remove(subject);
            SubjectSettings ours = present.settings().getOrDefault(subject, SubjectSettings.NONE);
            if (!theirs.or(ours).equals(ours)) {
                print(List.of(Export.describe(subject, theirs)
                        + " is not copied, because the subject has versions here and none there"));
            }
        }
        return new Export(source.versions(), settings);
    }

    private List<String> topics() {
        try (Session session = new Session(common)) {
            return session.topics().stream().map(topic -> topic.name()).toList();
        }
    }

    /** Whatever ends the run, the user learns what it has met so far. */
    private void take(ImportRun run, ImportTarget target, ImportPlan plan) {
        try {
            run.run(plan);
        } catch (RuntimeException e) {
            if (common.json()) {
                print(changedSettings(run));
            }
            print(run.refusedVersions);
            print(run.refusedSettings);
            throw e;
        } finally {
            if (!common.json()) {
                changedSettings(run).forEach(streams::say);
            }
            print(run.notices);
            print(target.unchecked());
            other.printLeftOut(streams.err());
        }
    }

    private void requireComplete(ImportRun run, int versions) {
        List<String> refusals = Stream.concat(run.refusedVersions.stream(), run.refusedSettings.stream())
                .toList();
        if (common.json() && !refusals.isEmpty()) {
            print(changedSettings(run)); // the report that would count them is not printed
        }
        String next = dryRun
                ? "all other versions would be imported; nothing was changed"
                : "all other versions are imported, and another import skips them";
        if (refusals.size() == 1) {
            throw CliException.failed(refusals.get(0), next);
        }
        if (!refusals.isEmpty()) {
            print(refusals);
            throw CliException.failed(
                    Amount.count(run.refusedVersions.size(), "version") + " of " + versions
                            + (run.refusedSettings.isEmpty()
                                    ? ""
                                    : " and " + Amount.count(run.refusedSettings.size(), "setting"))
                            + (dryRun ? " would be refused" : " could not be imported"),
                    next);
        }
    }

    private static List<String> changedSettings(ImportRun run) {
        return run.changedSettings.entrySet().stream()
                .map(own -> Export.describe(own.getKey(), own.getValue()))
                .toList();
    }

    private void print(List<String> lines) {
        lines.forEach(streams::note);
    }

    private void report(ImportPlan plan, long skipped, List<String> unchecked) {
        printResult(
                JsonObject.EMPTY
                        .with("imported", plan.adds())
                        .with("deleted", plan.deletes())
                        .with("skipped", skipped)
                        .with("settings", (long) plan.settings().size())
                        .with("dryRun", dryRun)
                        .with("checked", unchecked.isEmpty()),
                Amount.count(plan.adds(), "version")
                        + (dryRun ? " would be imported" : " imported")
                        + (plan.deletes() > 0 ? ", " + plan.deletes() + " soft-deleted as in the source" : "")
                        + (skipped > 0 ? ", " + skipped + " already there" : "")
                        + (dryRun ? "; nothing was changed" : ""));
    }
}

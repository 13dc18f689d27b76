package io.minikafka.cli.setup;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.schemas.InputFile;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.BrokenPipe;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apply}. */
@Command(
        name = "apply",
        description = {
            "Makes topics, queues, users, ACLs and quotas match a YAML file, such as one from mini-kafka export.",
            "It validates the whole file, shows the differences, and applies them. It asks before a deletion, and before a change that can"
                    + " delete records. With --dry-run, the exit code is 6 if there are differences. docs/guides/setup.md describes the file."
        },
        footer = "Example: mini-kafka apply kafka.yaml --dry-run")
public final class ApplyCommand implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private Confirmation consent;

    @Option(
            names = "--prune",
            description =
                    "Deletes the entries and resets the configs that the file omits, but only in the sections that it has.")
    private boolean prune;

    @Option(
            names = "--force",
            description =
                    "Skips the same checks as in topics grow and acls add: adds partitions although a streams group"
                            + " depends on their number, and accepts ACLs that can match no topic.")
    private boolean force;

    @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
    private String file;

    public ApplyCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException {
        Problems problems = new Problems(InputFile.name(file));
        Setup setup = new SetupReader(problems).read(InputFile.read(streams, file, YamlDocument.MAX_BYTES));
        problems.requireNone(streams);
        try (Session session = new Session(common)) {
            Plan plan = new Plan(session, setup, problems, streams, new Plan.Options(prune, consent.isDryRun(), force));
            new TopicPlanner(plan).plan(new QueuePlanner(plan).plan());
            new UserPlanner(plan, new PasswordCheck(common.adminSettings())).plan();
            new AclPlanner(plan).plan();
            new QuotaPlanner(plan).plan();
            problems.requireNone(streams);

            List<Change> changes = plan.changes();
            if (changes.isEmpty()) {
                say("no differences");
                return ExitCode.OK;
            }
            changes.forEach(change -> change.lines().forEach(this::say));
            if (consent.isDryRun()) {
                changes.forEach(this::printJson);
                say(Amount.count(changes.size(), "difference") + "; nothing was changed");
                return ExitCode.DRIFT;
            }
            confirm(changes);
            apply(changes);
            return ExitCode.OK;
        }
    }

    private void confirm(List<Change> changes) {
        List<Change> deleting =
                changes.stream().filter(Change::needsConfirmation).toList();
        if (deleting.isEmpty()) {
            return;
        }
        if (common.json()) {
            deleting.forEach(change -> change.lines().forEach(streams.err()::println));
        }
        consent.ask(
                streams,
                "Apply " + Amount.count(changes.size(), "change") + ", of which " + deleting.size()
                        + " can delete data?");
    }

    private void apply(List<Change> changes) {
        for (int done = 0; done < changes.size(); done++) {
            Change change = changes.get(done);
            try {
                change.requests().run();
            } catch (CliException e) {
                throw new CliException(
                        e.exitCode(),
                        "cannot " + change.title() + ": " + e.getMessage(),
                        done + " of " + changes.size() + " changes were applied, and another run applies the rest",
                        e);
            }
            printJson(change);
        }
        say(Amount.count(changes.size(), "change") + " applied");
    }

    private void say(String line) {
        if (!common.json()) {
            print(out -> out.line(line));
        }
    }

    private void printJson(Change change) {
        if (common.json()) {
            print(out -> out.json(json -> change.write(json, consent.isDryRun())));
        }
    }

    /** A closed pipe ends other commands with success, which here would mean that the cluster matches the file. */
    private void print(Consumer<Output> writer) {
        try {
            writer.accept(streams.out());
            streams.out().flush();
        } catch (BrokenPipe e) {
            streams.out().discard();
        }
    }
}

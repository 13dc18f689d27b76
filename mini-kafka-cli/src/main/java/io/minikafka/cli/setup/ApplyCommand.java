package io.minikafka.cli.setup;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.schemas.InputFile;
import io.minikafka.cli.terminal.Confirmation;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apply}. */
@Command(
        name = "apply",
        description = {
            "Makes topics, queues, users, ACLs and quotas match a YAML file, such as one from mini-kafka export.",
            "It validates the whole file, shows the differences and their effects, and applies them. It asks before a deletion, and before"
                    + " a change that can delete records, move keys or take access away. It refuses to lock out its user or to delete the last administrator. With"
                    + " --dry-run, the exit code is 6 if there are differences. docs/guides/setup.md describes the file."
        },
        footer = "Example: mini-kafka apply kafka.yaml --dry-run")
public final class ApplyCommand extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Option(
            names = "--prune",
            description =
                    "Deletes the entries and resets the configs that the file omits, but only in its sections and its scope.")
    private boolean prune;

    @Option(
            names = "--force",
            description =
                    "Skips the same checks as in topics grow and acls add: adds partitions although a streams group"
                            + " depends on their number, and accepts ACLs that can match no topic, and unusual user names.")
    private boolean force;

    @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
    private String file;

    @Override
    public Integer call() throws IOException {
        streams.interrupts().explain("interrupted", "nothing was changed");
        Problems problems = new Problems(InputFile.name(file));
        Plan.Options options = new Plan.Options(prune, consent.isDryRun(), force);
        Setup setup =
                new SetupReader(problems, options).read(InputFile.readLeniently(streams, file, YamlDocument.MAX_BYTES));
        problems.requireNone(streams);
        try (Session session = new Session(common)) {
            Plan plan = new Plan(session, common, setup, problems, streams, options);
            new TopicPlanner(plan).plan(new QueuePlanner(plan).plan());
            new UserPlanner(plan, new PasswordCheck(common.adminSettings())).plan();
            new QuotaPlanner(plan).plan();
            new AclPlanner(plan).plan();
            problems.requireNone(streams);
            return new PlanRun(streams, common, consent, session.metadata().clusterId, plan.changes()).run();
        }
    }
}

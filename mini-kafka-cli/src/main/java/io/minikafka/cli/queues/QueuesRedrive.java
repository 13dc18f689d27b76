package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.Redrive;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.api.Settlement;
import io.minikafka.producer.ProducerConfig;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queues redrive}. */
@Command(
        name = "redrive",
        description = {
            "Retries the dead letters of a queue: copies them back to their partitions, as new records "
                    + "without a delay. Without a selection, it copies all pending dead letters.",
            "Each dead letter is copied once, even if the command is interrupted and repeated, because it"
                    + " uses transactions. Its group id and transactional id are GROUP.redrive. The dead letters "
                    + "stay in their topic. Those that cannot be copied stay pending, and the exit code is then 1."
        },
        footer = {
            "Example:",
            "  mini-kafka queues dead-letters mailers",
            "  mini-kafka queues redrive mailers --at 0:7",
            "  mini-kafka queues redrive mailers --search 'disk quota' --dry-run"
        })
public final class QueuesRedrive extends ClientCommand {
    private static final String COMPRESSION = "compression.type";

    @Mixin
    private ClientSettings settings;

    @Mixin
    private LetterSelection selection;

    @Option(
            names = "--force",
            description = "Copies the records even if other groups read the topic and will receive them again.")
    private boolean force;

    @Option(names = "--dry-run", description = "Shows which dead letters it would copy, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Has no effect, because a redrive does not ask for confirmation.")
    @SuppressWarnings("UnusedVariable") // scripts pass it to all commands that change a queue
    private boolean yes;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Override
    public Integer call() {
        selection.check();
        try (Session session = new Session(common);
                ShownRecords shown = new ShownRecords(common, streams, "queues redrive");
                LetterSteps steps = new LetterSteps(session, common, streams, groupId, selection)) {
            LetterTable table = new LetterTable(shown, steps.reader);
            boolean isShown = dryRun
                    && !common.json()
                    && (selection.isGiven() || streams.out().isTerminal());
            Settlement plan =
                    steps.plan(SettleDeadLetters.RETRY, force, compression(), isShown ? table::add : places -> {});
            requireNoOtherReaders(session, plan);
            table.printTo(streams.out());
            Settlement done = plan.records() == 0 || dryRun ? plan : steps.apply(plan, "copied");
            report(steps, done.records(), plan.skipped(), plan.targets);
            if (plan.skipped() > 0) {
                throw CliException.failed(
                        Amount.count(plan.skipped(), "dead letter")
                                + " left pending: without a copy of the record, or from a topic that the queue does not read",
                        "if a topic was deleted and created again, mini-kafka queues create " + groupId
                                + " TOPIC adds it to the queue again; mini-kafka queues discard gives up the others");
            }
        }
        return ExitCode.OK;
    }

    /** The broker writes the copies, so this is the only setting of a producer that still matters. */
    private Optional<String> compression() {
        Map<String, String> own = Map.of("transactional.id", groupId + Redrive.SUFFIX);
        Map<String, String> usual = common.clientSettings(own);
        Map<String, String> given = settings.over(common, own, ProducerConfig.KEYS);
        if (!given.entrySet().containsAll(own.entrySet())) {
            throw CliException.usage(
                    "--set cannot change transactional.id",
                    "it must be " + groupId + Redrive.SUFFIX + ", which keeps two commands apart");
        }
        given.forEach((name, value) -> {
            if (!name.equals(COMPRESSION) && !value.equals(usual.get(name))) {
                streams.err()
                        .println("mini-kafka queues redrive: warning: --set " + name + " has no effect; only "
                                + COMPRESSION + " applies to the copies");
            }
        });
        return Optional.ofNullable(given.get(COMPRESSION))
                .map(codec -> codec.strip().toLowerCase(Locale.ROOT))
                .filter(codec -> !codec.equals("none"));
    }

    private static void requireNoOtherReaders(Session session, Settlement plan) {
        plan.uncheckedTopics.forEach(topic -> QueueQuery.consumedBy(session, topic)); // names the missing permission
        if (!plan.otherReaders.isEmpty()) {
            throw CliException.failed(
                    Settlement.aboutReaders(plan.targets, plan.otherReaders) + "; nothing was changed",
                    "--force copies them anyway; mini-kafka queues delete or groups delete removes a group that nobody needs");
        }
    }

    private void report(LetterSteps steps, long records, long skipped, Set<String> targets) {
        if (common.json()) {
            streams.out().jsonObject(out -> {
                out.writeStringField("groupId", groupId);
                out.writeStringField("deadLetterTopic", steps.topic);
                out.writeNumberField("records", records);
                out.writeNumberField("skipped", skipped);
                out.writeBooleanField("dryRun", dryRun);
                if (selection.isGiven()) {
                    steps.writePlaces(out);
                }
            });
            return;
        }
        String what =
                Amount.count(records, "dead letter") + (dryRun ? " would be" : "") + " copied from " + steps.topic;
        streams.out()
                .line(
                        records > 0
                                ? what + " to " + String.join(", ", targets)
                                : skipped > 0 ? what : selection.noneIn(steps.topic));
    }
}

package io.minikafka.cli.topics;

import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics grow}. */
@Command(
        name = "grow",
        description = {
            "Adds partitions to a topic. They cannot be removed again.",
            "New records of a key may go to another partition than its old records, so their order is not kept."
        })
public final class TopicsGrow extends ClientCommand {
    /** What more partitions mean for a compacted topic. */
    public static final String KEYS_MOVE =
            "keys move to other partitions for good, and new values and tombstones no longer replace their old values";

    @Option(
            names = {"-p", "--partitions"},
            required = true,
            paramLabel = "N",
            description = "Number of partitions afterwards, including the existing ones.")
    private int partitions;

    @Mixin
    private Confirmation consent;

    @Option(
            names = "--force",
            description =
                    "Adds them even if the state or the internal topics of a streams group depend on the number of partitions,"
                            + " or if an unavailable group coordinator prevents this check.")
    private boolean force;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.ALTER)) {
            int before = session.topic(topic).partitions().size();
            List<String> risks = partitions > before ? risks(session) : List.of();
            risks.forEach(streams::warn);
            if (!risks.isEmpty() && !consent.isDryRun()) {
                consent.ask(streams, "Add the partitions?");
            }
            Execution execution = consent.isDryRun() ? Execution.DRY_RUN : Execution.APPLY;
            session.getOfTopic(
                    topic,
                    session.admin()
                            .createPartitions(Map.of(topic, partitions), execution)
                            .value(topic));
            report(before);
        }
        return ExitCode.OK;
    }

    private List<String> risks(Session session) {
        List<String> risks = new ArrayList<>();
        if (!force) {
            checkStreams(session, topic).ifPresent(risks::add);
        }
        if (mayBeCompacted(session) && mayHaveRecords(session)) {
            risks.add("topic " + topic + " is compacted, or its configs are hidden; " + KEYS_MOVE);
        }
        return risks;
    }

    /** Fails if a visible streams group depends on the topic. Returns a warning if other groups are hidden. */
    public static Optional<String> checkStreams(Session session, String topic) {
        if (!session.metadata().mayHaveStreamsGroups) {
            return Optional.empty();
        }
        CheckLoss.Request change = new CheckLoss.Request(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Optional.of(topic));
        CheckLoss.Growth growth;
        try {
            growth = session.retrying(
                            () -> session.call(change),
                            code -> code.retriable() && code != ErrorCode.COORDINATOR_NOT_AVAILABLE)
                    .growth
                    .orElseThrow();
        } catch (CliException e) {
            throw e.withNext((e.next().isEmpty() ? "try again" : e.next()) + "; --force skips this check");
        }
        if (growth.objection.isPresent()) {
            throw CliException.failed(
                    growth.objection.get() + "; nothing was changed",
                    "--force adds them anyway; first read \"Continue after a topic has grown\" in docs/guides/kafka-streams.md");
        }
        return growth.unchecked.map(why -> "could not check whether a streams group uses " + topic + ": " + why);
    }

    private boolean mayBeCompacted(Session session) {
        try {
            return session.get(session.admin().describeConfigs(topic)).stream()
                    .anyMatch(config -> config.name().equals("cleanup.policy")
                            && config.value().toLowerCase(Locale.ROOT).contains("compact"));
        } catch (CliException unknown) {
            return true;
        }
    }

    private boolean mayHaveRecords(Session session) {
        try {
            return TopicSummary.of(topic, session.get(session.admin().describeLogDirs(List.of(topic))))
                            .records()
                    > 0;
        } catch (CliException unknown) {
            return true;
        }
    }

    private void report(int before) {
        boolean dryRun = consent.isDryRun();
        printResult(
                JsonObject.EMPTY
                        .with("name", topic)
                        .with("before", before)
                        .with("partitions", partitions)
                        .with("dryRun", dryRun),
                "topic " + topic + (dryRun ? " would have " : " has ") + Amount.count(partitions, "partition")
                        + ", before " + before);
    }
}

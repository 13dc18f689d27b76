package io.minikafka.cli.topics;

import io.minikafka.admin.AdminResults;
import io.minikafka.admin.LogDirDescription;
import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.LossWarnings;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteTopics;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.api.TopicOutcomes;
import io.minikafka.common.rpc.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code topics delete}. */
@Command(
        name = "delete",
        description = "Deletes topics and all their records. Only a backup can undo this: if the brokers have a"
                + " bucket, it first saves to it, and prints the command that restores each topic.")
public final class TopicsDelete extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = NameSelection.HELP)
    private List<String> words;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.DELETE)) {
            Set<String> names = TopicSelection.names(session, words);
            List<TopicDescription> found = new ArrayList<>();
            AdminResults<String, TopicDescription> descriptions =
                    session.admin().describeTopics(names);
            for (String name : names) {
                found.add(session.getOfTopic(name, descriptions.value(name)));
            }
            Optional<LogDirDescription> logs =
                    session.getIfAllowed(session.admin().describeLogDirs(names));
            TieredSizes tiered = TieredSizes.of(session, names);
            if (!common.json()) {
                show(found, logs);
                names.stream().filter(tiered.topics()::contains).forEach(name -> showTiered(name, tiered));
            }
            new LossWarnings(session, streams)
                    .printGroups(List.copyOf(names), List.of(), consent.isDryRun() || !consent.isGiven());
            RestoreHint hint = RestoreHint.NONE;
            if (consent.isDryRun()) {
                validate(session, List.copyOf(names));
            } else {
                consent.ask(streams, "Delete " + Amount.count(found.size(), "topic") + " with all records?");
                hint = RestoreHint.beforeDeletion(session, names);
                Map<String, String> ids = new LinkedHashMap<>();
                found.forEach(topic -> ids.put(topic.name(), topic.topicId()));
                delete(session, ids);
            }
            report(found, logs, tiered, hint);
        }
        return ExitCode.OK;
    }

    /** Removes each topic that it deletes from {@code left}. Its ids keep a topic that was created again since it was shown. */
    public static void delete(Session session, Map<String, String> left) {
        session.retrying(
                () -> {
                    TopicOutcomes outcomes =
                            session.call(new DeleteTopics.Request(List.copyOf(left.keySet()), List.of(), left));
                    outcomes.topics.stream().filter(one -> one.error.isEmpty()).forEach(one -> left.remove(one.name));
                    requireAllowed(session, outcomes);
                    return outcomes;
                },
                Settlement::isPassing);
    }

    /** In a cluster, both the broker that is asked and the controller must allow the deletion. */
    public static void validate(Session session, List<String> names) {
        DeleteTopics.Request request = new DeleteTopics.Request(List.of(), names);
        requireAllowed(session, session.call(request));
        Metadata.Result cluster = session.metadata();
        if (cluster.brokers.size() > 1 && cluster.controllerId >= 0) {
            requireAllowed(session, session.callBroker(cluster.controllerId, request));
        }
    }

    private static void requireAllowed(Session session, TopicOutcomes outcomes) {
        for (NamedOutcome topic : outcomes.topics) {
            session.requireNone(topic.error);
        }
    }

    private void show(List<TopicDescription> found, Optional<LogDirDescription> logs) {
        TextTable table = new TextTable("TOPIC", ">PARTITIONS", ">RECORDS", ">SIZE");
        for (TopicDescription topic : found) {
            Optional<TopicSummary> summary = logs.map(all -> TopicSummary.of(topic.name(), all));
            table.row(
                    topic.name(),
                    topic.partitions().size(),
                    summary.map(known -> Amount.count(known.records())).orElse("-"),
                    summary.map(known -> Amount.bytes(known.bytes())).orElse("-"));
        }
        table.printTo(streams.out());
    }

    private void showTiered(String topic, TieredSizes tiered) {
        String size = tiered.bytesOf(topic)
                .map(bytes -> " (" + Amount.bytes(bytes) + ")")
                .orElse("");
        streams.out()
                .line(topic
                        + " is tiered: SIZE counts only the disk, but the deletion includes its records in the bucket"
                        + size);
    }

    private void report(
            List<TopicDescription> found, Optional<LogDirDescription> logs, TieredSizes tiered, RestoreHint hint) {
        if (!common.json()) {
            String what = Amount.count(found.size(), "topic");
            streams.out()
                    .line(consent.isDryRun() ? what + " would be deleted; nothing was changed" : what + " deleted");
            hint.print(found.stream().map(TopicDescription::name).toList(), streams.out());
            return;
        }
        for (TopicDescription topic : found) {
            Optional<TopicSummary> summary = logs.map(all -> TopicSummary.of(topic.name(), all));
            Optional<Long> bucketBytes = tiered.bytesOf(topic.name());
            Optional<String> restore = hint.command(topic.name());
            streams.out().jsonObject(out -> {
                out.writeStringField("name", topic.name());
                if (summary.isPresent()) {
                    out.writeNumberField("records", summary.get().records());
                    out.writeNumberField("sizeBytes", summary.get().bytes());
                }
                if (bucketBytes.isPresent()) {
                    out.writeNumberField("bucketBytes", bucketBytes.get());
                }
                Json.writeIfPresent(out, "restoreCommand", restore);
                out.writeBooleanField("deleted", !consent.isDryRun());
                out.writeBooleanField("dryRun", consent.isDryRun());
            });
        }
    }
}

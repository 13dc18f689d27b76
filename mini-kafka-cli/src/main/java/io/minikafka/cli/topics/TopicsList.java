package io.minikafka.cli.topics;

import io.minikafka.admin.LogDirDescription;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics list}. */
@Command(name = "list", description = "Lists topics with their partitions, records and size on disk.")
public final class TopicsList extends SessionCommand {
    @Option(names = "--internal", description = "Includes the broker's internal topics.")
    private boolean internal;

    @Option(names = "--names", description = "Prints only the names.")
    private boolean namesOnly;

    @Parameters(arity = "0..*", paramLabel = "TOPIC", description = NameSelection.HELP + " Default: all topics.")
    private List<String> words = List.of();

    @Override
    protected void run(Session session) {
        CompletableFuture<LogDirDescription> asked = session.admin().describeLogDirs();
        List<TopicListing> all = session.topics();
        checkNamesExist(session, all);
        List<TopicListing> topics = all.stream()
                .filter(topic -> internal || !topic.isInternal() || words.contains(topic.name()))
                .filter(topic -> isSelected(topic.name()))
                .toList();
        Optional<LogDirDescription> logs = session.getIfAllowed(asked);
        if (common.json()) {
            topics.forEach(topic -> printJson(topic, logs.map(known -> TopicSummary.of(topic.name(), known))));
        } else if (namesOnly) {
            topics.forEach(topic -> streams.say(topic.name()));
        } else if (topics.isEmpty()) {
            streams.out()
                    .line(
                            words.isEmpty()
                                    ? session.none("topics", "mini-kafka topics create NAME creates one")
                                    : "no topic fits " + String.join(" ", words));
        } else {
            printTable(topics, logs);
            if (streams.out().isTerminal()) {
                TieredSizes.of(session, topics.stream().map(TopicListing::name).collect(Collectors.toSet()))
                        .printTo(streams.out());
            }
        }
    }

    private void checkNamesExist(Session session, List<TopicListing> all) {
        for (String word : words) {
            if (!NameSelection.isPattern(word)
                    && all.stream().noneMatch(topic -> topic.name().equals(word))) {
                throw session.noTopic(word);
            }
        }
    }

    private boolean isSelected(String name) {
        return words.isEmpty()
                || words.stream().anyMatch(word -> NameSelection.matching(word).test(name));
    }

    private void printJson(TopicListing topic, Optional<TopicSummary> summary) {
        streams.out().jsonObject(out -> {
            out.writeStringField("name", topic.name());
            out.writeStringField("topicId", topic.topicId());
            out.writeBooleanField("internal", topic.isInternal());
            out.writeNumberField("partitions", topic.partitionCount());
            out.writeNumberField("replicas", topic.replicaCount());
            out.writeNumberField("replicationFactor", topic.replicationFactor());
            if (summary.isPresent()) {
                out.writeNumberField("records", summary.get().records());
                out.writeNumberField("sizeBytes", summary.get().bytes());
            }
        });
    }

    private void printTable(List<TopicListing> topics, Optional<LogDirDescription> logs) {
        TextTable table = new TextTable("TOPIC", ">PARTITIONS", ">REPLICAS", ">RECORDS", ">SIZE");
        for (TopicListing topic : topics) {
            Optional<TopicSummary> summary = logs.map(all -> TopicSummary.of(topic.name(), all));
            table.row(
                    topic.name(),
                    topic.partitionCount(),
                    ReplicaCount.of(topic),
                    summary.map(known -> Amount.count(known.records())).orElse("-"),
                    summary.map(known -> Amount.bytes(known.bytes())).orElse("-"));
        }
        table.printTo(streams.out());
    }
}

package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.producer.ProducerConfig;
import io.minikafka.producer.ProducerRecord;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                    + "stay in their topic."
        },
        footer = {
            "Example:",
            "  mini-kafka queues dead-letters mailers",
            "  mini-kafka queues redrive mailers --at 0:7",
            "  mini-kafka queues redrive mailers --search 'disk quota' --dry-run"
        })
public final class QueuesRedrive implements Callable<Integer> {
    /** Of a producer's request, and about that of a topic's batch. */
    private static final long DEFAULT_LIMIT_BYTES = 1 << 20;

    private final Streams streams;
    private final Set<String> targets = new TreeSet<>();
    private final Map<String, Integer> largestBytes = new HashMap<>(); // of one record, by topic
    private final Set<String> sources = new TreeSet<>(); // the topics that the dead letters name
    private long records;
    private long skipped;

    @Mixin
    private CommonOptions common;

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

    public QueuesRedrive(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        selection.check();
        try (Session session = new Session(common);
                ShownRecords shown = new ShownRecords(common, streams, "queues redrive")) {
            Set<TopicPartition> read = QueueQuery.describe(session, groupId).partitions.stream()
                    .map(one -> one.partition)
                    .collect(Collectors.toSet());
            DeadLetterTopic topic = DeadLetterTopic.of(session, groupId);
            try (WaitingLetters letters = new WaitingLetters(common, topic, selection, shown)) {
                LetterTable table = new LetterTable(shown);
                LetterPlan plan = letters.plan(session, letter -> choose(letter, read, table));
                sources.forEach(source -> requireVisible(session, source));
                if (records > 0) {
                    LetterTransactions.requireNotMirrored(
                            session,
                            Stream.concat(targets.stream(), Stream.of(topic.name()))
                                    .distinct()
                                    .toList());
                }
                if (records > 0 && !force) {
                    requireNoOtherReaders(session);
                }
                table.printTo(streams.out());
                if (records > 0 && dryRun) {
                    LetterTransactions.requireListsFit(session, plan);
                }
                report(topic, records == 0 || dryRun ? plan : copy(session, topic, letters, plan, read));
            }
        }
        return ExitCode.OK;
    }

    /** A dead letter that cannot be copied is passed by a redrive of all, but a selection lets it wait. */
    private boolean choose(ConsumerRecord<byte[], byte[]> letter, Set<TopicPartition> read, LetterTable table) {
        sources.add(DeadLetters.header(letter, QueueHeaders.DEAD_TOPIC));
        Optional<ProducerRecord<byte[], byte[]>> original = DeadLetters.original(letter, read);
        if (original.isEmpty()) {
            skipped++;
            return !selection.isGiven();
        }
        note(original.get());
        if (dryRun && !common.json() && (selection.isGiven() || streams.out().isTerminal())) {
            table.add(letter);
        }
        return true;
    }

    private void note(ProducerRecord<byte[], byte[]> original) {
        records++;
        targets.add(original.topic());
        largestBytes.merge(
                original.topic(),
                RecordBatchBuilder.sizeUpperBound(
                        original.key(),
                        original.value(),
                        original.headers().stream().toList()),
                Math::max);
    }

    /** The description of a queue leaves out the topics that the user may not see, so their letters would be skipped for good. */
    private static void requireVisible(Session session, String topic) {
        try {
            session.get(session.admin().describeTopic(topic));
        } catch (CliException | BrokerException e) {
            if (e.getCause() instanceof BrokerException refusal
                    && refusal.code() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                throw e;
            }
        }
    }

    private void requireNoOtherReaders(Session session) {
        List<String> ids = allGroupIds(session);
        Set<String> others = new TreeSet<>();
        targets.forEach(topic -> others.addAll(QueueQuery.consumedBy(session, topic)));
        QueueQuery.find(session, ids).stream()
                .filter(group -> !Collections.disjoint(QueueQuery.topics(group), targets))
                .forEach(group -> others.add(group.groupId));
        session.admin().describeGroups(ids).values().forEach((id, description) -> {
            boolean reads = session.get(description
                    .thenApply(group -> group.partitions().stream()
                            .anyMatch(one -> targets.contains(one.partition().topic())))
                    .exceptionally(QueuesRedrive::isNotGone));
            if (reads) {
                others.add(id);
            }
        });
        others.remove(groupId);
        if (!others.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "other groups read " + String.join(", ", targets) + ", and would get the records again: "
                            + String.join(", ", others) + "; nothing was changed",
                    "--force copies them anyway; mini-kafka queues delete or groups delete removes a group that nobody needs");
        }
    }

    /** Fails while a group has no working coordinator, because that group may be a reader. */
    private List<String> allGroupIds(Session session) {
        try {
            return session.retrying(() -> session.call(new ListGroups.Request(true))).groups.stream()
                    .map(group -> group.groupId)
                    .toList();
        } catch (CliException e) {
            throw new CliException(
                    e.exitCode(),
                    "cannot tell whether other groups read " + String.join(", ", targets) + ": " + e.getMessage()
                            + "; nothing was changed",
                    (e.next().isEmpty() ? "try again" : e.next()) + "; --force skips this check",
                    e);
        }
    }

    /** A group that cannot be described may be a reader. */
    private static boolean isNotGone(Throwable failure) {
        return BrokerException.of(failure).code() != ErrorCode.GROUP_ID_NOT_FOUND;
    }

    /** Counts the copies again, because another command may have settled some dead letters since the plan was made. */
    private LetterPlan copy(
            Session session, DeadLetterTopic topic, WaitingLetters letters, LetterPlan plan, Set<TopicPartition> read) {
        Map<String, String> own = new HashMap<>(common.producerTimeouts());
        own.put("transactional.id", topic.redriveId());
        own.putAll(settingsForLargeRecords(session));
        try (LetterTransactions transactions =
                new LetterTransactions(session, topic, letters, settings.over(common, own, ProducerConfig.KEYS))) {
            records = 0;
            return transactions.retry(plan, letter -> {
                Optional<ProducerRecord<byte[], byte[]>> original = DeadLetters.original(letter, read);
                original.ifPresent(this::note);
                return original;
            });
        }
    }

    /** A record that is larger than the limit of its topic got in there because its producer had compressed it. */
    private Map<String, String> settingsForLargeRecords(Session session) {
        Map<String, String> own = new HashMap<>();
        int largest = Collections.max(largestBytes.values());
        if (largest > DEFAULT_LIMIT_BYTES) {
            own.put("max.request.size", Integer.toString(largest));
            own.put("buffer.memory", Long.toString(largest + (32L << 20)));
        }
        largestBytes.forEach((topic, bytes) -> {
            long limit = session.getIfAllowed(session.admin().describeConfigs(topic))
                    .map(configs -> Long.parseLong(QueueQuery.value(configs, QueueQuery.MAX_BYTES)))
                    .orElse(DEFAULT_LIMIT_BYTES);
            if (bytes > limit) {
                own.put("compression.type", "gzip"); // the only codec that all clients have
            }
        });
        return own;
    }

    private void report(DeadLetterTopic topic, LetterPlan plan) {
        if (common.json()) {
            streams.out().json(out -> {
                out.writeStartObject();
                out.writeStringField("groupId", groupId);
                out.writeStringField("deadLetterTopic", topic.name());
                out.writeNumberField("records", records);
                out.writeNumberField("skipped", skipped);
                out.writeBooleanField("dryRun", dryRun);
                if (selection.isGiven()) {
                    plan.writePlaces(out);
                }
                out.writeEndObject();
            });
            return;
        }
        String what =
                Amount.count(records, "dead letter") + (dryRun ? " would be" : "") + " copied from " + topic.name();
        streams.out().line(records == 0 ? selection.noneIn(topic) : what + " to " + String.join(", ", targets));
        if (skipped > 0) {
            streams.out()
                    .line(Amount.count(skipped, "dead letter")
                            + " skipped: without a copy of the record, or from a partition that the queue does not read"
                            + (selection.isGiven() ? "; mini-kafka queues discard ends their wait" : ""));
        }
    }
}

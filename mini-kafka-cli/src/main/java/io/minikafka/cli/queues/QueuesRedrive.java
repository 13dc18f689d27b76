package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.Redrive;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerConfig;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queues redrive}. */
@Command(
        name = "redrive",
        description = {
            "Copies the dead letters of a queue back to their partitions, as new records without a delay.",
            "Each is copied once, also if the command is interrupted and repeated: it uses transactions, and commits its"
                    + " position as the group and transactional id GROUP.redrive. The dead letters stay in their topic."
        },
        footer = {"Example:", "  mini-kafka consume dlq.jobs --json", "  mini-kafka queues redrive mailers"})
public final class QueuesRedrive implements Callable<Integer> {
    /** Of a producer's request, and about that of a topic's batch. */
    private static final long DEFAULT_LIMIT_BYTES = 1 << 20;

    private final Streams streams;
    private final Set<String> targets = new TreeSet<>();
    private final Map<String, Integer> largestBytes = new HashMap<>(); // of one record, by topic
    private long records;
    private long skipped;

    @Mixin
    private CommonOptions common;

    @Mixin
    private ClientSettings settings;

    @Option(
            names = "--force",
            description = "Copies also if other groups read the topic, and so get the records again.")
    private boolean force;

    @Option(names = "--dry-run", description = "Counts the dead letters, and changes nothing.")
    private boolean dryRun;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    public QueuesRedrive(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (Session session = new Session(common);
                MiniKafkaConsumer<byte[], byte[]> consumer =
                        new MiniKafkaConsumer<>(consumerSettings(), bytes, bytes)) {
            Set<TopicPartition> read = QueueQuery.describe(session, groupId).partitions.stream()
                    .map(one -> one.partition)
                    .collect(Collectors.toSet());
            String topic = deadLetterTopic(session);
            List<TopicPartition> partitions =
                    session.getOfTopic(topic, session.admin().describeTopic(topic)).partitions().stream()
                            .map(one -> new TopicPartition(topic, one.partition()))
                            .toList();
            DeadLetters letters =
                    new DeadLetters(consumer, consumer.endOffsets(partitions), Duration.ofMillis(common.timeoutMs()));
            Set<String> sources = new TreeSet<>();
            letters.read(groupId, (some, offsets) -> {
                originals(some, read);
                some.forEach(letter -> sources.add(DeadLetters.header(letter, QueueHeaders.DEAD_TOPIC)));
            });
            sources.forEach(source -> requireVisible(session, source));
            if (records > 0 && !force) {
                requireNoOtherReaders(session);
            }
            if (records > 0 && !dryRun) {
                copy(session, letters, read);
            }
            report(topic);
        }
        return ExitCode.OK;
    }

    /** The consumer group and transactional id with which a queue is redriven. */
    static String idOf(String groupId) {
        return groupId + Redrive.SUFFIX;
    }

    private Map<String, String> consumerSettings() {
        return common.clientSettings(Map.of(
                "group.id", idOf(groupId),
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "default.api.timeout.ms", Long.toString(common.timeoutMs())));
    }

    private String deadLetterTopic(Session session) {
        String topic = QueueQuery.value(
                session.get(session.admin().describeGroupConfigs(groupId)), QueueQuery.DEAD_LETTER_TOPIC);
        if (topic.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "queue " + groupId + " has no dead-letter topic",
                    "mini-kafka queues set GROUP --dead-letters TOPIC gives it one");
        }
        return topic;
    }

    /** Also counts them. */
    private List<ProducerRecord<byte[], byte[]>> originals(
            List<ConsumerRecord<byte[], byte[]>> letters, Set<TopicPartition> read) {
        List<ProducerRecord<byte[], byte[]>> originals = letters.stream()
                .flatMap(letter -> DeadLetters.original(letter, read).stream())
                .toList();
        for (ProducerRecord<byte[], byte[]> original : originals) {
            targets.add(original.topic());
            largestBytes.merge(
                    original.topic(),
                    RecordBatchBuilder.sizeUpperBound(
                            original.key(),
                            original.value(),
                            original.headers().stream().toList()),
                    Math::max);
        }
        records += originals.size();
        skipped += letters.size() - originals.size();
        return originals;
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
        List<String> ids = session.groupIds();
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

    /** A group that cannot be described may be a reader. */
    private static boolean isNotGone(Throwable failure) {
        return BrokerException.of(failure).code() != ErrorCode.GROUP_ID_NOT_FOUND;
    }

    private void copy(Session session, DeadLetters letters, Set<TopicPartition> read) {
        Map<String, String> own = new HashMap<>(common.producerTimeouts());
        own.put("transactional.id", idOf(groupId));
        own.putAll(settingsForLargeRecords(session));
        ByteArraySerializer bytes = new ByteArraySerializer();
        try (MiniKafkaProducer<byte[], byte[]> producer =
                new MiniKafkaProducer<>(settings.over(common, own, ProducerConfig.KEYS), bytes, bytes)) {
            producer.initTransactions(); // ends an earlier redrive, so the position is read again after it
            records = 0;
            skipped = 0;
            letters.read(groupId, (some, offsets) -> {
                producer.beginTransaction();
                originals(some, read).forEach(producer::send);
                producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(idOf(groupId)));
                producer.commitTransaction();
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

    private void report(String topic) {
        if (common.json()) {
            streams.out().json(out -> {
                out.writeStartObject();
                out.writeStringField("groupId", groupId);
                out.writeStringField("deadLetterTopic", topic);
                out.writeNumberField("records", records);
                out.writeNumberField("skipped", skipped);
                out.writeBooleanField("dryRun", dryRun);
                out.writeEndObject();
            });
            return;
        }
        String what = Amount.count(records, "dead letter") + (dryRun ? " would be" : "") + " copied from " + topic;
        streams.out()
                .line(
                        records == 0
                                ? topic + " has no new dead letters of this queue"
                                : what + " to " + String.join(", ", targets));
        if (skipped > 0) {
            streams.out()
                    .line(
                            Amount.count(skipped, "dead letter")
                                    + " skipped: without a copy of the record, or from a partition that the queue does not read");
        }
    }
}

package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Settles dead letters exactly once. Each transaction has the copies of some dead letters together with the position after them. All
 * commands of a queue have one transactional id, so a new one fences the one before, and only then reads the position.
 */
final class LetterTransactions implements AutoCloseable {
    private static final int BATCH_RECORDS = 500;
    private static final long BATCH_BYTES = 4 << 20;
    private static final String METADATA_LIMIT = "offset.metadata.max.bytes";

    private final Session session;
    private final DeadLetterTopic topic;
    private final WaitingLetters letters;
    private final MiniKafkaProducer<byte[], byte[]> producer;
    private final List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>(); // of the next transaction
    private final Map<TopicPartition, RedrivePosition> positions = new HashMap<>(); // of the next transaction
    private long copiedBytes;

    LetterTransactions(
            Session session, DeadLetterTopic topic, WaitingLetters letters, Map<String, String> producerSettings) {
        if (!topic.redriveId().equals(producerSettings.get("transactional.id"))) {
            throw CliException.usage(
                    "--set cannot change transactional.id",
                    "it must be " + topic.redriveId() + ", which keeps two commands apart");
        }
        ByteArraySerializer bytes = new ByteArraySerializer();
        this.session = session;
        this.topic = topic;
        this.letters = letters;
        this.producer = new MiniKafkaProducer<>(producerSettings, bytes, bytes);
    }

    /**
     * Fails if a mirror copies one of these topics. A position that is changed here would no longer follow the source, so a dead letter
     * that is retried there would be retried again after the promotion.
     */
    static void requireNotMirrored(Session session, Collection<String> topics) {
        for (Metadata.Topic topic :
                session.call(new Metadata.Request(Optional.of(List.copyOf(topics)), false)).topics) {
            if (topic.mirror.isPresent()) {
                throw new CliException(
                        ExitCode.FAILED,
                        "topic " + topic.name + " is read-only while mirror " + topic.mirror.get()
                                + " copies it; nothing was changed",
                        "retry or discard dead letters at the source, or after mini-kafka mirror promote "
                                + topic.mirror.get());
            }
        }
    }

    /** For a dry run: fails if the broker would refuse a list of the plan as too long, provided that the user may see its limit. */
    static void requireListsFit(Session session, LetterPlan plan) {
        if (!hasList(plan.goals())) {
            return;
        }
        int allowed = session.getIfAllowed(session.admin().describeBrokerConfigs())
                .map(configs -> Integer.parseInt(QueueQuery.value(configs, METADATA_LIMIT)))
                .orElse(Integer.MAX_VALUE);
        plan.goals().forEach((partition, goal) -> {
            int bytes = goal.metadata().length();
            if (bytes > allowed) {
                throw listTooLong(new BrokerException(
                        ErrorCode.OFFSET_METADATA_TOO_LARGE,
                        "metadata of " + partition + " has " + bytes + " bytes; allowed: at most " + allowed));
            }
        });
    }

    /** Returns the part of the plan that no other command has settled first. */
    LetterPlan discard(LetterPlan planned) {
        return explainingFailures(() -> {
            LetterPlan plan = begin(planned);
            positions.putAll(plan.goals());
            commit();
            return plan;
        });
    }

    /**
     * As {@link #discard}, and writes a copy of each dead letter.
     *
     * @param copy returns empty for a dead letter that is settled without a copy
     */
    LetterPlan retry(
            LetterPlan planned,
            Function<ConsumerRecord<byte[], byte[]>, Optional<ProducerRecord<byte[], byte[]>>> copy) {
        return explainingFailures(() -> {
            LetterPlan plan = begin(planned);
            requireAccepted(plan.goals());
            for (LetterPlan.Part part : plan.parts()) {
                letters.forEach(part, letter -> {
                    copy.apply(letter).ifPresent(copies::add);
                    copiedBytes += DeadLetters.bytes(letter);
                    if (copies.size() >= BATCH_RECORDS || copiedBytes >= BATCH_BYTES) {
                        positions.put(part.partition(), part.position().towards(part.goal(), letter.offset() + 1));
                        commit();
                    }
                });
                if (!part.goal().equals(part.position())) {
                    positions.put(part.partition(), part.goal());
                }
            }
            commit();
            return plan;
        });
    }

    private LetterPlan begin(LetterPlan planned) {
        producer.initTransactions();
        return letters.refresh(session, planned);
    }

    /** Offers the last positions to the broker, so that a list that is too long fails before the first copy. */
    private void requireAccepted(Map<TopicPartition, RedrivePosition> goals) {
        if (hasList(goals)) {
            beginWith(goals);
            producer.abortTransaction();
        }
    }

    private static boolean hasList(Map<TopicPartition, RedrivePosition> goals) {
        return goals.values().stream().anyMatch(goal -> RedrivePosition.listsOffsets(goal.metadata()));
    }

    private void commit() {
        if (!positions.isEmpty()) {
            beginWith(positions); // before the copies, which a queue with read_uncommitted gets at once
            requireSameTopic();
            copies.forEach(producer::send);
            producer.commitTransaction();
        }
        positions.clear();
        copies.clear();
        copiedBytes = 0;
    }

    /** The broker ties positions to the topic that has the name when they arrive. So only a check after that is certain. */
    private void requireSameTopic() {
        try {
            topic.requireSameTopic(session);
        } catch (CliException e) {
            producer.abortTransaction();
            throw e;
        }
    }

    private void beginWith(Map<TopicPartition, RedrivePosition> next) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        next.forEach((partition, at) -> offsets.put(partition, new OffsetAndMetadata(at.offset(), at.metadata())));
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(topic.redriveId()));
    }

    private LetterPlan explainingFailures(Supplier<LetterPlan> work) {
        try {
            return work.get();
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.OFFSET_METADATA_TOO_LARGE) {
                producer.abortTransaction();
                throw listTooLong(e);
            }
            if (e.code() == ErrorCode.PRODUCER_FENCED || e.code() == ErrorCode.INVALID_PRODUCER_EPOCH) {
                throw new CliException(
                        ExitCode.FAILED,
                        "another redrive or discard of queue " + topic.groupId()
                                + " has begun, or the transaction took too long (" + e.code() + ")",
                        "run the command again for the dead letters that still wait; it repeats none",
                        e);
            }
            throw e;
        }
    }

    private static CliException listTooLong(BrokerException refusal) {
        return new CliException(
                ExitCode.FAILED,
                "too many retried or discarded dead letters would lie between others that still wait: "
                        + refusal.getMessage(),
                "retry or discard the oldest dead letters first, or raise " + METADATA_LIMIT + " of the brokers",
                refusal);
    }

    @Override
    public void close() {
        producer.close();
    }
}

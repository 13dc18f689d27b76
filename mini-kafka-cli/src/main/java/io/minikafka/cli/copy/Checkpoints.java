package io.minikafka.cli.copy;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.producer.MiniKafkaProducer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores the position of a copy as a group's offsets in the target, so that it is deleted with it. The offsets are committed in
 * transactions, because that lets a new run fence the previous one.
 */
final class Checkpoints implements AutoCloseable {
    private final Session session;
    private final CopyJob job;
    private final PositionFormat format;
    private final MiniKafkaProducer<byte[], byte[]> producer;
    private final Map<TopicPartition, OffsetAndMetadata> saved = new HashMap<>(); // by this run
    private String targetId; // null until takeOver

    Checkpoints(Session session, CommonOptions common, CopyJob job) {
        Map<String, String> own = new HashMap<>(common.producerTimeouts());
        own.put("transactional.id", job.id());
        ByteArraySerializer bytes = new ByteArraySerializer();
        this.session = session;
        this.job = job;
        this.format = new PositionFormat(job);
        this.producer = new MiniKafkaProducer<>(common.clientSettings(own), bytes, bytes);
    }

    /** Whether the copy needs its {@link CopyJob#further} id. It keeps that id after the group of the first one was deleted. */
    static boolean isFurther(Session session, CopyJob first) {
        Map<Integer, String> commits = commits(session, first, false);
        if (!commits.isEmpty() && commits.values().stream().allMatch(new PositionFormat(first)::isOfOtherSelection)) {
            return true;
        }
        try {
            return commits.isEmpty()
                    && !commits(session, first.further(), false).isEmpty();
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.GROUP_AUTHORIZATION_FAILED)) {
                return false; // the ACLs of this user allow only the first id
            }
            throw e;
        }
    }

    /** The stored position, which another run may still change. Fails if this copy cannot continue from it. */
    Optional<Position> peek() {
        return read(false);
    }

    /** Fences all earlier runs, and returns their last position. */
    Optional<Position> takeOver(String targetTopicId) {
        targetId = targetTopicId;
        producer.initTransactions();
        return read(true);
    }

    /** Fails if another run has taken over, or if one of the topics was replaced. */
    void save(Position position) {
        Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
        job.targets().forEach(target -> changed.put(target, format.write(position, target.partition())));
        changed.entrySet().removeAll(saved.entrySet());
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(changed, new ConsumerGroupMetadata(job.id()));
        requireSameTopics(); // only now, because the broker ties offsets to the topic that has the name on arrival
        producer.commitTransaction();
        saved.putAll(changed);
    }

    void requireSameTopics() {
        Map<String, String> ids = Map.of(job.source().name(), job.source().topicId(), job.target(), targetId);
        session.admin().describeTopics(ids.keySet()).values().forEach((name, topic) -> {
            if (!session.getOfTopic(name, topic).topicId().equals(ids.get(name))) {
                throw job.recreated(name);
            }
        });
    }

    /** Aborts an open transaction. */
    @Override
    public void close() {
        producer.close();
    }

    private Optional<Position> read(boolean requireStable) {
        Map<Integer, String> commits = commits(session, job, requireStable);
        return commits.isEmpty() ? Optional.empty() : Optional.of(format.read(commits));
    }

    /** The metadata by target partition. */
    private static Map<Integer, String> commits(Session session, CopyJob job, boolean requireStable) {
        OffsetFetch.Request request = new OffsetFetch.Request(job.id(), Optional.of(job.targets()), requireStable);
        return session.retrying(() -> {
            Map<Integer, String> found = new TreeMap<>();
            for (OffsetFetch.Committed commit : session.call(request).partitions) {
                session.requireNone(commit.error);
                if (commit.offset != OffsetFetch.NONE) {
                    found.put(commit.partition.partition(), commit.metadata);
                }
            }
            return found;
        });
    }
}

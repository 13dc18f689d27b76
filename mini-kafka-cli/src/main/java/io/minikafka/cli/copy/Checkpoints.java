package io.minikafka.cli.copy;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.producer.MiniKafkaProducer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the checkpoints of a copy as a group's offsets in the target, so that they are deleted with it. They are committed in
 * transactions, because that lets a new run fence the previous one. docs/internals/file-formats.md describes the metadata.
 */
final class Checkpoints implements AutoCloseable {
    private static final Pattern METADATA = Pattern.compile("copy:(?<topicId>\\S+) (?<selection>\\S+)"
            + " (?<partitions>\\d{1,9}) (?<source>\\d{1,18}) (?<target>\\d{1,18})"
            + "(?: (?<end>\\d{1,18}) (?<producer>\\d{1,19}) (?<sequence>\\d{1,10}))?");

    private final Session session;
    private final CopyJob job;
    private final MiniKafkaProducer<byte[], byte[]> producer;
    private final Map<Integer, Checkpoint> current = new HashMap<>();
    private final Set<Integer> changed = new HashSet<>();
    private String targetId; // null until takeOver

    Checkpoints(Session session, CommonOptions common, CopyJob job) {
        Map<String, String> own = new HashMap<>(common.producerTimeouts());
        own.put("transactional.id", job.id());
        ByteArraySerializer bytes = new ByteArraySerializer();
        this.session = session;
        this.job = job;
        this.producer = new MiniKafkaProducer<>(common.clientSettings(own), bytes, bytes);
    }

    /** The stored checkpoints by partition, which another run may still change. Fails if they belong to a different copy. */
    Map<Integer, Checkpoint> peek() {
        return read(new OffsetFetch.Request(job.id(), Optional.of(job.targets())));
    }

    /** Fences all earlier runs, and returns their last checkpoints. */
    Map<Integer, Checkpoint> takeOver(String targetTopicId) {
        targetId = targetTopicId;
        producer.initTransactions();
        current.putAll(read(new OffsetFetch.Request(job.id(), Optional.of(job.targets()), true)));
        return all();
    }

    Map<Integer, Checkpoint> all() {
        return new TreeMap<>(current);
    }

    Checkpoint get(int partition) {
        return current.get(partition);
    }

    /** The next {@link #save} stores it. */
    void set(int partition, Checkpoint checkpoint) {
        current.put(partition, checkpoint);
        changed.add(partition);
    }

    /** Fails if another run has taken over, or if one of the topics was replaced. */
    void save() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        changed.forEach(partition -> offsets.put(job.to(partition), commitOf(get(partition))));
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(job.id()));
        requireSameTopics(); // only now, because the broker ties offsets to the topic that has the name on arrival
        producer.commitTransaction();
        changed.clear();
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

    /** The metadata repeats the offset, because the broker lowers a commit whose log has lost records. */
    private OffsetAndMetadata commitOf(Checkpoint at) {
        String pending = at.pending()
                .map(batch -> " " + batch.sourceEnd() + " " + batch.producerId() + " " + batch.baseSequence())
                .orElse("");
        return new OffsetAndMetadata(
                at.targetOffset(),
                "copy:" + job.source().topicId() + " " + job.selection() + " " + job.partitions() + " "
                        + at.sourceOffset() + " " + at.targetOffset() + pending);
    }

    private Map<Integer, Checkpoint> read(OffsetFetch.Request request) {
        return session.retrying(() -> parse(session.call(request).partitions));
    }

    private Map<Integer, Checkpoint> parse(List<OffsetFetch.Committed> commits) {
        Map<Integer, Checkpoint> found = new TreeMap<>();
        int expected = 0;
        for (OffsetFetch.Committed commit : commits) {
            if (commit.error.isPresent()) {
                throw session.failure(commit.error.get().exception());
            }
            if (commit.offset != OffsetFetch.NONE) {
                Matcher fields = fieldsOf(commit);
                expected = Math.max(expected, Integer.parseInt(fields.group("partitions")));
                found.put(commit.partition.partition(), checkpointOf(fields));
            }
        }
        if (found.size() < expected) {
            throw job.cannotContinue("group " + job.id() + " has the positions of only " + found.size() + " of "
                    + expected + " partitions");
        }
        return found;
    }

    private Matcher fieldsOf(OffsetFetch.Committed commit) {
        Matcher fields = METADATA.matcher(commit.metadata);
        if (!fields.matches()) {
            throw job.cannotContinue(
                    "another program has changed the offset of group " + job.id() + " in " + commit.partition);
        }
        if (!fields.group("topicId").equals(job.source().topicId())) {
            throw job.cannotContinue("topic " + job.source().name() + " was deleted and created again");
        }
        if (!fields.group("selection").equals(job.selection())) {
            throw job.cannotContinue(
                    "it needs the same --from, --where, --search, --filter and --match-case as its first run");
        }
        return fields;
    }

    private static Checkpoint checkpointOf(Matcher fields) {
        Checkpoint at = new Checkpoint(Long.parseLong(fields.group("source")), Long.parseLong(fields.group("target")));
        return fields.group("end") == null
                ? at
                : at.with(new Checkpoint.Pending(
                        Long.parseLong(fields.group("end")),
                        Long.parseLong(fields.group("producer")),
                        Integer.parseInt(fields.group("sequence"))));
    }
}

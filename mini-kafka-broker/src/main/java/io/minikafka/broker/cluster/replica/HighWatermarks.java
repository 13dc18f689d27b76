package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.OffsetCheckpoint;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The high watermarks of all replicas, in Kafka's {@code replication-offset-checkpoint}. A second file with the same format has
 * the leader epochs in which they were told, and a row for the id of each topic, which earlier releases take for a partition that they
 * do not have. Without them a replica knows of no committed records, until its leader tells it.
 *
 * <p>Threads: any; {@code lock} is held while the files are written.
 */
final class HighWatermarks {
    private static final Logger LOG = LoggerFactory.getLogger(HighWatermarks.class);

    /** Begins the row of a topic id. No topic can have such a name. */
    private static final String ID = "!id:";

    private final OffsetCheckpoint offsets;
    private final OffsetCheckpoint epochs;
    private final FailureLog stores = new FailureLog();
    private final ReentrantLock lock = new ReentrantLock();
    private Checkpoint stored = Checkpoint.EMPTY; // guarded by lock

    /** @param topicIds of the partitions; empty in the files of earlier releases */
    record Checkpoint(Map<TopicPartition, HighWatermark> known, Set<String> topicIds) {
        static final Checkpoint EMPTY = new Checkpoint(Map.of(), Set.of());

        /** A deleted topic of the same name does not count. */
        HighWatermark of(TopicPartition partition, String topicId) {
            boolean isSameTopic = topicIds.isEmpty() || topicIds.contains(topicId);
            return isSameTopic ? known.getOrDefault(partition, HighWatermark.NONE) : HighWatermark.NONE;
        }
    }

    HighWatermarks(DataFolder folder) {
        offsets = new OffsetCheckpoint(folder, "replication-offset-checkpoint");
        epochs = new OffsetCheckpoint(folder, "replication-epoch-checkpoint");
    }

    Checkpoint load() {
        Set<String> topicIds = new HashSet<>();
        Map<TopicPartition, HighWatermark> loaded = new TreeMap<>();
        try {
            if (offsets.exists() && epochs.exists()) {
                Map<TopicPartition, Long> known = epochs.load();
                known.keySet().stream()
                        .filter(row -> row.topic().startsWith(ID))
                        .forEach(row -> topicIds.add(row.topic().substring(ID.length())));
                offsets.load()
                        .forEach((partition, offset) -> loaded.put(
                                partition,
                                new HighWatermark(offset, Math.toIntExact(known.getOrDefault(partition, -1L)))));
            }
        } catch (IOException | ArithmeticException e) {
            LOG.warn("{} cannot be read: {}", offsets.file(), e.toString());
        }
        return new Checkpoint(loaded, topicIds);
    }

    /** Waits for the disk if anything has changed. */
    void store(Checkpoint now) {
        lock.lock();
        try {
            if (!now.equals(stored)) {
                write(now);
            }
        } finally {
            lock.unlock();
        }
    }

    private void write(Checkpoint now) {
        Map<TopicPartition, Long> newOffsets = new TreeMap<>();
        Map<TopicPartition, Long> newEpochs = new TreeMap<>();
        now.topicIds.forEach(id -> newEpochs.put(new TopicPartition(ID + id, 0), 0L));
        now.known.forEach((partition, highWatermark) -> {
            if (!highWatermark.equals(HighWatermark.NONE)) { // its epoch is negative, which no checkpoint may have
                newOffsets.put(partition, highWatermark.offset());
                newEpochs.put(partition, (long) highWatermark.leaderEpoch());
            }
        });
        try {
            offsets.store(newOffsets); // first, so that a new id never stands for an old offset
            epochs.store(newEpochs);
            stored = now;
            stores.succeeded(() -> LOG.info("{} is written again", offsets.file()));
        } catch (IOException e) {
            stores.failed(() -> LOG.warn("{} could not be written: {}", offsets.file(), e.toString()));
        }
    }
}

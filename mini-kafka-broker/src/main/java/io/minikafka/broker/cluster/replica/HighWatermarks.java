package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.OffsetCheckpoint;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The high watermarks of all replicas, in Kafka's {@code replication-offset-checkpoint}. A second file with the same format has
 * the leader epochs in which they were told. Without them a replica knows of no committed records, until its leader tells it.
 *
 * <p>Threads: any; {@code lock} is held while the files are written.
 */
final class HighWatermarks {
    private static final Logger LOG = LoggerFactory.getLogger(HighWatermarks.class);

    private final OffsetCheckpoint offsets;
    private final OffsetCheckpoint epochs;
    private final FailureLog stores = new FailureLog();
    private final ReentrantLock lock = new ReentrantLock();
    private Map<TopicPartition, HighWatermark> stored = Map.of(); // guarded by lock

    HighWatermarks(DataFolder folder) {
        offsets = new OffsetCheckpoint(folder, "replication-offset-checkpoint");
        epochs = new OffsetCheckpoint(folder, "replication-epoch-checkpoint");
    }

    Map<TopicPartition, HighWatermark> load() {
        Map<TopicPartition, HighWatermark> loaded = new TreeMap<>();
        try {
            if (offsets.exists() && epochs.exists()) {
                Map<TopicPartition, Long> known = epochs.load();
                offsets.load()
                        .forEach((partition, offset) -> loaded.put(
                                partition,
                                new HighWatermark(offset, Math.toIntExact(known.getOrDefault(partition, -1L)))));
            }
        } catch (IOException | ArithmeticException e) {
            LOG.warn("{} cannot be read: {}", offsets.file(), e.toString());
        }
        return loaded;
    }

    /** Waits for the disk if anything has changed. */
    void store(Map<TopicPartition, HighWatermark> now) {
        lock.lock();
        try {
            if (!now.equals(stored)) {
                write(now);
            }
        } finally {
            lock.unlock();
        }
    }

    private void write(Map<TopicPartition, HighWatermark> now) {
        Map<TopicPartition, Long> newOffsets = new TreeMap<>();
        Map<TopicPartition, Long> newEpochs = new TreeMap<>();
        now.forEach((partition, highWatermark) -> {
            if (!highWatermark.equals(HighWatermark.NONE)) { // its epoch is negative, which no checkpoint may have
                newOffsets.put(partition, highWatermark.offset());
                newEpochs.put(partition, (long) highWatermark.leaderEpoch());
            }
        });
        try {
            offsets.store(newOffsets);
            epochs.store(newEpochs);
            stored = now;
            stores.succeeded(() -> LOG.info("{} is written again", offsets.file()));
        } catch (IOException e) {
            stores.failed(() -> LOG.warn("{} could not be written: {}", offsets.file(), e.toString()));
        }
    }
}

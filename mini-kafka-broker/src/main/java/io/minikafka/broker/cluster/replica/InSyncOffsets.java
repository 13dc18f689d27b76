package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.OffsetCheckpoint;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * For each replica of this broker, a high watermark at which it was in sync with {@linkplain io.minikafka.broker.log.OtherReplicas
 * replicas that wait for each other's compaction}. From that offset on, no leader lacks a tombstone or marker that the replica needs.
 * A missing entry is safe: it can only make a follower copy its log again.
 *
 * <p>Threads: any; {@code lock} is held while the file is written.
 */
final class InSyncOffsets {
    private static final Logger LOG = LoggerFactory.getLogger(InSyncOffsets.class);

    private final ReplicaContext context;
    private final OffsetCheckpoint checkpoint;
    private final Map<TopicPartition, Long> offsets = new ConcurrentHashMap<>();
    private final FailureLog stores = new FailureLog();
    private final ReentrantLock lock = new ReentrantLock();
    private Map<TopicPartition, Long> stored = Map.of(); // guarded by lock

    /** Reads the file. */
    InSyncOffsets(ReplicaContext context, DataFolder folder) {
        this.context = context;
        this.checkpoint = new OffsetCheckpoint(folder, "replica-sync-checkpoint");
        try {
            if (checkpoint.exists()) {
                stored = checkpoint.load();
                offsets.putAll(stored);
            }
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so followers may copy compacted logs again: {}",
                    checkpoint.file(),
                    e.toString());
        }
    }

    /** Whether each leader keeps the tombstones and markers for this broker's log that ends at {@code endOffset}. */
    boolean covers(TopicPartition partition, long endOffset) {
        Long offset = offsets.get(partition);
        return offset != null && offset <= endOffset;
    }

    /** For a replica that has lost records, or for which the others have not waited. */
    void forget(TopicPartition partition) {
        offsets.remove(partition);
    }

    /** Adds the replicas that are in sync, and removes those for which nobody waits. Waits for the disk if that changes anything. */
    void checkpoint(MetadataImage image, Map<TopicPartition, HighWatermark> committed) {
        lock.lock();
        try {
            BrokerImage self = image.brokers().get(context.brokerId());
            if (self != null && self.epoch() == context.brokerEpoch()) { // an earlier ISR may be about another disk
                update(image, committed);
            }
            if (!offsets.equals(stored)) {
                store(new TreeMap<>(offsets));
            }
        } finally {
            lock.unlock();
        }
    }

    private void update(MetadataImage image, Map<TopicPartition, HighWatermark> committed) {
        int self = context.brokerId();
        committed.forEach((id, highWatermark) -> find(image, id)
                .filter(partition -> partition.isr().contains(self) && isAwaited(image, partition))
                .ifPresent(partition -> offsets.putIfAbsent(id, highWatermark.offset())));
        offsets.keySet()
                .removeIf(id -> find(image, id)
                        .filter(partition -> isAwaited(image, partition))
                        .isEmpty());
    }

    /** Whether this broker is an established replica, and all replicas run a release that waits for it. */
    boolean isAwaited(MetadataImage image, PartitionImage partition) {
        for (int replica : partition.replicas()) {
            BrokerImage broker = image.brokers().get(replica);
            if (broker != null && broker.format() < MetadataFormat.AGREED_COMPACTION) {
                return false;
            }
        }
        return partition.replicas().contains(context.brokerId()) && !partition.isMovingTo(context.brokerId());
    }

    private static Optional<PartitionImage> find(MetadataImage image, TopicPartition id) {
        return image.topic(id.topic())
                .filter(topic -> id.partition() >= 0 && id.partition() < topic.partitionCount())
                .map(topic -> topic.replicas().get(id.partition()));
    }

    private void store(Map<TopicPartition, Long> now) {
        try {
            checkpoint.store(now);
            stored = now;
            stores.succeeded(() -> LOG.info("{} is written again", checkpoint.file()));
        } catch (IOException e) {
            stores.failed(() -> LOG.warn("{} could not be written: {}", checkpoint.file(), e.toString()));
        }
    }
}

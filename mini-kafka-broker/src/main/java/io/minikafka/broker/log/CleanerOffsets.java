package io.minikafka.broker.log;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.OffsetCheckpoint;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offset up to which each log has been compacted, in Kafka's {@code cleaner-offset-checkpoint}. A log without an
 * entry is compacted from its start.
 *
 * <p>A follower gets the gaps of its leader's log, although it has not compacted its own. {@code replica-gap-checkpoint} says
 * up to where.
 *
 * <p>Threads: any; {@code lock} is held while the file is written.
 */
public final class CleanerOffsets implements LogContext.ReplicaGaps {
    private static final Logger LOG = LoggerFactory.getLogger(CleanerOffsets.class);
    private static final String FILE = "cleaner-offset-checkpoint";
    private static final String GAPS_FILE = "replica-gap-checkpoint";
    private static final long GAPS_AHEAD = 1 << 20; // so that few appends have to write the file

    private final OffsetCheckpoint checkpoint;
    private final boolean complete;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<TopicPartition, Long> offsets; // changed under the lock
    private final OffsetCheckpoint gapsCheckpoint;
    private volatile Map<TopicPartition, Long> gaps; // replaced under the lock, never changed
    private final FailureLog stores = new FailureLog();

    private CleanerOffsets(DataFolder folder) {
        this.checkpoint = new OffsetCheckpoint(folder, FILE);
        this.gapsCheckpoint = new OffsetCheckpoint(folder, GAPS_FILE);
        Optional<Map<TopicPartition, Long>> loaded = load(checkpoint);
        Optional<Map<TopicPartition, Long>> loadedGaps = load(gapsCheckpoint);
        this.complete = loaded.isPresent() && (loadedGaps.isPresent() || !gapsCheckpoint.exists());
        this.offsets = new ConcurrentSkipListMap<>(loaded.orElse(Map.of()));
        this.gaps = loadedGaps.isPresent() ? loadedGaps.get() : new TreeMap<>();
    }

    /** A copied segment may be older than the offsets. Compaction would then remove tombstones, and not the values before them. */
    static CleanerOffsets load(DataFolder folder) {
        try {
            if (folder.isUncleanCopy()) {
                folder.files().delete(folder.path().resolve(FILE));
            }
        } catch (IOException e) {
            throw LogErrors.storageError("checking the copy in " + folder.path(), e);
        }
        return new CleanerOffsets(folder);
    }

    private static Optional<Map<TopicPartition, Long>> load(OffsetCheckpoint checkpoint) {
        try {
            return checkpoint.exists() ? Optional.of(checkpoint.load()) : Optional.empty();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, logs are compacted from their start: {}", checkpoint.file(), e.toString());
            return Optional.empty();
        }
    }

    /** 0 for a log that has not been compacted. */
    @Override
    public long cleanedUpTo(TopicPartition partition) {
        return offsets.getOrDefault(partition, 0L);
    }

    /** The offset before which the log may have gaps; {@code Long.MAX_VALUE} if there was no readable file. */
    long gapsUpTo(TopicPartition partition) {
        lock.lock();
        try {
            return complete
                    ? Math.max(offsets.getOrDefault(partition, 0L), gaps.getOrDefault(partition, 0L))
                    : Long.MAX_VALUE;
        } finally {
            lock.unlock();
        }
    }

    /** Does not take the lock, because event loops call it. */
    @Override
    public boolean isAllowedUpTo(TopicPartition partition, long offset) {
        return gaps.getOrDefault(partition, 0L) >= offset;
    }

    /** The log of a follower may have gaps before {@code offset}. When this returns, the next start knows it. */
    @Override
    public void allowUpTo(TopicPartition partition, long offset) throws IOException {
        lock.lock();
        try {
            if (!isAllowedUpTo(partition, offset)) {
                Map<TopicPartition, Long> next = new TreeMap<>(gaps);
                next.put(partition, offset + GAPS_AHEAD);
                gapsCheckpoint.store(next);
                gaps = next;
            }
        } finally {
            lock.unlock();
        }
    }

    /** If the file cannot be written, the offset is kept in memory only. */
    public void put(TopicPartition partition, long cleanedUpTo) {
        lock.lock();
        try {
            offsets.put(partition, cleanedUpTo);
            store();
        } finally {
            lock.unlock();
        }
    }

    /** Has the log compacted again from {@code offset} on, because it gets records from a replica that may have compacted less. */
    void makeDirtyFrom(TopicPartition partition, long offset) throws IOException {
        lock.lock();
        try {
            if (cleanedUpTo(partition) > offset) {
                allowUpTo(partition, cleanedUpTo(partition));
                Map<TopicPartition, Long> next = new TreeMap<>(offsets);
                next.put(partition, offset);
                checkpoint.store(next);
                offsets.put(partition, offset);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Removes deleted logs, so that a new one with the same name is compacted from its start. */
    void remove(Set<TopicPartition> partitions) {
        lock.lock();
        try {
            if (partitions.stream().anyMatch(offsets::containsKey)) {
                partitions.forEach(offsets::remove);
                store();
            }
            if (partitions.stream().anyMatch(gaps::containsKey)) {
                Map<TopicPartition, Long> next = new TreeMap<>(gaps);
                next.keySet().removeAll(partitions);
                gaps = next; // the next change writes the file: an entry too many has no effect on a sound log
            }
        } finally {
            lock.unlock();
        }
    }

    private void store() {
        assert lock.isHeldByCurrentThread();
        try {
            checkpoint.store(offsets);
            stores.succeeded(() -> LOG.info("{} is written again", checkpoint.file()));
        } catch (IOException e) {
            stores.failed(() -> LOG.warn("{} could not be written: {}", checkpoint.file(), e.toString()));
        }
    }
}

package io.minikafka.broker.log;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.RecoveryPoints;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open logs of a data folder, and the {@link FlushProgress} of all its logs, open or not.
 *
 * <p>Threads: any. {@code lock} guards the two tables and is never held during file access.
 */
final class OpenLogs {
    private static final Logger LOG = LoggerFactory.getLogger(LogManager.class);

    private final DataFolder folder;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<TopicPartition, PartitionLog> logs = new HashMap<>();
    private final Map<TopicPartition, FlushProgress> progress;
    private final ReentrantLock checkpointLock = new ReentrantLock(); // guards the next five; held during file access
    private final SyncedOffsets syncedOffsets;
    private final FailureLog stores = new FailureLog();
    private volatile Map<TopicPartition, Long> stored;
    private volatile long begunStores;
    private long lastSuccess; // the number of a store
    private final boolean foundRecoveryPoints;
    private final boolean lostRecoveryPoints;

    /** Reads the recovery points. */
    OpenLogs(DataFolder folder) {
        this.folder = folder;
        this.stored = new HashMap<>(RecoveryPoints.load(folder));
        this.foundRecoveryPoints = !stored.isEmpty();
        this.lostRecoveryPoints = folder.isInCluster() && folder.stoppedCleanly() && stored.isEmpty();
        this.syncedOffsets = new SyncedOffsets(folder);
        this.progress = syncedOffsets.load(stored);
        if (folder.isUncleanCopy()) { // no index or snapshot need match its batches
            progress.replaceAll((partition, known) -> new FlushProgress(0, known.syncedOffset()));
            if (!storeRecoveryPoints()) {
                throw LogErrors.storageError(
                        "checking the copy in " + folder.path(),
                        new IOException("the recovery points cannot be written"));
            }
        }
    }

    Optional<PartitionLog> find(TopicPartition partition) {
        lock.lock();
        try {
            return Optional.ofNullable(logs.get(partition));
        } finally {
            lock.unlock();
        }
    }

    List<PartitionLog> all() {
        lock.lock();
        try {
            return new ArrayList<>(logs.values());
        } finally {
            lock.unlock();
        }
    }

    void add(PartitionLog log) {
        lock.lock();
        try {
            logs.put(log.partition(), log);
        } finally {
            lock.unlock();
        }
    }

    /** Until the next {@link #add}, the partition has no open log, and this progress. */
    void withdraw(TopicPartition partition, FlushProgress left) {
        lock.lock();
        try {
            logs.remove(partition);
            progress.put(partition, left);
        } finally {
            lock.unlock();
        }
    }

    /** Also removes the progress. The caller closes the log. */
    Optional<PartitionLog> remove(TopicPartition partition) {
        lock.lock();
        try {
            progress.remove(partition);
            return Optional.ofNullable(logs.remove(partition));
        } finally {
            lock.unlock();
        }
    }

    FlushProgress progress(TopicPartition partition) {
        lock.lock();
        try {
            return progress.getOrDefault(partition, FlushProgress.NONE);
        } finally {
            lock.unlock();
        }
    }

    boolean hasStoredRecoveryPoint(TopicPartition partition) {
        return stored.containsKey(partition);
    }

    boolean hasStoredRecoveryPoints() {
        return !stored.isEmpty();
    }

    /** See {@link io.minikafka.broker.log.recovery.LastStop#POWER_CUT}. Without a checkpoint, or in a copy, any batch may have been synced. */
    boolean isAfterPowerCut() {
        return folder.lostLastWrites() && foundRecoveryPoints && !folder.isCopy();
    }

    /** Writes the recovery points and the synced offsets if they are outdated. Callers that wait together share one write. Returns false, and logs why, if that fails. */
    boolean storeRecoveryPoints() {
        long earlier = begunStores; // these may not have seen the caller's change
        checkpointLock.lock();
        try {
            if (lastSuccess <= earlier) {
                long number = begunStores + 1;
                begunStores = number;
                lastSuccess = store() ? number : lastSuccess;
            }
            return lastSuccess > earlier;
        } finally {
            checkpointLock.unlock();
        }
    }

    private boolean store() {
        assert checkpointLock.isHeldByCurrentThread();
        Map<TopicPartition, FlushProgress> current;
        lock.lock();
        try {
            logs.forEach((partition, log) -> progress.put(partition, log.flusher.progress()));
            current = new HashMap<>(progress);
        } finally {
            lock.unlock();
        }
        Map<TopicPartition, Long> now = new HashMap<>();
        current.forEach((partition, one) -> now.put(partition, one.recoveryPoint()));
        try {
            if (!now.equals(stored)) {
                RecoveryPoints.store(folder, new TreeMap<>(now));
                stored = now;
                all().forEach(log -> log.recoveryPointStored(now.getOrDefault(log.partition(), 0L)));
            }
            syncedOffsets.store(current);
            stores.succeeded(() -> LOG.info("the recovery points in {} are written again", folder.path()));
            return true;
        } catch (IOException e) {
            stores.failed(
                    () -> LOG.warn("the recovery points in {} could not be written: {}", folder.path(), e.toString()));
            return false;
        }
    }

    /** See {@link LogManager#hasLostRecoveryPoints}. */
    boolean hasLostRecoveryPoints() {
        return lostRecoveryPoints;
    }
}

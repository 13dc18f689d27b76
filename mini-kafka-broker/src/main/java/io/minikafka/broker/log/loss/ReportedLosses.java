package io.minikafka.broker.log.loss;

import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The losses that a broker reports until an operator dismisses them. Each partition has them in its file {@code losses}.
 *
 * <p>Threads: any. One of {@code fileLocks} is held while a file is changed.
 */
public final class ReportedLosses {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedLosses.class);
    private static final String FILE = "losses";

    private final DataFolder data;
    private final InstantSource clock;
    private final Executor storage;
    private final Map<TopicPartition, List<Loss>> losses = new ConcurrentHashMap<>(); // no list is empty
    private final Set<TopicPartition> unstored = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isStoreQueued = new AtomicBoolean();
    private final List<ReentrantLock> fileLocks =
            Stream.generate(ReentrantLock::new).limit(SideBySide.STEP).toList();

    public ReportedLosses(DataFolder data, InstantSource clock, Executor storage) {
        this.data = data;
        this.clock = clock;
        this.storage = storage;
    }

    /** Oldest first. */
    public List<Loss> of(TopicPartition partition) {
        return losses.getOrDefault(partition, List.of());
    }

    public int partitionCount() {
        return losses.size();
    }

    /** Reads the losses of a log that is being opened. If its folder has been replaced, the new one gets them. Waits for the disk. */
    public void load(TopicPartition partition, FolderListing listing) {
        try {
            if (listing.has(FILE)) {
                read(partition);
            } else if (losses.containsKey(partition)) {
                store(partition);
            }
        } catch (IOException e) { // opening the log reports it
            LOG.debug("{} cannot be listed", listing.folder(), e);
        }
    }

    private void read(TopicPartition partition) {
        ReentrantLock lock = lockOf(partition);
        lock.lock();
        try {
            LossFile file = fileOf(partition);
            if (!losses.containsKey(partition) && data.files().exists(file.path())) { // unless it was just dismissed
                losses.putIfAbsent(partition, file.read(clock.millis()));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Reports what recovery has found and logged. Waits for the disk. */
    public void add(TopicPartition partition, List<Loss> found) {
        found.stream().filter(loss -> loss.kind() != Loss.Kind.UNSYNCED).forEach(loss -> put(partition, loss));
        if (unstored.contains(partition)) {
            store(partition);
        }
    }

    /** Logs and reports a loss that is found now. The storage thread stores it. */
    public void report(TopicPartition partition, Loss.Kind kind, long firstOffset) {
        Loss loss = new Loss(kind, firstOffset, Loss.UNKNOWN, clock.millis());
        LOG.warn("{}: {}", partition, loss.describe(PartitionFolders.of(data, partition)));
        put(partition, loss);
        try {
            if (isStoreQueued.compareAndSet(false, true)) {
                storage.execute(this::storeChanges);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("The next checkpoint stores the loss of {}", partition, e);
        }
    }

    private void put(TopicPartition partition, Loss loss) {
        losses.merge(partition, List.of(loss), (known, added) -> LossFile.with(known, loss));
        unstored.add(partition);
    }

    /** Writes the files that are outdated. Waits for the disk. */
    public void storeChanges() {
        isStoreQueued.set(false);
        SideBySide.run("log-flusher", List.copyOf(unstored), this::store);
    }

    private void store(TopicPartition partition) {
        ReentrantLock lock = lockOf(partition);
        lock.lock();
        try {
            unstored.remove(partition); // first, because a loss may be added meanwhile
            List<Loss> known = of(partition);
            if (!known.isEmpty()) {
                if (!fileOf(partition).write(known)) {
                    unstored.add(partition);
                }
                data.files().syncFolder(data.path()); // the folder of the partition may be new
            }
        } catch (IOException e) {
            unstored.add(partition);
            LOG.debug("The next checkpoint stores the loss of {}", partition, e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the report of the partition's losses, and returns them. Waits for the disk.
     *
     * @throws io.minikafka.common.error.BrokerException KAFKA_STORAGE_ERROR; then they are still reported
     */
    public List<Loss> dismiss(TopicPartition partition) {
        ReentrantLock lock = lockOf(partition);
        lock.lock();
        try {
            List<Loss> known = of(partition);
            if (!known.isEmpty()) {
                fileOf(partition).delete();
                losses.computeIfPresent(partition, (same, now) -> without(now, known));
                LOG.info("{}: its losses are dismissed: {}", partition, known);
            }
            return known;
        } catch (IOException e) {
            throw LogErrors.storageError("dismissing the losses of " + partition, e);
        } finally {
            lock.unlock();
        }
    }

    /** Null, which removes the entry of the map, if none is left. */
    private static List<Loss> without(List<Loss> all, List<Loss> dismissed) {
        List<Loss> left = all.stream().filter(loss -> !dismissed.contains(loss)).toList();
        return left.isEmpty() ? null : left;
    }

    /** The partition is no longer on this broker. When this returns, nothing is written to its folder any more. */
    public void forget(TopicPartition partition) {
        if (losses.containsKey(partition)) {
            ReentrantLock lock = lockOf(partition);
            lock.lock();
            try {
                losses.remove(partition);
            } finally {
                lock.unlock();
            }
        }
    }

    private ReentrantLock lockOf(TopicPartition partition) {
        return fileLocks.get(Math.floorMod(partition.hashCode(), fileLocks.size()));
    }

    private LossFile fileOf(TopicPartition partition) {
        return new LossFile(data.files(), PartitionFolders.of(data, partition).resolve(FILE));
    }
}

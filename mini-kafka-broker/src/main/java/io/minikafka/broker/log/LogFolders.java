package io.minikafka.broker.log;

import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.FolderTopicIds;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.broker.storage.PartitionMetadata;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of partitions in a data folder. All methods throw KAFKA_STORAGE_ERROR if the disk fails.
 *
 * <p>Records are deleted only in folders that this process has {@linkplain #adopt adopted}. Any other folder with records that is
 * in the way is kept under another name, as a stray. A folder counts as that of a partition only if its name has the same case.
 *
 * <p>Threads: any.
 */
final class LogFolders {
    private static final Logger LOG = LoggerFactory.getLogger(LogFolders.class);

    private final DataFolder data;
    private final FileSystem files;
    private final Executor storage;
    private final ReentrantLock noting = new ReentrantLock(); // guards the writing of the next one
    private volatile Map<TopicPartition, String> noted; // the topic ids in the checkpoint; replaced, never changed
    private final Set<TopicPartition> deleted = ConcurrentHashMap.newKeySet(); // that the checkpoint still has
    private final ReentrantLock creating = new ReentrantLock(); // two names may lead to one folder
    private final Set<TopicPartition> named = ConcurrentHashMap.newKeySet(); // whose folder has exactly their name
    private final Set<TopicPartition> adopted = ConcurrentHashMap.newKeySet();
    private final Set<Path> undeleted = ConcurrentHashMap.newKeySet(); // renamed ones whose deletion has failed
    private final AtomicLong nameChanges = new AtomicLong(); // folders that were created or renamed
    private final AtomicLong syncedChanges = new AtomicLong();

    LogFolders(DataFolder data, Executor storage) {
        this.data = data;
        this.files = data.files();
        this.storage = storage;
        this.noted = FolderTopicIds.load(data);
    }

    Path of(TopicPartition partition) {
        return PartitionFolders.of(data, partition);
    }

    /** The partitions that have a folder. */
    Set<TopicPartition> partitions() {
        Set<TopicPartition> partitions = new TreeSet<>();
        for (Path path : list()) {
            partitionOf(path).ifPresent(partitions::add);
        }
        return partitions;
    }

    /** Not for {@code orders-01}, which no broker has created. */
    private static Optional<TopicPartition> partitionOf(Path path) {
        String name = path.getFileName().toString();
        return PartitionFolders.partition(path).filter(partition -> name.equals(partition.toString()));
    }

    /** Whether there is a folder with exactly this name. The data folder is listed only for one that is not known yet. */
    boolean exists(TopicPartition partition) {
        return files.exists(of(partition))
                && (named.contains(partition) || partitions().contains(partition));
    }

    /** The same, without a further system call if the folder has files. */
    boolean exists(TopicPartition partition, FolderListing listing) {
        try {
            return (named.contains(partition) && !listing.paths().isEmpty()) || exists(partition);
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + of(partition), e);
        }
    }

    FolderListing listing(TopicPartition partition) {
        return new FolderListing(files, of(partition));
    }

    /** Creates the folder durably, unless it exists. Fails if the disk takes the name for that of another folder. */
    void create(TopicPartition partition) {
        create(Set.of(partition));
    }

    /** The same for many, with one fsync. The journal creates no folder, so their names have to be on the disk before any record. */
    void create(Set<TopicPartition> partitions) {
        partitions.forEach(this::createUnsynced);
        try {
            syncNames();
        } catch (IOException e) {
            throw LogErrors.storageError("creating " + partitions + " in " + data.path(), e);
        }
    }

    /** Makes the renames of {@link #remove} durable. */
    void storeNames() {
        try {
            syncNames();
        } catch (IOException e) {
            throw LogErrors.storageError("deleting partitions in " + data.path(), e);
        }
    }

    private void createUnsynced(TopicPartition partition) {
        creating.lock();
        try {
            if (!exists(partition)) {
                if (files.exists(of(partition))) {
                    throw new IOException("this disk ignores case, and has a directory whose name differs only in case;"
                            + " delete one of the two topics, or move that directory away");
                }
                files.createFolders(of(partition));
                nameChanges.incrementAndGet();
            }
            named.add(partition);
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + of(partition), e);
        } finally {
            creating.unlock();
        }
    }

    /** The folder is known to have the log of this partition, so {@link #remove} may delete its records. */
    void adopt(TopicPartition partition) {
        named.add(partition);
        adopted.add(partition);
    }

    /** Takes back {@link #adopt}. */
    void disown(TopicPartition partition) {
        adopted.remove(partition);
    }

    private List<Path> list() {
        try {
            return files.list(data.path());
        } catch (IOException e) {
            throw LogErrors.storageError("data directory " + data.path() + " cannot be listed", e);
        }
    }

    /**
     * Notes whose folders with these names will be, before they are created, so that {@link #claim} needs no fsync for each.
     *
     * <p>Fsyncs one file for all. If a folder has lost its own file in a power cut, the note tells whether it is that of an earlier
     * topic of the name. For that, no earlier folder may come back after the note: if some were renamed, their new names are
     * fsynced first, all at once.
     */
    void note(Map<TopicPartition, String> topicIds) {
        noting.lock();
        try {
            Set<TopicPartition> gone = Set.copyOf(deleted); // before the fsync, which may not include later renames
            Map<TopicPartition, String> all = new TreeMap<>(noted);
            all.keySet().removeAll(gone);
            all.putAll(topicIds);
            syncNames();
            FolderTopicIds.store(data, all);
            noted = all;
            deleted.removeAll(gone);
        } catch (IOException e) {
            throw LogErrors.storageError("creating " + topicIds.keySet() + " in " + data.path(), e);
        } finally {
            noting.unlock();
        }
    }

    /** The topic to which the folder of this name belongs if it does not say so itself. */
    Optional<String> notedTopicId(TopicPartition partition) {
        return deleted.contains(partition) ? Optional.empty() : Optional.ofNullable(noted.get(partition));
    }

    /** The id of the topic that a folder names; empty without a folder, and in those of earlier versions. */
    Optional<String> topicId(TopicPartition partition, FolderListing listing) {
        try {
            return PartitionMetadata.topicId(files, listing);
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + of(partition), e);
        }
    }

    /** False if the folder is known to be that of a topic with another id. */
    boolean mayBelongTo(TopicPartition partition, String topicId, FolderListing listing) {
        return owner(partition, listing).orElse(topicId).equals(topicId);
    }

    /** The id of the folder's topic, if it is known. */
    Optional<String> owner(TopicPartition partition, FolderListing listing) {
        return topicId(partition, listing).or(() -> notedTopicId(partition));
    }

    /** Writes the topic id into the folder. Only if it is not noted, it has to survive a power cut. */
    void claim(TopicPartition partition, String topicId) {
        boolean isNoted = notedTopicId(partition).equals(Optional.of(topicId));
        if (!isNoted && noted.containsKey(partition)) {
            note(Map.of(partition, topicId)); // otherwise the checkpoint would name an earlier topic
            isNoted = true;
        }
        try {
            if (isNoted) {
                PartitionMetadata.write(files, of(partition), topicId);
            } else {
                PartitionMetadata.store(files, of(partition), topicId);
            }
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + of(partition), e);
        }
    }

    /** Renames a folder at once. The storage thread deletes it if it was adopted or has no records. */
    void remove(TopicPartition partition) {
        try {
            if (exists(partition)) {
                rename(partition);
            }
            named.remove(partition);
            adopted.remove(partition);
            if (noted.containsKey(partition)) {
                deleted.add(partition); // after the rename, see note
            }
        } catch (IOException e) {
            throw LogErrors.storageError("deleting " + partition + " in " + data.path(), e);
        }
    }

    /** Keeps the folder of a closed log as a stray, and creates an empty one. */
    void replace(TopicPartition partition, String topicId) throws IOException {
        Path stray = PartitionFolders.markStray(data, partition);
        LOG.warn(
                "{}: the earlier log is kept as {}. Delete it, unless a broker has reported missing offsets for this partition",
                partition,
                stray);
        files.syncFolder(data.path());
        create(partition);
        JournalMark.renew(files, of(partition)); // or it would get the entries of the earlier log
        claim(partition, topicId);
    }

    private void rename(TopicPartition partition) throws IOException {
        if (adopted.contains(partition) || isEmptyLog(of(partition))) {
            Path renamed = PartitionFolders.markDeleted(data, partition);
            nameChanges.incrementAndGet();
            deleteLater(renamed);
        } else {
            Path stray = PartitionFolders.markStray(data, partition);
            nameChanges.incrementAndGet();
            LOG.warn(
                    "{} does not belong to the topic that has this name now, and is kept as {}. Delete it if you do not"
                            + " need its records",
                    of(partition),
                    stray.getFileName());
        }
    }

    /** Whether it has nothing but what the creation of a log leaves. */
    private boolean isEmptyLog(Path folder) throws IOException {
        List<Path> content = files.list(folder);
        for (Path file : content) {
            if (files.size(file) > 0 && !file.getFileName().toString().startsWith(PartitionMetadata.FILE)) {
                return false;
            }
        }
        return !content.isEmpty() || !Files.isRegularFile(folder);
    }

    /** Deletes what an earlier broker has renamed, and forgets the notes about folders that are gone. */
    void deleteLeftovers() {
        deleted.addAll(noted.keySet());
        for (Path path : list()) {
            if (PartitionFolders.isToBeDeleted(path)) {
                deleteLater(path);
            } else {
                partitionOf(path).ifPresent(named::add);
            }
        }
        deleted.removeAll(named);
    }

    private void deleteLater(Path path) {
        try {
            storage.execute(() -> delete(path));
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is deleted at the next start", path, e);
        }
    }

    /** Tries again what could not be deleted, as on Windows while a file is open. Waits for the disk. */
    void deleteAgain() {
        undeleted.forEach(this::delete);
    }

    private void delete(Path path) {
        try {
            syncNames(); // after a power cut, the old name must not return with half of the files
            files.deleteFolder(path);
            undeleted.remove(path);
        } catch (IOException e) {
            if (undeleted.add(path)) {
                LOG.warn("{} could not be deleted, each checkpoint tries again: {}", path, e.toString());
            }
        }
    }

    /** One fsync is enough for all folders that were created or renamed before. A start has fsynced the names that it found. */
    private void syncNames() throws IOException {
        long upTo = nameChanges.get(); // the fsync may not include later ones
        if (syncedChanges.get() < upTo) {
            files.syncFolder(data.path());
            syncedChanges.accumulateAndGet(upTo, Math::max);
        }
    }
}

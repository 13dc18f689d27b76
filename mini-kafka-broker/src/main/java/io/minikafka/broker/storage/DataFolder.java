package io.minikafka.broker.storage;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with all files of a broker. It is locked against a second process, belongs to one broker id, and has a
 * mark after a clean stop.
 *
 * <p>Threads: the one that opens it also closes it. Any thread may call {@link #require}.
 */
public final class DataFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);
    /** The file with the last registration in a cluster. Without it, the controller takes the folder for an old copy. */
    public static final String BROKER_EPOCH = "broker-epoch";

    /** A run of the broker takes far fewer files of the journal. */
    private static final long JOURNAL_SERIES = 1L << 32;

    private final Path path;
    private final FileSystem files;
    private final FolderLock lock;
    private final Object metaLock = new Object(); // guards the changes of meta.json, and the lock on it
    private volatile FolderMeta meta; // written with metaLock
    private final FolderState found;
    private volatile boolean areLostWritesKnown;
    private volatile boolean areLeftoversGone;
    private volatile FolderOrigin origin; // written by the thread that starts the broker

    private DataFolder(
            Path path, FileSystem files, FolderLock lock, FolderMeta meta, FolderState found, FolderOrigin origin) {
        this.origin = origin;
        this.path = path;
        this.files = files;
        this.lock = lock;
        this.meta = meta;
        this.found = found;
    }

    /**
     * Creates the folder if it is missing, locks it, and deletes the clean-shutdown mark.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR if the folder is in use, belongs to another broker id or another program,
     *     or was written by a newer version; the message says which
     */
    public static DataFolder open(Path path, int brokerId, FileSystem files) {
        FolderLock lock = null;
        try {
            createFolder(path, files);
            List<Path> content = files.list(path);
            requireNoForeignFiles(path, content);
            boolean isLongUnchanged = FolderOrigin.isLongUnchanged(path, files);
            boolean isNew =
                    !content.contains(path.resolve(FolderMeta.FILE)) && !content.contains(path.resolve("topics.json"));
            restrictToOwner(path, files, isNew);
            lock = FolderLock.acquire(path, brokerId, files);
            FolderMeta meta = lock.readMeta(brokerId);
            FileSystem reserving = new ReservingFileSystem(files, path);
            boolean isSnapshot = !files.exists(path.resolve(FolderState.CLEAN_MARK))
                    && (!lock.isOfSameBoot() || isLongUnchanged)
                    && FolderOrigin.suspectsSnapshot(path, content);
            Optional<FolderOrigin> stored =
                    isNew ? Optional.of(FolderOrigin.create(path, files)) : FolderOrigin.read(path, files);
            FolderState found = FolderState.find(path, reserving, meta, isNew, stored.isPresent());
            boolean isUnbroken = isNew || (stored.isPresent() && !isSnapshot && !found.isCopy());
            if (found.stoppedCleanly()) {
                lock.noteBoot();
            } else if (!isUnbroken && lock.isOfSameBoot()) {
                lock.forgetBoot(); // before the new origin, so that a repeated start knows it too
            }
            if (found.isCopy() && !found.stoppedCleanly()) {
                files.delete(path.resolve(BROKER_EPOCH)); // it may lack even records that were synced
            }
            FolderOrigin origin = isUnbroken ? stored.orElseThrow() : FolderOrigin.afterBreak(path, files);
            files.delete(path.resolve(FolderState.CLEAN_MARK));
            files.syncFolder(path); // also for folders of partitions that were created right before a crash
            DataFolder folder = new DataFolder(path, reserving, lock, meta, found, origin);
            folder.areLostWritesKnown = isNew; // the next start has nothing to tell of a new directory
            return folder;
        } catch (IOException | RuntimeException e) {
            if (lock != null) {
                lock.close();
            }
            throw refusal(path, e);
        }
    }

    /**
     * Throws as {@link #open} would for the owner, the format and the permissions of a folder. It only reads, and takes no lock. The
     * process that has the folder open must not call it, because it would lose its lock on {@code meta.json}.
     *
     * @return the id of the cluster to which the folder belongs; empty for that of a single broker, and for a new one
     */
    public static Optional<String> check(Path path, int brokerId, FileSystem files) {
        try {
            Path existing = path;
            while (!files.exists(existing)) {
                existing = existing.toAbsolutePath().getParent();
            }
            if (!Files.isDirectory(existing)) {
                throw new FileAlreadyExistsException(existing.toString());
            }
            List<Path> content = files.list(path);
            requireNoForeignFiles(path, content);
            Path meta = path.resolve(FolderMeta.FILE);
            for (Path written : List.of(path.resolve(FolderLock.FILE), meta, existing)) {
                if (files.exists(written)) {
                    path.getFileSystem().provider().checkAccess(written, AccessMode.WRITE);
                }
            }
            return content.contains(meta)
                    ? Optional.of(FolderMeta.load(path, brokerId, files.read(meta)))
                            .filter(FolderMeta::isInCluster)
                            .map(FolderMeta::clusterId)
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw refusal(path, e);
        }
    }

    private static BrokerException refusal(Path path, Exception e) {
        String remedy = e instanceof SyncFailedException
                ? ". Check the disk. Some shared and network mounts cannot sync a directory, so no write would be safe there:"
                        + " set data.dir to a local file system, or give a container a volume"
                : "";
        return e instanceof BrokerException refused
                ? refused
                : new BrokerException(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "data folder " + path + " cannot be used: " + reason(e) + remedy,
                        e);
    }

    /**
     * Refuses a folder that is not a broker's and not empty, such as {@code /tmp}: the broker would lock everybody else out of
     * it. Hidden files and the {@code lost+found} of a new volume do not count. A broker's folder may have lost its {@code
     * meta.json}, and then still has {@code topics.json}.
     */
    private static void requireNoForeignFiles(Path path, List<Path> content) {
        if (content.contains(path.resolve(FolderMeta.FILE)) || content.contains(path.resolve("topics.json"))) {
            return;
        }
        if (content.contains(path.resolve("meta.properties"))) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "folder " + path
                            + " belongs to Apache Kafka (it has meta.properties) and is left as it is; Mini Kafka"
                            + " does not read it. Choose a new or empty folder with log.dirs or --data-dir, which needs no"
                            + " kafka-storage format, and copy the topics with MirrorMaker");
        }
        for (Path file : content) {
            String name = file.getFileName().toString();
            if (!name.startsWith(".") && !name.startsWith(FolderMeta.FILE) && !name.equals("lost+found")) {
                throw new BrokerException(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "folder " + path + " is not a broker's: it has no " + FolderMeta.FILE + ", but other files,"
                                + " for example " + name + "; choose a new or empty folder with --data-dir"
                                + (content.contains(path.resolve("quorum"))
                                        ? ". If a broker of a cluster has lost that file, move the folder away:"
                                                + " the broker then copies everything from the others"
                                        : ""));
            }
        }
    }

    /**
     * Earlier versions created folders that everybody could read. A volume often belongs to another user, and is shared through
     * its group. The broker cannot change that, and says so only at its first start.
     */
    private static void restrictToOwner(Path path, FileSystem files, boolean isNew) {
        try {
            if (files.restrictToOwner(path) && !isNew) {
                LOG.warn("Others could read data folder {}; now only its owner can", path);
            }
        } catch (IOException e) {
            if (isNew) {
                LOG.warn(
                        "Others than its owner may read data folder {}, and that cannot be changed: {}",
                        path,
                        e.toString());
            }
        }
    }

    /** Creates the folder and missing parents, and fsyncs their names. */
    private static void createFolder(Path path, FileSystem files) throws IOException {
        Deque<Path> parents = new ArrayDeque<>();
        for (Path folder = path.toAbsolutePath(); !files.exists(folder); folder = folder.getParent()) {
            parents.push(folder.getParent());
        }
        files.createFolders(path);
        for (Path parent : parents) {
            files.syncFolder(parent);
        }
    }

    /** The message of a {@link FileSystemException} is often only the file name; then its class says what is wrong. */
    private static String reason(Exception e) {
        if (e instanceof FileAlreadyExistsException) {
            return e.getMessage() + " is a file";
        }
        if (e instanceof AccessDeniedException) {
            return "the broker's user has no permission for " + e.getMessage();
        }
        return e instanceof FileSystemException ? e.toString() : e.getMessage();
    }

    public Path path() {
        return path;
    }

    /** The file system for everything in the folder. On a full disk it still has room for deleting. */
    public FileSystem files() {
        return files;
    }

    /** The id of the cluster to which the folder belongs; that of a single broker was created with the folder. */
    public String clusterId() {
        return meta.clusterId();
    }

    /** The random id that was created with the folder. */
    public String folderId() {
        return meta.folderId();
    }

    /** The name of the cluster; empty if it has none. */
    public String clusterName() {
        return meta.clusterName();
    }

    /** Whether the folder belongs to a cluster of several brokers. */
    public boolean isInCluster() {
        return meta.isInCluster();
    }

    /** Has the folder belong to a cluster of several brokers from now on. */
    public void join(String clusterId, String clusterName) {
        change(before -> before.in(clusterId, clusterName));
    }

    /**
     * Raises the format of the folder if it is older than {@code feature}. The new format is on the disk when this returns. Call
     * it before the feature stores anything.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR; then the feature must store nothing
     */
    public void require(FolderFeature feature) {
        raise(feature.format(), feature.description());
    }

    /** Keeps all releases before the previous one out. Call it before the first write; in a cluster, when that has done the same. */
    public void excludeOlderReleases() {
        raise(PreviousRelease.FOLDER_FORMAT, "an upgrade");
    }

    private void raise(int format, String reason) {
        if (format() < format) {
            change(before -> before.withFormat(format));
            LOG.info(
                    "Data folder {} has format version {} from now on, because of {}; releases without that version refuse it",
                    path,
                    format,
                    reason);
        }
    }

    /** Whether the folder may have a journal that needs its replay. */
    public boolean hasJournal() {
        return meta.hasJournal();
    }

    /** Whether the file of the journal with this id is part of the present state. Before format 8, only a crash says so. */
    public boolean hasJournalFile(long id) {
        return meta.journalIds()
                .map(firsts -> firsts.isEmpty()
                        || firsts.stream().anyMatch(first -> id >= first && id - first < JOURNAL_SERIES))
                .orElse(mayHaveLeftovers() && !stoppedCleanly());
    }

    /**
     * Durably stores which files belong to the journal.
     *
     * @param firstIds each stands for a series of files with consecutive ids; empty if there is no journal any more
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public void setJournal(List<Long> firstIds) {
        change(before -> before.withJournal(firstIds.isEmpty() ? Optional.empty() : Optional.of(firstIds)));
    }

    /** The format version of the folder; see {@link FolderFeature}. */
    public int format() {
        return meta.formatVersion();
    }

    /** Has the folder belong to a single broker from now on, and deletes what only a cluster needs. */
    public void leaveCluster() throws IOException {
        change(FolderMeta::alone);
        for (String name : List.of("quorum", "replication-offset-checkpoint", "replication-epoch-checkpoint")) {
            delete(path.resolve(name));
        }
    }

    /** Deletes a file or a folder of this data folder, if it exists. Of a symbolic link it deletes only the link. */
    public void delete(Path file) throws IOException {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : files.list(file)) {
                delete(child);
            }
        }
        if (files.exists(file)) {
            files.delete(file);
        }
    }

    private void change(UnaryOperator<FolderMeta> change) {
        synchronized (metaLock) {
            FolderMeta changed = change.apply(meta);
            try {
                lock.replaceMeta(changed.toJson(), files);
            } catch (IOException e) {
                throw new BrokerException(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "write " + path.resolve(FolderMeta.FILE) + ": " + e.getMessage(),
                        e);
            }
            meta = changed;
        }
    }

    public FolderOrigin origin() {
        return origin;
    }

    /**
     * Stores that the directory may lack writes that were acknowledged before now. Whoever restores a directory in a way that {@link
     * FolderOrigin} cannot notice calls this before the broker serves, so that no schema id is given out again.
     */
    public void markIncomplete() {
        origin = FolderOrigin.afterBreak(path, files);
    }

    /** Whether the last broker on this folder stopped cleanly. */
    public boolean stoppedCleanly() {
        return found.stoppedCleanly();
    }

    /** Whether the files were copied here since a broker last {@linkplain #leftoversAreGone checked} them. */
    public boolean isCopy() {
        return found.isCopy();
    }

    /** Whether each file may be from another moment, as in the copy of a running broker. */
    public boolean isUncleanCopy() {
        return isCopy() && !stoppedCleanly();
    }

    /** Whether the logs may have files of another state. */
    public boolean mayHaveLeftovers() {
        return found.mayHaveLeftovers();
    }

    /** The next start need not take the folder for a copy. An unclean one remains a copy until its {@link #lostWritesAreKnown}. */
    public void leftoversAreGone() throws IOException {
        areLeftoversGone = true;
        if (!isUncleanCopy()) {
            found.generation().set(true);
            files.syncFolder(path);
        }
    }

    /** Call it before the folder of a log is removed. Another log may then get the same file names. */
    void beginGeneration() {
        found.generation().renew();
    }

    /** Whether files may lack what was written last, because the machine has stopped, or the folder was copied, while a broker ran. */
    public boolean lostLastWrites() {
        return !stoppedCleanly() && !lock.isOfSameBoot();
    }

    /**
     * Whoever has to know of {@link #lostLastWrites} knows it now. If a start fails before that, the next one still has to tell
     * them.
     */
    public void lostWritesAreKnown() {
        if (isUncleanCopy() && areLeftoversGone) {
            found.generation().set(true); // if a power cut undoes this, the next start only checks the copy again
        }
        if (lostLastWrites()) {
            lock.noteBoot();
        }
        areLostWritesKnown = true;
    }

    /**
     * Writes the clean-shutdown mark: the next start can trust the logs. It is left out while the
     * next start still has to tell somebody of {@link #lostLastWrites}.
     */
    public void markClean() throws IOException {
        if (areLostWritesKnown || !lostLastWrites()) {
            found.markClean(path, files);
        }
    }

    /** Lists the files in the clean-shutdown mark, if there is one and none of them can be a leftover. No file may change afterwards. */
    public void listFiles() {
        boolean isUpgraded = format() >= PreviousRelease.FOLDER_FORMAT; // a refused upgrade leaves the mark as it was
        if (isUpgraded && (areLeftoversGone || !mayHaveLeftovers())) {
            FolderState.listFiles(path, files);
        }
    }

    /** Makes the next start take the folder for one after a power cut, in which any log may have lost its end. */
    public void markAsAfterPowerCut() throws IOException {
        delete(path.resolve(BROKER_EPOCH));
        files.syncFolder(path);
        markIncomplete();
        lock.forgetBoot();
    }

    /** Lets another process use the folder. */
    @Override
    public void close() {
        synchronized (metaLock) {
            lock.close();
        }
    }
}

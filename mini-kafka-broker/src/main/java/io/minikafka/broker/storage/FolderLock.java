package io.minikafka.broker.storage;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second broker out of a data folder. The operating system releases the lock when the process ends.
 *
 * <p>Two files are locked: {@code .lock}, and {@code meta.json}, which nobody deletes by mistake. Whoever deletes
 * {@code .lock} under a running broker therefore lets no second one in.
 *
 * <p>Threads: one at a time; {@link DataFolder} sees to that.
 */
final class FolderLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FolderLock.class);
    static final String FILE = ".lock";

    /** A byte that no file has: where locks are mandatory the content stays readable. */
    private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

    /** Linux gives each start of the machine another id. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** Where this list is missing, tools take the process that is named in {@code .lock} for a running broker. */
    private static final Path LOCKS = Path.of("/proc/locks");

    private final Path folder;
    private final FileChannel lockFile;
    private FileChannel metaFile;
    private final FolderMeta created; // null if the folder had one
    private final String owner;
    private volatile boolean sameBoot;

    private FolderLock(
            Path folder,
            FileChannel lockFile,
            FileChannel metaFile,
            FolderMeta created,
            String owner,
            boolean sameBoot) {
        this.folder = folder;
        this.lockFile = lockFile;
        this.metaFile = metaFile;
        this.created = created;
        this.owner = owner;
        this.sameBoot = sameBoot;
    }

    /**
     * Locks the folder. Creates {@code meta.json} if it is missing.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR if another broker uses the folder; the message names it
     */
    static FolderLock acquire(Path folder, int brokerId, FileSystem files) throws IOException {
        Path lockPath = folder.resolve(FILE);
        FileChannel lockFile =
                files.open(lockPath, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        lock(folder, lockFile, lockFile);
        try {
            Path metaPath = folder.resolve(FolderMeta.FILE);
            FolderMeta created = files.exists(metaPath) ? null : FolderMeta.create(brokerId);
            if (created != null) {
                files.replace(metaPath, created.toJson());
            }
            FileChannel metaFile = files.open(metaPath, StandardOpenOption.READ, StandardOpenOption.WRITE);
            lock(folder, metaFile, lockFile);
            String bootId = bootId();
            String before = line(1, lockFile);
            String owner = "process " + ProcessHandle.current().pid() + ", broker " + brokerId;
            noteOwner(lockPath, lockFile, owner, created == null ? before : bootId);
            boolean sameBoot = !bootId.isEmpty() && before.equals(bootId);
            return new FolderLock(folder, lockFile, metaFile, created, owner, sameBoot);
        } catch (IOException | RuntimeException e) {
            closeAfter(e, lockFile);
            throw e;
        }
    }

    /** Closes {@code file} if another process has locked it. */
    private static void lock(Path folder, FileChannel file, FileChannel lockFile) throws IOException {
        FileLock lock;
        try {
            lock = file.tryLock(LOCKED_BYTE, 1, false);
        } catch (OverlappingFileLockException e) {
            // This process holds the lock. The file stays open: closing it would release that lock.
            throw inUse(folder, lockFile);
        }
        if (lock == null) {
            BrokerException refused = inUse(folder, lockFile);
            closeAfter(refused, file);
            throw refused;
        }
    }

    private static BrokerException inUse(Path folder, FileChannel lockFile) throws IOException {
        String owner = line(0, lockFile);
        return new BrokerException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                "data folder " + folder + " is in use by " + (owner.isEmpty() ? "another process" : owner));
    }

    /** The owner is in line 0 of the lock file, and the id of the machine's start in line 1. */
    private static String line(int number, FileChannel lockFile) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(256);
        lockFile.read(content, 0);
        String[] lines =
                StandardCharsets.UTF_8.decode(content.flip()).toString().split("\n", -1);
        return number < lines.length ? lines[number].strip() : "";
    }

    private static String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException e) {
            return ""; // another operating system
        }
    }

    /** Another process that is refused shows the owner. The lock holds without it, so a full disk is no reason to fail. */
    private static void noteOwner(Path lockPath, FileChannel lockFile, String owner, String bootId) {
        String content = owner + "\n" + bootId + "\n";
        try {
            lockFile.truncate(0);
            FileSystem.writeFully(lockFile, ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)), 0);
        } catch (IOException e) {
            LOG.warn("{} does not say which process holds it: {}", lockPath, e.toString());
        }
    }

    private static void closeAfter(Exception failure, FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * The content of {@code meta.json}. It is read through the locked channel, because opening and closing the file once
     * more would release the lock (fcntl(2)).
     */
    FolderMeta readMeta(int brokerId) throws IOException {
        if (created != null) {
            return created;
        }
        ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(metaFile.size()));
        FileSystem.readFully(metaFile, content, 0);
        return FolderMeta.load(folder, brokerId, content.array());
    }

    /** Replaces {@code meta.json} and locks it again. Windows cannot replace a file that is open. */
    void replaceMeta(byte[] content, FileSystem files) throws IOException {
        Path path = folder.resolve(FolderMeta.FILE);
        if (!lockFile.isOpen()) {
            throw new IOException("the broker has stopped");
        }
        metaFile.close();
        try {
            files.replace(path, content);
        } finally {
            metaFile = files.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            lock(folder, metaFile, lockFile);
        }
    }

    /** Whether the machine has run without a break since a broker called {@link #noteBoot}. False if nobody knows. */
    boolean isOfSameBoot() {
        return sameBoot;
    }

    /** Whether the operating system tells the starts of the machine apart. */
    static boolean knowsBoots() {
        return !bootId().isEmpty();
    }

    /** Remembers that the machine runs now. */
    void noteBoot() {
        noteOwner(folder.resolve(FILE), lockFile, owner, bootId());
    }

    /** Makes {@link #isOfSameBoot} false, also for the next start. */
    void forgetBoot() throws IOException {
        sameBoot = false;
        lockFile.truncate(0);
        lockFile.force(true);
    }

    /** Lets another process use the folder. */
    @Override
    public void close() {
        try (lockFile;
                FileChannel meta = metaFile) {
            if (lockFile.isOpen() && !Files.isReadable(LOCKS)) {
                noteOwner(folder.resolve(FILE), lockFile, "", line(1, lockFile));
            }
            LOG.debug("{} is unlocked, {} too", folder, meta);
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "data folder " + folder + " cannot be unlocked: " + e.getMessage(),
                    e);
        }
    }
}

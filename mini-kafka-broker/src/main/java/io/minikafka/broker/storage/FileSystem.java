package io.minikafka.broker.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The file operations of the broker, as an interface so that tests can fill the disk or let an fsync fail.
 *
 * <p>Threads: any.
 */
public interface FileSystem {

    /** What {@link #open} takes besides Java's options. */
    enum Option implements OpenOption {
        /** Opens a file for positional reads from the disk itself, where the file system can bypass the page cache. */
        UNCACHED
    }

    /** Opens a file. The caller closes it. */
    FileChannel open(Path file, OpenOption... options) throws IOException;

    /** Counts the files that are kept open. */
    OpenFiles openFiles();

    /** The files and folders in a folder, sorted by name; empty if the folder does not exist. */
    List<Path> list(Path folder) throws IOException;

    boolean exists(Path path);

    long size(Path file) throws IOException;

    /** The time of the last write, in milliseconds since the epoch. */
    default long lastModifiedMs(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    /** Sets the time of the last write, for a file that replaces another one. */
    default void setLastModifiedMs(Path file, long timeMs) throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
    }

    /**
     * Removes all permissions on a folder from everybody except its owner.
     *
     * @return whether anybody else had permissions; always false without POSIX permissions
     */
    default boolean restrictToOwner(Path folder) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        if (view == null) {
            return false;
        }
        Set<PosixFilePermission> permissions = view.readAttributes().permissions();
        boolean changes = permissions.retainAll(PosixFilePermissions.fromString("rwx------"));
        if (changes) {
            view.setPermissions(permissions);
        }
        return changes;
    }

    /** The size of a disk, and the space that this process may still use. */
    record DiskSpace(long totalBytes, long usableBytes) {}

    /** The space of the disk that has this file or folder. */
    default DiskSpace diskSpace(Path path) throws IOException {
        File file = path.toFile();
        long totalBytes = file.getTotalSpace();
        if (totalBytes > 0) {
            return new DiskSpace(totalBytes, file.getUsableSpace());
        }
        FileStore store = Files.getFileStore(path); // far slower, but it says what is wrong
        return new DiskSpace(store.getTotalSpace(), store.getUsableSpace());
    }

    /** Creates a folder and its missing parents. Does nothing if it exists. */
    void createFolders(Path folder) throws IOException;

    /** Renames a file or folder atomically. Replaces a file that has the new name. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file or an empty folder. Does nothing if it does not exist. */
    void delete(Path path) throws IOException;

    /**
     * Fsyncs a folder, so that all file names created, changed or deleted in it survive a power cut.
     *
     * @throws SyncFailedException if the fsync itself failed; another {@link IOException} if it could not begin
     */
    void syncFolder(Path folder) throws IOException;

    /** Whether reads of this file with {@link Option#UNCACHED} are known to reach the disk, even if a cache has the bytes. */
    default boolean bypassesCache(Path file) {
        return false;
    }

    /** Waits until the page cache has so many bytes of an open file. The file may be shorter. */
    default void cache(FileChannel file, long position, int bytes) throws IOException {
        ByteBuffer discarded = ByteBuffer.allocate(Math.min(bytes, 64 << 10));
        for (int done = 0, read = 1; done < bytes && read > 0; done += read) {
            read = file.read(discarded.clear().limit(Math.min(discarded.capacity(), bytes - done)), position + done);
        }
    }

    /** Whether one of these threads has been waiting for an operation for seconds; see {@link DiskWatch}. */
    default boolean blocks(Predicate<Thread> threads) {
        return false;
    }

    /** Creates, writes, renames or deletes files. */
    interface Change {
        void run() throws IOException;
    }

    /**
     * Fails if the space that is left is kept for more important uses, or for {@link #freeRoom}. To be called before records are
     * written. It makes no system call as long as the space is known to suffice.
     */
    default void requireRoom(DiskUse use, int bytes) throws IOException {}

    /** Whether so little space is left that logs should give back what they can, even at some cost. It asks the file system. */
    default boolean isRoomScarce() {
        return false;
    }

    /**
     * Runs a change that takes little room and then frees more. On a full disk it gets reserved room, and may run a second
     * time for that.
     */
    default void freeRoom(Change change) throws IOException {
        change.run();
    }

    /** Creates an empty file, unless there is one of this name. Its name is not synced. */
    default void createIfMissing(Path file) throws IOException {
        open(file, CREATE, WRITE).close();
    }

    /** Opens a file for writing. It is created or emptied. A link is refused, because a tool may run as root. */
    default FileChannel overwrite(Path file) throws IOException {
        return open(file, CREATE, TRUNCATE_EXISTING, WRITE, NOFOLLOW_LINKS);
    }

    /** Replaces a small file atomically: a crash or a failure leaves the old content or the new one. */
    default void replace(Path target, byte[] content) throws IOException {
        Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        try (FileChannel channel = overwrite(temporary)) {
            writeFully(channel, ByteBuffer.wrap(content), 0);
            channel.force(true);
        }
        rename(temporary, target);
        syncFolder(target.getParent());
    }

    /** Reads a small file whole. */
    default byte[] read(Path file) throws IOException {
        try (FileChannel channel = open(file, READ)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            readFully(channel, content, 0);
            return content.array();
        }
    }

    /** Deletes a folder with the files in it. */
    default void deleteFolder(Path folder) throws IOException {
        for (Path file : list(folder)) {
            delete(file);
        }
        delete(folder);
    }

    /** Writes all remaining bytes of {@code source}. */
    static void writeFully(FileChannel channel, ByteBuffer source, long position) throws IOException {
        long next = position;
        while (source.hasRemaining()) {
            int written = channel.write(source, next);
            if (written <= 0) {
                throw new IOException("the file system took none of " + source.remaining() + " bytes");
            }
            next += written;
        }
    }

    /** Fills {@code target}. Throws {@link EOFException} if the file is too short. */
    static void readFully(FileChannel channel, ByteBuffer target, long position) throws IOException {
        long next = position;
        while (target.hasRemaining()) {
            int read = channel.read(target, next);
            if (read < 0) {
                throw new EOFException("the file ends at " + next + ", " + target.remaining() + " bytes too early");
            }
            next += read;
        }
    }

    /** The exception for a failed fsync of {@code path}, which callers handle differently from other failures. */
    static SyncFailedException syncFailed(Path path, IOException e) {
        SyncFailedException failure = new SyncFailedException("fsync of " + path + " failed: " + e.getMessage());
        failure.initCause(e);
        return failure;
    }

    /** The same for an fsync of an open file, or for a read that it depends on. It is no failure of the disk if this process closed the file. */
    static IOException asSyncFailure(Path path, IOException e) {
        return e instanceof ClosedChannelException ? e : syncFailed(path, e);
    }

    static FileSystem local() {
        return new LocalFileSystem();
    }
}

package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty file {@code generation.PLACE.RANDOM}, which exposes copies. {@code PLACE} is a hash of the file's inode number and birth
 * time, which no copy keeps and {@code chown} does not change. {@code RANDOM} changes at each start, clean stop and removal of a log, so a copy
 * onto an earlier or later state leaves two such files.
 *
 * <p>Threads: any. {@code lock} guards the names of the files.
 */
final class Generation {
    static final String PREFIX = "generation.";

    private static final Logger LOG = LoggerFactory.getLogger(Generation.class);

    private final Path folder;
    private final FileSystem files;
    private final ReentrantLock lock = new ReentrantLock();
    private Path mark; // null if there is none

    Generation(Path folder, FileSystem files, List<Path> marks) {
        this.folder = folder;
        this.files = files;
        this.mark = marks.isEmpty() ? null : marks.getFirst();
    }

    static List<Path> marksIn(List<Path> content) {
        return content.stream()
                .filter(file -> file.getFileName().toString().startsWith(PREFIX))
                .toList();
    }

    static boolean areInPlace(List<Path> marks) throws IOException {
        for (Path mark : marks) {
            if (!mark.getFileName().toString().startsWith(prefixOf(mark))) {
                return false;
            }
        }
        return true;
    }

    static String prefixOf(Path mark) throws IOException {
        boolean hasInodes = mark.getFileSystem().supportedFileAttributeViews().contains("unix");
        long inode = hasInodes ? (Long) Files.getAttribute(mark, "unix:ino") : 0;
        long birth = Files.readAttributes(mark, BasicFileAttributes.class)
                .creationTime()
                .to(TimeUnit.NANOSECONDS);
        return PREFIX + Long.toHexString(inode * 1_000_000_007L + birth) + ".";
    }

    /** Changes the random part of the name. */
    void renew() {
        change(() -> {
            if (mark != null) {
                String name = mark.getFileName().toString();
                rename(name.substring(0, name.lastIndexOf('.') + 1));
            }
        });
    }

    /** From now on the folder counts as a copy, or as being in its place. The caller syncs the folder. */
    void set(boolean isInPlace) {
        change(() -> {
            if (mark == null) {
                Path created = folder.resolve(PREFIX + "copy.0");
                files.createIfMissing(created);
                mark = created;
            }
            rename(isInPlace ? prefixOf(mark) : PREFIX + "copy.");
        });
    }

    private void rename(String prefix) throws IOException {
        Path next = folder.resolve(prefix + Long.toHexString(RandomIds.next().getLeastSignificantBits()));
        files.rename(mark, next);
        mark = next;
    }

    /** A broker has to start, and to delete topics, on a full disk. */
    private void change(FileSystem.Change change) {
        lock.lock();
        try {
            files.freeRoom(change);
        } catch (IOException e) {
            LOG.warn("The file {}* in {} cannot be renamed: {}", PREFIX, folder, e.toString());
        } finally {
            lock.unlock();
        }
    }
}

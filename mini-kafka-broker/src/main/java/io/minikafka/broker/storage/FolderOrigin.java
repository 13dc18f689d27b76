package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says since when a data directory has been in place without a break, as the file {@code origin} stores it. A restored backup looks like
 * the directory that it was made from, but no copy can keep the time at which the inode of a file last changed. So {@code origin} has that
 * time of the empty file {@code origin.mark}. To take the original for a copy does no harm.
 *
 * @param sinceMs by the clock of the machine; 0 for a directory that an earlier release has created
 * @param mayLackWrites whether something that was acknowledged before that time may be missing. False if the directory was created then
 */
public record FolderOrigin(long sinceMs, boolean mayLackWrites) {
    private static final Logger LOG = LoggerFactory.getLogger(FolderOrigin.class);
    private static final String FILE = "origin";
    private static final String MARK = "origin.mark";
    private static final String SCHEMAS_LOG = "__schemas-0";

    /** A file that is replaced gets its name, and so its last change, right after its last write. */
    private static final long MAX_RENAME_MS = 1000;

    private static final long MAX_RESTART_MS = Duration.ofMinutes(10).toMillis();

    /** Whether the directory is older than a crash would explain. The snapshot of a running broker's volume keeps even the inodes. */
    static boolean isLongUnchanged(Path folder, FileSystem files) throws IOException {
        return System.currentTimeMillis() - files.lastModifiedMs(folder) > MAX_RESTART_MS;
    }

    /**
     * Whether what looks like a crash is taken for a restore. The registry syncs each write, so a real crash loses no id. It is taken for a crash
     * in a directory without schemas, and on macOS and Windows, where each crash looks like a power cut. A directory without an origin may be
     * from backup.sh.
     */
    static boolean suspectsSnapshot(Path folder, List<Path> content) {
        return !content.contains(folder.resolve(FILE))
                || (content.contains(folder.resolve(SCHEMAS_LOG)) && FolderLock.knowsBoots());
    }

    /** The stored origin; empty if the directory is a copy. */
    static Optional<FolderOrigin> read(Path folder, FileSystem files) throws IOException {
        if (files.exists(folder.resolve(FILE)) && files.exists(folder.resolve(MARK))) {
            String[] words = new String(files.read(folder.resolve(FILE)), StandardCharsets.UTF_8)
                    .strip()
                    .split(" ", -1);
            if (words.length == 3
                    && words[0].equals(changed(folder.resolve(MARK)).toString())
                    && words[1].matches("[0-9]{1,18}")) {
                return Optional.of(new FolderOrigin(Long.parseLong(words[1]), !words[2].equals("whole")));
            }
        } else if (!files.exists(folder.resolve(FILE)) && !files.exists(folder.resolve(MARK))) {
            Path meta = folder.resolve(FolderMeta.FILE);
            if (changed(meta).toMillis() - files.lastModifiedMs(meta) <= MAX_RENAME_MS) {
                return Optional.of(new FolderOrigin(0, false).store(folder, files));
            }
        }
        return Optional.empty();
    }

    static FolderOrigin create(Path folder, FileSystem files) {
        return new FolderOrigin(System.currentTimeMillis(), false).store(folder, files);
    }

    /** Stores that the directory may lack writes from before now. */
    static FolderOrigin afterBreak(Path folder, FileSystem files) {
        return new FolderOrigin(System.currentTimeMillis(), true).store(folder, files);
    }

    /** A broker has to start on a full disk. If the two files do not agree, the next start takes the directory for a copy. */
    private FolderOrigin store(Path folder, FileSystem files) {
        Path mark = folder.resolve(MARK);
        try {
            files.delete(mark);
            files.createIfMissing(mark);
            String line = String.join(
                    " ", changed(mark).toString(), Long.toString(sinceMs), mayLackWrites ? "incomplete\n" : "whole\n");
            files.replace(folder.resolve(FILE), line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be written, so the next start takes the data directory for a copy: {}",
                    folder.resolve(FILE),
                    e.toString());
        }
        return this;
    }

    /** Windows has no inodes, and gives a copy a new time of creation. */
    private static FileTime changed(Path file) throws IOException {
        boolean hasInodes = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return (FileTime) Files.getAttribute(file, hasInodes ? "unix:ctime" : "creationTime");
    }
}

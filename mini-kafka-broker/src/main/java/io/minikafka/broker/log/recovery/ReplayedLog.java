package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Copies the entries of one log into its segments. It also writes bytes that a segment seems to have, because after a failed fsync they may
 * be in the page cache only.
 *
 * <p>Threads: one at a time.
 */
final class ReplayedLog {
    private record Copy(JournalFile file, int from, int to, int bytes, boolean createsSegment) {}

    private final FileSystem files;
    private final Path folder;
    private final Map<Long, List<Copy>> pending = new TreeMap<>(); // by the base offset of the segment
    private long lastBaseOffset = -1; // of the newest entry
    private int lastEnd; // the same
    private long missingBytes;
    private long syncedOffset;

    ReplayedLog(FileSystem files, Path folder) {
        this.files = files;
        this.folder = folder;
    }

    void add(JournalFile file, JournalEntry entry, int batchesAt) {
        pending.computeIfAbsent(entry.baseOffset(), absent -> new ArrayList<>())
                .add(new Copy(file, batchesAt, entry.position(), entry.bytes(), entry.createsSegment()));
        if (entry.baseOffset() >= lastBaseOffset) {
            lastBaseOffset = entry.baseOffset();
            lastEnd = entry.position() + entry.bytes();
        }
    }

    /** Writes the entries since the last call, with one fsync for each segment. */
    void write(Map<JournalFile, FileChannel> journal) throws IOException {
        for (Map.Entry<Long, List<Copy>> segment : pending.entrySet()) {
            if (segment.getValue().stream().anyMatch(Copy::createsSegment)) {
                for (String suffix : List.of(SegmentFiles.INDEX, SegmentFiles.TIME_INDEX, SegmentFiles.LOG)) {
                    files.open(path(segment.getKey(), suffix), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                            .close();
                }
            }
            write(journal, path(segment.getKey(), SegmentFiles.LOG), segment.getValue());
        }
        pending.clear();
    }

    private void write(Map<JournalFile, FileChannel> journal, Path path, List<Copy> copies) throws IOException {
        try (FileChannel segment = files.open(path, StandardOpenOption.WRITE)) {
            long bytesBefore = segment.size();
            for (Copy copy : copies) {
                ByteBuffer batches = ByteBuffer.allocate(copy.bytes());
                FileSystem.readFully(journal.get(copy.file()), batches, copy.from());
                syncedOffset = Math.max(syncedOffset, batches.getLong(0));
                files.freeRoom(() -> FileSystem.writeFully(segment, batches.rewind(), copy.to()));
            }
            force(segment, path);
            missingBytes += segment.size() - bytesBefore;
        } catch (NoSuchFileException e) {
            // Retention of an earlier release has deleted it, or somebody else has, which recovery reports.
        }
    }

    private static void force(FileChannel segment, Path path) throws IOException {
        try {
            segment.force(false);
        } catch (IOException e) {
            throw FileSystem.syncFailed(path, e);
        }
    }

    /** Whether the log ends with its newest entry. What precedes an entry is durable, so then all its batches are. */
    boolean endsWithEntry() throws IOException {
        Path last = path(lastBaseOffset, SegmentFiles.LOG);
        return files.list(folder).stream()
                        .filter(file ->
                                SegmentFiles.baseOffset(file, SegmentFiles.LOG).isPresent())
                        .reduce((earlier, later) -> later)
                        .filter(last::equals)
                        .isPresent()
                && files.size(last) == lastEnd;
    }

    /** The offset of the newest entry. What precedes it was acknowledged, even if no checkpoint says so yet. */
    long syncedOffset() {
        return syncedOffset;
    }

    /** By how much the segments have grown. */
    long missingBytes() {
        return missingBytes;
    }

    private Path path(long baseOffset, String suffix) {
        return SegmentFiles.path(folder, baseOffset, suffix);
    }
}

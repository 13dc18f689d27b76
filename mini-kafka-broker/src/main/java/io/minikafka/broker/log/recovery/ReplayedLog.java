package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Copies the entries of one log into its segments. It also writes bytes that a segment seems to have, because after a failed fsync they may
 * be in the page cache only. It stops at an entry that does not continue its segment, and recovery then reports the lost end.
 *
 * <p>In a copy, an entry may be older than a compaction of its segment. There it only adds batches after the intact ones.
 *
 * <p>Threads: one at a time.
 */
final class ReplayedLog {
    private record Copy(JournalFile file, int from, int to, int bytes, boolean createsSegment) {}

    private final FileSystem files;
    private final Path folder;
    private final boolean isCopy;
    private final Map<Long, List<Copy>> pending = new TreeMap<>(); // by the base offset of the segment
    private long lastBaseOffset = -1; // of the newest entry
    private int lastEnd; // the same
    private long missingBytes;
    private long syncedOffset;
    private boolean hasHole;
    private int intactBytes; // of the segment that is being written, in a copy
    private long intactOffset; // the same

    ReplayedLog(FileSystem files, Path folder, boolean isCopy) {
        this.isCopy = isCopy;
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

    /**
     * Writes the entries since the last call, with one fsync for each segment.
     *
     * @param isJournalDamaged then a hole stands for lost entries, and recovery keeps what follows it
     */
    void write(Map<JournalFile, FileChannel> journal, boolean isJournalDamaged) throws IOException {
        for (Map.Entry<Long, List<Copy>> segment : pending.entrySet()) {
            long baseOffset = segment.getKey();
            if (!hasHole && segment.getValue().stream().anyMatch(Copy::createsSegment) && !isBeforeStart(baseOffset)) {
                for (String suffix : List.of(SegmentFiles.INDEX, SegmentFiles.TIME_INDEX, SegmentFiles.LOG)) {
                    files.createIfMissing(path(baseOffset, suffix));
                }
            }
            write(journal, baseOffset, segment.getValue(), isJournalDamaged);
        }
        pending.clear();
    }

    /** Whether retention may have deleted this segment after its entries were copied. */
    private boolean isBeforeStart(long baseOffset) throws IOException {
        return isCopy && baseOffsets().findFirst().orElse(0) > baseOffset;
    }

    private LongStream baseOffsets() throws IOException {
        return files.list(folder).stream()
                .flatMapToLong(file -> SegmentFiles.baseOffset(file, SegmentFiles.LOG).stream());
    }

    private void write(Map<JournalFile, FileChannel> journal, long baseOffset, List<Copy> copies, boolean allowsHoles)
            throws IOException {
        Path path = path(baseOffset, SegmentFiles.LOG);
        try (FileChannel segment = files.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long bytesBefore = segment.size();
            intactBytes = 0;
            intactOffset = baseOffset;
            for (Copy copy : copies) {
                ByteBuffer batches = ByteBuffer.allocate(copy.bytes());
                FileSystem.readFully(journal.get(copy.file()), batches, copy.from());
                syncedOffset = Math.max(syncedOffset, batches.getLong(0));
                if (isCopy) {
                    addMissing(segment, batches, copy.to());
                } else if (!hasHole && (allowsHoles || copy.to() <= segment.size())) {
                    files.freeRoom(() -> FileSystem.writeFully(segment, batches.rewind(), copy.to()));
                } else {
                    hasHole = true;
                }
            }
            force(segment, path);
            missingBytes += segment.size() - bytesBefore;
        } catch (NoSuchFileException e) {
            // Retention of an earlier release has deleted it, or somebody else has, which recovery reports.
            syncedOffset = isCopy ? Math.max(syncedOffset, baseOffset + 1) : syncedOffset;
        }
    }

    /** Writes those batches of an entry that continue the intact ones, both in position and in offset. */
    private void addMissing(FileChannel segment, ByteBuffer batches, int to) throws IOException {
        for (int at = 0; at < batches.capacity() && !hasHole; ) {
            RecordBatch batch = RecordBatch.at(batches.clear(), at);
            ByteBuffer bytes = batches.slice(at, batch.sizeInBytes());
            skipIntact(segment);
            hasHole = batch.baseOffset() > intactOffset;
            if (batch.baseOffset() == intactOffset && to + at == intactBytes) {
                files.freeRoom(() -> FileSystem.writeFully(segment, bytes.rewind(), intactBytes));
            }
            at += bytes.capacity();
        }
    }

    private void skipIntact(FileChannel segment) throws IOException {
        BatchScanner scanner =
                new BatchScanner(segment, intactBytes, (int) segment.size(), intactOffset, Long.MAX_VALUE);
        for (Optional<RecordBatch> batch = scanner.next(); batch.isPresent(); batch = scanner.next()) {
            intactOffset = batch.get().nextOffset();
        }
        intactBytes = scanner.position();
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
        return baseOffsets().max().orElse(-1) == lastBaseOffset
                && files.size(path(lastBaseOffset, SegmentFiles.LOG)) == lastEnd;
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

package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.BatchSearch;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.EmptyBatch;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Makes the log of a coordinator readable again for {@code StateLogReader}, by giving up what is damaged or missing. Each such
 * segment is written anew with its intact batches, and a copy of the old file is kept as {@code *.damaged}. The next start treats
 * the log as one that has lost records.
 *
 * <p>Threads: one, while no broker runs.
 *
 * @param folder of the partition
 */
public record LogRepair(FileSystem files, Path folder) {
    /** The command that runs it. */
    public static final String COMMAND = "accept-loss";

    /** An intact batch. The CRC does not cover its offset, which may therefore be wrong. */
    private record Batch(int position, int bytes, long baseOffset, int offsets, int leaderEpoch) {
        long nextOffset() {
            return baseOffset + offsets;
        }

        Batch at(long offset) {
            return new Batch(position, bytes, offset, offsets, leaderEpoch);
        }
    }

    private enum Mode {
        PREVIEW,
        REPAIR
    }

    /** Returns a line for each segment that it has changed. If it is interrupted, it can be run again. */
    public List<String> run() throws IOException {
        return visitSegments(Mode.REPAIR);
    }

    /** Returns a line for each segment that {@link #run} would change. Writes nothing. */
    public List<String> preview() throws IOException {
        return visitSegments(Mode.PREVIEW);
    }

    private List<String> visitSegments(Mode mode) throws IOException {
        SegmentSwap.requireNone(files, folder); // its segments only seem to be missing
        if (!JournalFile.in(files, folder.resolveSibling(JournalFile.FOLDER)).isEmpty()) {
            throw new IOException("the journal may have records of " + folder + "; start and stop the broker first");
        }
        TreeSet<Long> baseOffsets = new TreeSet<>();
        for (Path file : files.list(folder)) {
            SegmentFiles.baseOffset(file, SegmentFiles.LOG).ifPresent(baseOffsets::add);
        }
        List<String> changes = new ArrayList<>();
        for (long baseOffset : baseOffsets) {
            Long next = baseOffsets.higher(baseOffset);
            repair(baseOffset, next == null ? OptionalLong.empty() : OptionalLong.of(next), mode, changes);
        }
        return changes;
    }

    /** @param endOffset where the next segment begins */
    private void repair(long baseOffset, OptionalLong endOffset, Mode mode, List<String> changes) throws IOException {
        Path file = SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG);
        Path copy = SegmentFiles.path(folder, baseOffset, SegmentFiles.DAMAGED);
        Path repaired = SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG + ".tmp");
        try (FileChannel old = files.open(file, StandardOpenOption.READ)) {
            int bytes = Math.toIntExact(old.size());
            List<Batch> found = intactBatches(old, bytes, baseOffset);
            List<Batch> kept = inOrder(found, baseOffset, endOffset.orElse(Long.MAX_VALUE));
            int lostBytes = bytes - kept.stream().mapToInt(Batch::bytes).sum();
            long nextOffset =
                    kept.isEmpty() ? baseOffset : kept.get(kept.size() - 1).nextOffset();
            long missing = endOffset.orElse(nextOffset) - nextOffset;
            if (lostBytes == 0 && missing == 0 && kept.equals(found)) {
                return;
            }
            String loss = lostBytes + " damaged bytes"
                    + (missing > 0 ? " and the offsets " + nextOffset + " to " + (nextOffset + missing - 1) : "");
            if (mode == Mode.PREVIEW) {
                changes.add(file + ": would keep " + kept.size() + " batches, and give up " + loss);
                return;
            }
            UnannouncedLosses.in(files, new FolderListing(files, folder), System.currentTimeMillis())
                    .add(Loss.Kind.DAMAGED, baseOffset, endOffset.orElse(Loss.UNKNOWN));
            SegmentFiles.copy(files, old, 0, bytes, copy);
            write(old, kept, nextOffset, missing, repaired);
            changes.add(file + ": kept " + kept.size() + " batches, and gave up " + loss + "; the old file is "
                    + copy.getFileName());
        }
        files.delete(SegmentFiles.path(folder, baseOffset, SegmentFiles.INDEX)); // the next start builds them again
        files.delete(SegmentFiles.path(folder, baseOffset, SegmentFiles.TIME_INDEX));
        files.syncFolder(folder);
        files.rename(repaired, file);
        files.syncFolder(folder);
    }

    private static List<Batch> intactBatches(FileChannel segment, int bytes, long baseOffset) throws IOException {
        List<Batch> batches = new ArrayList<>();
        int position = 0;
        while (position < bytes) {
            BatchWalker walker = new BatchWalker(segment, position, bytes, BatchWalker.FAR_BYTES);
            while (walker.advance() && BatchScanner.isIntact(segment, walker)) {
                int offsets = (int) (walker.lastOffset() - walker.baseOffset()) + 1;
                batches.add(new Batch(
                        position,
                        walker.nextPosition() - position,
                        walker.baseOffset(),
                        offsets,
                        walker.leaderEpoch()));
                position = walker.nextPosition();
            }
            if (position < bytes) {
                position = new BatchSearch(segment, position, bytes, baseOffset)
                        .nextAnywhere()
                        .map(BatchSearch.Found::position)
                        .orElse(bytes);
            }
        }
        return batches;
    }

    /** Moves a batch whose offset contradicts those around it to the end of the batch before. */
    private static List<Batch> inOrder(List<Batch> batches, long baseOffset, long endOffset) {
        List<Batch> ordered = new ArrayList<>();
        long nextOffset = baseOffset;
        for (int i = 0; i < batches.size(); i++) {
            Batch batch = batches.get(i);
            long following = i + 1 < batches.size() ? batches.get(i + 1).baseOffset : endOffset;
            long limit = following >= nextOffset + batch.offsets ? Math.min(following, endOffset) : endOffset;
            Batch placed = batch.baseOffset >= nextOffset && batch.baseOffset <= limit - batch.offsets
                    ? batch
                    : batch.at(nextOffset);
            if (placed.nextOffset() <= endOffset) {
                ordered.add(placed);
                nextOffset = placed.nextOffset();
            }
        }
        return ordered;
    }

    /** An empty batch has the {@code missing} offsets at the end, so that the segment reaches to the next one. */
    private void write(FileChannel old, List<Batch> batches, long nextOffset, long missing, Path target)
            throws IOException {
        try (FileChannel channel = files.overwrite(target)) {
            long position = 0;
            int leaderEpoch = 0;
            for (Batch batch : batches) {
                ByteBuffer bytes = ByteBuffer.allocate(batch.bytes);
                FileSystem.readFully(old, bytes, batch.position);
                bytes.flip().putLong(RecordBatch.BASE_OFFSET_AT, batch.baseOffset);
                FileSystem.writeFully(channel, bytes, position);
                position += batch.bytes;
                leaderEpoch = batch.leaderEpoch;
            }
            if (missing > 0) { // a compacted log may have a gap before it
                FileSystem.writeFully(
                        channel, ByteBuffer.wrap(EmptyBatch.of(nextOffset + missing - 1, 1, leaderEpoch)), position);
            }
            channel.force(true);
        }
    }
}

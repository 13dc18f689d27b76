package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.EmptyBatch;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;

/**
 * A segment that a repair is writing, to replace a corrupt one or to fill a gap. The log is unchanged until {@link LogManager#install} renames
 * the complete file.
 *
 * <p>Threads: one at a time.
 */
public final class RepairedSegment implements AutoCloseable {
    private static final String FILE = "repair.tmp";

    private final PartitionLog log;
    private final FileSystem files;
    private final Path file;
    private FileChannel channel; // null before the first batch
    private long baseOffset;
    private long endOffset;
    private int bytes;
    private int lastEpoch;
    private boolean hasOtherEpochs; // than the log's list

    /** The first batch may begin before {@code offset}, because a log can start inside a batch. */
    public RepairedSegment(PartitionLog log, long offset) {
        this.log = log;
        this.files = log.files();
        this.file = log.folder().resolve(FILE);
        this.baseOffset = offset;
        this.endOffset = offset;
    }

    public PartitionLog log() {
        return log;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public int sizeInBytes() {
        return bytes;
    }

    /** Throws a {@link BrokerException} if the batches are corrupt or out of order. */
    public void append(ByteBuffer batches) throws IOException {
        if (!batches.hasRemaining()) {
            return;
        }
        if (channel == null) {
            baseOffset = Math.min(
                    baseOffset, RecordBatch.at(batches, batches.position()).baseOffset());
            endOffset = baseOffset;
            if (!log.whileOpen(this::create)) {
                throw LogErrors.closed(log.partition());
            }
        }
        endOffset = ReplicaBatches.check(log.partition(), batches, endOffset, RecordBatch.NO_LEADER_EPOCH)
                .endOffset();
        if (batches.remaining() > Integer.MAX_VALUE - bytes || endOffset - 1 - baseOffset > Integer.MAX_VALUE) {
            throw new IOException("offsets " + baseOffset + " to " + (endOffset - 1)
                    + " do not fit into a segment; allowed: 2 GiB and 2^31 offsets");
        }
        NavigableMap<Long, Integer> epochs = log.epochs().byStartOffset();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            Map.Entry<Long, Integer> listed = epochs.floorEntry(batch.baseOffset());
            hasOtherEpochs |= listed == null || listed.getValue() != batch.partitionLeaderEpoch();
            lastEpoch = batch.partitionLeaderEpoch();
        }
        files.requireRoom(log.config().diskUse(), batches.remaining());
        FileSystem.writeFully(channel, batches.duplicate(), bytes);
        bytes += batches.remaining();
    }

    private void create() throws IOException {
        channel = files.overwrite(file);
    }

    /** Syncs the file. If compaction has removed the last batch before {@code upTo}, an empty one shows that nothing is missing. */
    public void finish(long upTo) throws IOException {
        if (endOffset < upTo) {
            append(ByteBuffer.wrap(
                    EmptyBatch.of(upTo - 1, 1, Math.max(lastEpoch, log.epochs().at(upTo - 1)))));
        }
        channel.force(true);
    }

    /** Has to precede the installation, or recovery would cut the log at other damage that is not repaired yet. */
    public CompletableFuture<Void> flushLog() {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        log.flush();
                    } catch (IOException e) {
                        throw LogErrors.storageError("flush of " + log.partition(), e);
                    }
                },
                log.storage());
    }

    /** Closes the log and renames the file. What was derived from the damaged batches is deleted first, and the next opening rebuilds it. */
    void moveIn() throws IOException {
        Path folder = log.folder();
        log.close();
        for (Path other : files.list(folder)) {
            if (SegmentFiles.baseOffset(other, SegmentFiles.SNAPSHOT).orElse(-1) > baseOffset) {
                files.delete(other);
            }
        }
        files.delete(SegmentFiles.path(folder, baseOffset, SegmentFiles.INDEX));
        files.delete(SegmentFiles.path(folder, baseOffset, SegmentFiles.TIME_INDEX));
        if (baseOffset <= log.logStartOffset()) {
            LogStart.store(files, folder, log.logStartOffset()); // the first segment may get another base offset
        }
        if (hasOtherEpochs) {
            LeaderEpochs.delete(files, folder);
        }
        files.syncFolder(folder);
        files.rename(file, SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG));
        files.syncFolder(folder);
        log.damage().storeWithout(baseOffset, endOffset);
    }

    /** Deletes the file, unless it has become part of the log. */
    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
            log.whileOpen(() -> files.delete(file));
        }
    }
}

package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.WritePacing;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentEntries;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A segment that compaction is writing, to replace one or more others. Its files have names that a start does not take
 * for part of the log.
 *
 * <p>Threads: one.
 */
final class CleanedSegment {
    private static final int BUFFER_BYTES = 256 << 10;

    /** One fsync of a whole segment would keep the passes of other logs waiting. */
    private static final int SYNC_BYTES = 64 << 20;

    private final FileSystem files;
    private final Path folder;
    private final LogConfig config;
    private final Segment segment;
    private final SegmentAppender appender;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final EarlySyncs syncs;
    private int written;

    /** @param baseOffset the base offset of the first segment that it replaces */
    CleanedSegment(FileSystem files, Path folder, long baseOffset, LogConfig config, WritePacing pacing) {
        this.files = files;
        this.folder = folder;
        this.config = config;
        this.segment = Segment.cleaned(files, folder, baseOffset, config.indexIntervalBytes());
        this.appender = new SegmentAppender(segment, config, 0);
        this.syncs = new EarlySyncs(pacing, SYNC_BYTES);
    }

    long baseOffset() {
        return segment.baseOffset();
    }

    void create() throws IOException {
        segment.create();
    }

    int sizeInBytes() {
        return appender.sizeInBytes();
    }

    Segment segment() {
        return segment;
    }

    /** Appends a batch. Its offsets must be higher than those of the batches before it. */
    void append(RecordBatch batch) throws IOException {
        if (batch.sizeInBytes() > Integer.MAX_VALUE - sizeInBytes()) {
            throw new UncleanableException("the batch at offset " + batch.baseOffset()
                    + " does not fit into the 2 GiB of a segment after the " + sizeInBytes() + " bytes of "
                    + segment.path());
        }
        ByteBuffer bytes = batch.slice();
        while (bytes.hasRemaining()) {
            int piece = Math.min(bytes.remaining(), buffer.remaining());
            buffer.put(bytes.slice().limit(piece));
            bytes.position(bytes.position() + piece);
            if (!buffer.hasRemaining()) {
                writeBuffer();
            }
        }
        appender.added(batch.lastOffset(), batch.latestRecordTime(), batch.sizeInBytes());
    }

    /** Adds the entry of an abort marker. */
    void append(AbortedEntry entry) {
        segment.transactionIndex().append(entry);
    }

    private void writeBuffer() throws IOException {
        buffer.flip();
        int bytes = buffer.remaining();
        files.requireRoom(config.diskUse().compaction(), bytes);
        FileSystem.writeFully(segment.channel(), buffer, written);
        syncs.written(segment.channel(), bytes);
        written += bytes;
        buffer.clear();
    }

    /**
     * Writes and fsyncs everything except the names in the folder. No batch may follow.
     *
     * @param anyAborted whether a replaced segment has a transaction index, which needs a new one in its place, maybe an empty
     *     one
     */
    void finish(long lastModifiedMs, boolean anyAborted) throws IOException {
        writeBuffer();
        appender.seal();
        segment.channel().force(true);
        appender.finishIndexes();
        if (anyAborted) {
            segment.transactionIndex().finish();
        }
        files.setLastModifiedMs(segment.path(), lastModifiedMs);
    }

    /** The finished segment, after its files got their final names. */
    Segment movedIn() {
        SegmentEntries entries = new SegmentEntries(
                segment.offsetIndex().file().count(),
                segment.timeIndex().file().count(),
                segment.transactionIndex().count());
        Segment moved = new Segment(files, folder, baseOffset(), config.indexIntervalBytes(), entries);
        if (moved.hasTransactionIndex()) {
            moved.transactionIndex().takeOver(segment.transactionIndex());
        }
        moved.seal(sizeInBytes(), appender.maxTimestamp());
        moved.completed();
        return moved;
    }

    /** Closes the files and keeps them. */
    void close() {
        segment.release();
    }
}

package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.OpenTransactions;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentEntries;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A segment that belongs to no log: a copy of batches from a bucket, in a directory of its own. It is read as a log of one segment. Its
 * files are never synced, so they must not be used after a restart.
 *
 * <p>Threads: any. The caller makes sure that nobody reads during {@link #delete}.
 */
public final class DetachedSegment {
    /** Java writes through a buffer of the same size outside the heap, and keeps that for the thread. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final FileSystem files;
    private final TopicPartition partition;
    private final Segment segment;
    private final LogView view;

    private DetachedSegment(FileSystem files, TopicPartition partition, Segment segment, long endOffset) {
        this.files = files;
        this.partition = partition;
        this.segment = segment;
        this.view = new LogView(
                new Segment[] {segment}, segment.baseOffset(), endOffset, segment.sealedBytes(), OpenTransactions.NONE);
    }

    /**
     * Writes the batches into a new directory, and builds their indexes. A failure leaves no directory behind.
     *
     * @param content valid batches of {@code batchBytes}, followed by the result of {@link PinnedSegments#abortedBetween}
     */
    public static DetachedSegment write(
            FileSystem files, Path directory, TopicPartition partition, byte[] content, int batchBytes)
            throws IOException {
        ByteBuffer batches = ByteBuffer.wrap(content, 0, batchBytes);
        files.createFolders(directory);
        Segment segment = new Segment(
                files,
                directory,
                RecordBatch.at(batches, 0).baseOffset(),
                LogConfig.DEFAULT.indexIntervalBytes(),
                SegmentEntries.NONE);
        try {
            segment.create();
            long endOffset = fill(segment, batches);
            segment.transactionIndex().appendAll(ByteBuffer.wrap(content).position(batchBytes));
            segment.completed();
            return new DetachedSegment(files, partition, segment, endOffset);
        } catch (IOException | RuntimeException e) {
            segment.release();
            files.deleteFolder(directory);
            throw e;
        }
    }

    private static long fill(Segment segment, ByteBuffer batches) throws IOException {
        for (int at = 0; at < batches.limit(); at += CHUNK_BYTES) {
            FileSystem.writeFully(
                    segment.channel(), batches.slice(at, Math.min(CHUNK_BYTES, batches.limit() - at)), at);
        }
        SegmentAppender indexer = new SegmentAppender(segment, LogConfig.DEFAULT, 0);
        for (RecordBatch batch : RecordBatches.in(batches)) {
            indexer.added(batch.lastOffset(), batch.latestRecordTime(), batch.sizeInBytes());
        }
        indexer.seal();
        segment.flushIndexes();
        return indexer.nextOffset();
    }

    /** See {@link PartitionLog#read}. All of its transactions have ended, so {@code isolation} only decides whether the aborted ones are named. */
    public LogRegion read(long from, long upTo, int maxBytes, IsolationLevel isolation) {
        return reader(from).read(from, maxBytes, upTo, isolation);
    }

    /** The first record between these offsets whose timestamp is {@code timestamp} or later. */
    public Optional<TimestampOffset> offsetForTimestamp(long from, long upTo, long timestamp, InflateBudget budget) {
        return reader(from).offsetForTimestamp(timestamp, upTo, budget);
    }

    /** The first of the records between these offsets that have the latest timestamp. */
    public Optional<TimestampOffset> latestRecord(long from, long upTo, InflateBudget budget) {
        return reader(from).latestReadable(upTo, budget);
    }

    private LogReader reader(long from) {
        LogView visible = view.withStart(from);
        return new LogReader(partition, segment.path().getParent(), () -> visible, broken -> {}, FailedReads.IGNORED);
    }

    /** Whether a region of it has not been closed yet. */
    public boolean isBeingSent() {
        return segment.hasReaders();
    }

    public void delete() throws IOException {
        segment.releaseByLog();
        files.deleteFolder(segment.path().getParent());
    }
}

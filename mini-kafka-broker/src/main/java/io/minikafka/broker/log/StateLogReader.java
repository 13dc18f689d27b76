package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.DamagedStateException;
import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Reads the log of a coordinator from its start to its end, and skips nothing. If a batch is damaged or a segment is missing,
 * the read fails. If no other replica can repair that, the log goes out of service. See {@link LogRepair}.
 *
 * <p>Threads: one. Compaction may replace segments between two calls.
 */
public final class StateLogReader {
    private static final int READ_BYTES = 1 << 20;

    private final PartitionLog log;
    private long nextOffset;
    private Segment segment; // which was read last; null at first
    private int position; // in it

    public StateLogReader(PartitionLog log) {
        this.log = log;
    }

    /**
     * Passes on the next batches, about 1 MiB of them, and returns whether there are more.
     *
     * @throws io.minikafka.common.error.BrokerException KAFKA_STORAGE_ERROR
     */
    public boolean read(Consumer<RecordBatch> batches) {
        log.durability().requireInService(); // a log that could not be opened looks empty
        LogView view = log.view();
        nextOffset = Math.max(nextOffset, view.logStartOffset());
        if (nextOffset >= view.logEndOffset()) {
            return false;
        }
        log.damage().requireIntact(nextOffset, READ_BYTES);
        int index = view.indexOf(nextOffset);
        if (!view.segment(index).tryRetain()) {
            if (log.isClosed()) {
                throw LogErrors.closed(log.partition());
            }
            return true; // the next view has the segment that replaces it
        }
        try {
            read(view, index, batches);
        } catch (IOException e) {
            throw LogErrors.storageError(
                    "loading " + log.partition(), log.durability().reportFailure(e));
        } finally {
            view.segment(index).release();
        }
        return nextOffset < view.logEndOffset();
    }

    @SuppressWarnings("ReferenceEquality") // a position is valid only in this very file
    private void read(LogView view, int index, Consumer<RecordBatch> batches) throws IOException {
        int bytes = view.bytesOf(index);
        if (view.segment(index) != segment) {
            segment = view.segment(index);
            position = segment.batches().positionOf(nextOffset, bytes);
        }
        for (RecordBatch batch : RecordBatches.in(wholeBatches(bytes))) {
            if (!batch.isCrcValid()
                    || batch.lastOffset() < nextOffset
                    || batch.nextOffset() > view.endOffsetOf(index)) {
                throw damaged();
            }
            batches.accept(batch);
            nextOffset = batch.nextOffset();
            position += batch.sizeInBytes();
        }
        if (nextOffset == view.endOffsetOf(index) && position < bytes) {
            throw damaged(); // a wrong offset would hide the rest of the segment
        }
    }

    /** Compaction keeps the last batch of a segment, so there is at least one until the offset of the next segment is reached. */
    private ByteBuffer wholeBatches(int bytes) throws IOException {
        BatchWalker walker = new BatchWalker(segment.channel(), position, bytes, BatchWalker.FAR_BYTES);
        if (!walker.advance()) {
            throw damaged();
        }
        int end = walker.nextPosition();
        if (end - position > READ_BYTES && !BatchScanner.isIntact(segment.channel(), walker)) {
            throw damaged(); // before memory is allocated for a wrong length
        }
        while (walker.advance() && walker.nextPosition() - position <= READ_BYTES) {
            end = walker.nextPosition();
        }
        ByteBuffer batches = ByteBuffer.allocate(end - position);
        FileSystem.readFully(segment.channel(), batches, position);
        return batches.flip();
    }

    private DamagedStateException damaged() {
        return new DamagedStateException(segment.path(), position, nextOffset);
    }
}

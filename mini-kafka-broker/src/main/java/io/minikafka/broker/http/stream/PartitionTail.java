package io.minikafka.broker.http.stream;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionTransactions;
import io.minikafka.broker.log.RegionTransactions.Outcome;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Reads the records of one partition in small steps. The stream can pause after each step. A step that may not take long throws a
 * {@link YieldException} if it would; then the same step may.
 *
 * <p>Threads: the one that reads the stream now. The threads that append call {@link #run}.
 */
final class PartitionTail implements Runnable {
    /** How much is read from the log at once. A larger batch is read as a whole. */
    private static final int READ_BYTES = 1 << 16;

    /** The result of a step. */
    enum Step {
        /** {@link #record} returns the next record. */
        RECORD,
        /** {@link #marker} returns the end of a transaction. */
        MARKER,
        /** No record yet. Call {@link #step} again. */
        GO_ON,
        /** No record yet, and no batch in memory: a good moment for another partition. */
        PAUSE,
        /** The next records were deleted. {@link #nextOffset} is after them. */
        GAP,
        /** The end of the partition is reached, or the next records are being loaded. The partition wakes the stream. */
        IDLE,
        /** The end of the range is reached. */
        DONE
    }

    private final Access access;
    private final TopicRegistry topics;
    private final StreamHeap heap;
    private final Partition partition;
    private final long untilOffset;
    private final IsolationLevel isolation;
    private final Consumer<PartitionTail> whenWoken;
    private final InflateBudget inflating = InflateBudget.ofEachBatch(RecordBatch.DEFAULT_MAX_INFLATED_BYTES);
    private final AtomicBoolean woken = new AtomicBoolean();
    private long nextOffset;

    private ByteBuffer batches; // null between reads
    private int heldBytes; // of the heap for streams
    private RegionTransactions transactions; // of batches
    private Outcome outcome = Outcome.READABLE; // of the batch of cursor
    private Marker marker; // null before the first one
    private int position;
    private RecordCursor cursor; // null between batches
    private boolean batchIsLong; // as a quick step has found
    private boolean recordIsRead; // by a step that found it too long
    private boolean batchCounted;
    private boolean waiting;
    private long checkedOffset;
    private int waitingChecks;

    /** @param whenWoken called by the threads that append */
    PartitionTail(
            Access access,
            TopicRegistry topics,
            StreamHeap heap,
            Range range,
            IsolationLevel isolation,
            Consumer<PartitionTail> whenWoken) {
        this.access = access;
        this.topics = topics;
        this.heap = heap;
        this.partition = range.partition();
        this.nextOffset = range.from();
        this.untilOffset = range.until();
        this.isolation = isolation;
        this.whenWoken = whenWoken;
    }

    /** The end of a producer's transaction. */
    record Marker(long producerId, boolean committed, long offset) {}

    /** What a stream sends of one partition: from the first offset, inclusive, to the second, exclusive. */
    record Range(Partition partition, long from, long until) {}

    TopicPartition id() {
        return partition.id();
    }

    int number() {
        return partition.id().partition();
    }

    long nextOffset() {
        return nextOffset;
    }

    /** The end of the range, or of what may be read if that is lower. */
    long endOffset() {
        return Math.min(untilOffset, partition.readableOffset(isolation));
    }

    /** Whether an open transaction holds back the next record. */
    private boolean waitsAtTransaction() {
        Fetch.Offsets ends = partition.offsets();
        return isolation == IsolationLevel.READ_COMMITTED
                && ends.lastStableOffset <= nextOffset
                && ends.lastStableOffset < ends.highWatermark;
    }

    /** Returns how many calls in a row have found it waiting for a transaction at the same offset. */
    int countWaitingChecks() {
        waitingChecks = nextOffset == checkedOffset && !isDone() && waitsAtTransaction() ? waitingChecks + 1 : 0;
        checkedOffset = nextOffset;
        return waitingChecks;
    }

    boolean isDone() {
        return nextOffset >= untilOffset;
    }

    /** The current record. Valid after {@link Step#RECORD}, until the next step. */
    RecordCursor record() {
        return cursor;
    }

    /** What became of the transaction of the current record. */
    Outcome outcome() {
        return outcome;
    }

    /** The producer of the current record. */
    long producerId() {
        return RecordBatch.at(batches, position).producerId();
    }

    /** Valid after {@link Step#MARKER}, until the next step. */
    Marker marker() {
        return marker;
    }

    /** The next step returns the current record again. */
    void unread() {
        nextOffset = cursor.offset();
        recordIsRead = true;
    }

    /** Counts the current record as sent. The first record of a batch counts the batch's stored size. */
    void sent() {
        partition
                .traffic()
                .out(1, batchCounted ? 0 : RecordBatch.at(batches, position).sizeInBytes());
        batchCounted = true;
    }

    /**
     * Reads from the log or moves to the next record, but not both.
     *
     * @param mayTakeLong whether it may be a long step
     * @throws YieldException if it may not, and would be
     * @throws BrokerException if the topic was deleted or the partition cannot be read
     */
    Step step(boolean mayTakeLong) {
        if (isDone()) {
            close();
            return Step.DONE;
        }
        if (batches == null) {
            return read(mayTakeLong);
        }
        if (cursor == null) {
            return openBatch();
        }
        if (batchIsLong && !mayTakeLong) { // a quick step would begin it anew at each long record
            throw YieldException.longWork();
        }
        if (!recordIsRead && !nextRecord(mayTakeLong)) {
            closeBatch();
            return Step.GO_ON;
        }
        recordIsRead = false;
        if (cursor.offset() < nextOffset) {
            cursor.release();
            return Step.GO_ON;
        }
        if (!mayTakeLong && cursor.sizeInBytes() > Cost.MAX_SHORT_RECORD_BYTES) {
            recordIsRead = true;
            throw YieldException.longWork();
        }
        if (cursor.offset() >= untilOffset) {
            nextOffset = untilOffset;
            return Step.GO_ON;
        }
        nextOffset = cursor.offset() + 1;
        return Step.RECORD;
    }

    private boolean nextRecord(boolean mayTakeLong) {
        inflating.renew(mayTakeLong ? Long.MAX_VALUE : Cost.MAX_SHORT_INFLATED_BYTES);
        try {
            return cursor.next();
        } catch (BrokerException e) {
            if (mayTakeLong || !inflating.isSpent()) {
                throw e;
            }
            cursor = RecordBatch.at(batches, position).records(inflating); // the long step begins the batch anew
            batchIsLong = true;
            throw YieldException.longWork();
        }
    }

    private Step read(boolean mayTakeLong) {
        // Throws if the topic was deleted, or if the client may not read it any more.
        Partition now = topics.partition(access, AclOperation.READ, partition.id(), Optional.of(partition.topicId()));
        long end = now.readableOffset(isolation);
        long start = now.logStartOffset();
        if (nextOffset < start) {
            nextOffset = start;
            return Step.GAP;
        }
        if (nextOffset >= end) {
            return Step.IDLE;
        }
        try (LogRegion region = now.readWithTransactions(
                nextOffset, now.records().cachedBytes(nextOffset, READ_BYTES, isolation), isolation)) {
            if (region.isEmpty()) { // compaction has removed all records up to there
                nextOffset = end;
                return Step.PAUSE;
            }
            if (!mayTakeLong && region.sizeInBytes() > Cost.MAX_SHORT_STORED_BYTES) {
                throw YieldException.longWork();
            }
            heap.take(region.sizeInBytes());
            heldBytes = region.sizeInBytes();
            batches = region.readFully();
            transactions = region.transactions();
            position = 0;
            return Step.GO_ON;
        } catch (NotLocalException e) {
            return Step.IDLE;
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.OFFSET_OUT_OF_RANGE && nextOffset < now.logStartOffset()) {
                return Step.PAUSE; // just deleted: the next step returns GAP
            }
            throw e;
        }
    }

    private Step openBatch() {
        if (position >= batches.limit()) {
            releaseBatches();
            return Step.PAUSE;
        }
        RecordBatch batch = RecordBatch.at(batches, position);
        if (!batch.isCrcValid()) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the batch at offset " + batch.baseOffset() + " of " + partition.id() + " is damaged on disk");
        }
        outcome = transactions.next(batch);
        if (batch.isControl()) {
            passBatch(batch);
            return batch.recordCount() == 0 || batch.baseOffset() >= untilOffset ? Step.GO_ON : ended(batch);
        }
        if (outcome == Outcome.ABORTED && isolation == IsolationLevel.READ_COMMITTED) {
            passBatch(batch);
            return Step.GO_ON;
        }
        cursor = batch.records(inflating);
        batchIsLong = false;
        batchCounted = false;
        return Step.GO_ON;
    }

    private void releaseBatches() {
        batches = null;
        heap.free(heldBytes);
        heldBytes = 0;
    }

    private Step ended(RecordBatch batch) {
        marker = new Marker(batch.producerId(), EndTransactionMarker.of(batch).committed, batch.baseOffset());
        return Step.MARKER;
    }

    private void closeBatch() {
        passBatch(RecordBatch.at(batches, position));
        cursor.close();
        cursor = null;
    }

    private void passBatch(RecordBatch batch) {
        nextOffset = Math.max(nextOffset, Math.min(batch.nextOffset(), untilOffset));
        position += batch.sizeInBytes();
    }

    /** Makes the next append wake the stream, once. Returns whether it was not waiting before. */
    boolean startWaiting() {
        if (waiting) {
            return false;
        }
        waiting = true;
        partition.addWaiter(this, isolation);
        return true;
    }

    /** Called after an append or when the topic is deleted. Wakes the stream once until {@link #wokenUp} is called. */
    @Override
    public void run() {
        if (woken.compareAndSet(false, true)) {
            whenWoken.accept(this);
        }
    }

    /** Called when the event loop handles the wake-up. */
    void wokenUp() {
        waiting = false;
        woken.set(false);
    }

    /** Releases the batch and the waiter. The object may be used again. */
    void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
        releaseBatches();
        partition.removeWaiter(this);
        waiting = false;
    }
}

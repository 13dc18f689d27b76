package io.minikafka.broker.log.producer;

import io.minikafka.common.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a log knows of one producer: its epoch, its last batches in that epoch, and its open transaction. After a marker with a
 * new epoch there are no batches. See {@link ProducerStates}.
 */
public final class ProducerState {
    /** The maximum number of batches that a producer may have in flight. */
    static final int REMEMBERED_BATCHES = 5;

    static final int NO_COORDINATOR_EPOCH = -1;
    public static final long NO_OFFSET = -1;

    private final long producerId;
    private final Deque<BatchMetadata> batches = new ArrayDeque<>(REMEMBERED_BATCHES);
    private short epoch = RecordBatch.NO_PRODUCER_EPOCH;
    private boolean isWhole; // the log has all sequences of the epoch, from 0 to the last one
    private long lastWriteMs;
    private long lastBatchTimestamp;
    private int coordinatorEpoch = NO_COORDINATOR_EPOCH;
    private long openFrom = NO_OFFSET;
    private long guard;

    /** @param guard see {@link ProducerStates#guardOf} */
    ProducerState(long producerId, long guard) {
        this.producerId = producerId;
        this.guard = guard;
    }

    public long producerId() {
        return producerId;
    }

    short epoch() {
        return epoch;
    }

    /** Of its last batch; {@link #NO_OFFSET} if there is none in its epoch. */
    long lastOffset() {
        return batches.isEmpty() ? NO_OFFSET : batches.getLast().lastOffset();
    }

    int lastSequence() {
        return batches.isEmpty() ? RecordBatch.NO_SEQUENCE : batches.getLast().lastSequence();
    }

    /** The next expected sequence of the epoch. */
    int nextSequence() {
        return sequenceAfter(lastSequence());
    }

    static int sequenceAfter(int sequence) {
        return sequence == Integer.MAX_VALUE ? 0 : sequence + 1;
    }

    long lastWriteMs() {
        return lastWriteMs;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    boolean isOpen() {
        return openFrom != NO_OFFSET;
    }

    /** The first offset of its open transaction; {@link #NO_OFFSET} if there is none. */
    long openFrom() {
        return openFrom;
    }

    long guard() {
        return guard;
    }

    /** Whether the producer's last write is so long ago, and it has no open transaction. */
    boolean isIdleFor(long durationMs, long nowMs) {
        return nowMs - lastWriteMs >= durationMs && !isOpen();
    }

    /** The remembered batch of which {@code batch} is a retry, if there is one. */
    Optional<BatchMetadata> earlier(RecordBatch batch) {
        int baseSequence = batch.baseSequence();
        for (BatchMetadata known : batches) { // no stream: this runs for each batch of an idempotent producer
            if (known.baseSequence() == baseSequence && known.isRepeatedBy(batch)) {
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }

    /** Whether all records of the batch are certainly in the log, although it is no longer remembered where. */
    boolean hasWritten(RecordBatch batch) {
        return isWhole
                && batch.lastSequence() < batches.getFirst().baseSequence()
                && batch.producerEpoch() == epoch
                && batch.baseSequence() <= batch.lastSequence();
    }

    /** Adds an appended batch. */
    void appended(BatchMetadata batch) {
        boolean begins = batch.epoch() != epoch || batches.isEmpty();
        boolean goesOn = begins ? batch.baseSequence() == 0 : isWhole && batch.baseSequence() == lastSequence() + 1;
        continueIn(batch.epoch(), batch.appendedMs());
        isWhole = goesOn;
        if (batches.size() == REMEMBERED_BATCHES) {
            batches.removeFirst();
        }
        batches.addLast(batch);
    }

    /** The producer has written, or a marker was written for it. */
    void continueIn(short newEpoch, long nowMs) {
        if (newEpoch != epoch) {
            batches.clear();
            isWhole = false;
        }
        epoch = newEpoch;
        lastWriteMs = nowMs;
        lastBatchTimestamp = nowMs;
    }

    /** The last write was a batch with this largest timestamp. Without this call, the time of the write takes its place. */
    void stamped(long maxTimestamp) {
        lastBatchTimestamp = maxTimestamp;
    }

    void began(long firstOffset) {
        openFrom = firstOffset;
    }

    /** Its transaction has ended, or did not begin in this log. */
    void ended(int newCoordinatorEpoch, long newGuard) {
        openFrom = NO_OFFSET;
        coordinatorEpoch = newCoordinatorEpoch;
        guard = newGuard;
    }

    void restoreCoordinatorEpoch(int restored) {
        coordinatorEpoch = restored;
    }

    public ActiveProducer describe() {
        return new ActiveProducer(
                producerId, epoch, lastSequence(), lastWriteMs, lastBatchTimestamp, coordinatorEpoch, openFrom);
    }

    int batchCount() {
        return batches.size();
    }

    /** Oldest first. */
    void forEach(Consumer<BatchMetadata> action) {
        batches.forEach(action);
    }
}

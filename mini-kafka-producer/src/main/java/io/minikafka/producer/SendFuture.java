package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The future of one record. The futures of a batch are a linked list in the order of its records, so that the producer
 * needs no further object for a record.
 */
final class SendFuture extends GuardedFuture<RecordMetadata> {
    private static final Logger LOG = LoggerFactory.getLogger(SendFuture.class);

    private final long timestamp;
    private final int keySize;
    private final int valueSize;
    private Callback callback; // null without a callback, and after the call
    private ProducerThread thread;
    /** The next record of the batch; null for the last one, and when this one is done. */
    SendFuture next;
    /** Null if the record is done, or did not enter its batch in {@code send}. A waiting thread may see an outdated value. */
    ProducerBatch batch;

    /** Whether the application learns of a failure from this future or one of its stages. Any thread may set it. */
    volatile boolean observed;
    /** Set before the stage becomes a dependent, which publishes it. */
    boolean hasStages;

    SendFuture(long timestamp, int keySize, int valueSize, Callback callback) {
        this.timestamp = timestamp;
        this.keySize = keySize;
        this.valueSize = valueSize;
        this.callback = callback;
    }

    /** Call it before the application gets the future. */
    void completesOn(ProducerThread producerThread) {
        thread = producerThread;
    }

    /** The calling thread is about to wait for the record. */
    void block() {
        ProducerBatch own = batch;
        if (own != null && own.block()) {
            thread.onBlocked.run();
        }
    }

    /** Null in a mock. */
    ProducerThread thread() {
        return thread;
    }

    @Override
    SendFuture origin() {
        return this;
    }

    /** Ends the list that begins here after {@code count} futures. Returns the rest, or null. */
    SendFuture cutAfter(int count) {
        SendFuture last = this;
        for (int i = 1; i < count; i++) {
            last = last.next;
        }
        SendFuture rest = last.next;
        last.next = null;
        return rest;
    }

    void succeed(TopicPartition partition, long offset, long logAppendTimeMs) {
        long time = logAppendTimeMs >= 0 ? logAppendTimeMs : timestamp;
        succeed(new RecordMetadata(partition, offset, time, keySize, valueSize));
    }

    void succeed(RecordMetadata metadata) {
        if (callback != null) {
            call(metadata, null);
        }
        complete(metadata);
    }

    void fail(TopicPartition partition, Exception cause) {
        Callback called = callback;
        if (called != null) {
            call(new RecordMetadata(partition, RecordMetadata.UNKNOWN_OFFSET, timestamp, keySize, valueSize), cause);
        }
        if (getNumberOfDependents() > 0 && !hasStages) {
            observed = true; // by a future of another kind, such as that of allOf
        }
        completeExceptionally(cause);
        if (!observed && called instanceof UnobservedFailures.Watch) {
            ((UnobservedFailures.Watch) called).failed(this, cause);
        }
    }

    private void call(RecordMetadata metadata, Exception cause) {
        Callback called = callback;
        callback = null;
        try {
            called.onCompletion(metadata, cause);
        } catch (Throwable t) { // thrown by the application: the other records must still complete
            LOG.error("the callback of a record for {} failed", metadata, t);
        }
    }
}

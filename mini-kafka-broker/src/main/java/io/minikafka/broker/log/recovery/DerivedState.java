package io.minikafka.broker.log.recovery;

import io.minikafka.common.record.RecordBatch;

/**
 * The leader epochs and the producers of a log that is being opened. Both follow from its batches, so recovery reports those that it reads.
 *
 * <p>Threads: the one that opens the log.
 */
public interface DerivedState {
    /** The leader epoch of the last batch, -1 if there is none. */
    int latestEpoch();

    /** The leader epoch of the record at {@code offset}, -1 if it is not known. */
    int epochAt(long offset);

    /** Forgets the leader epochs that begin at {@code endOffset} or later. */
    void truncateEpochs(long endOffset);

    /** Recovery reads the log from {@code offset}. Only the first call counts. */
    void readFrom(long offset);

    /** Recovery has read and kept the batch with this header. */
    void recovered(RecordBatch header, long nowMs);
}

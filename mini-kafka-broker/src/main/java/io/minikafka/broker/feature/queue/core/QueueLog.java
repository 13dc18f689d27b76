package io.minikafka.broker.feature.queue.core;

/** What the rules ask the log of their partition. No call reads a file. */
public interface QueueLog {
    long startOffset();

    /** The end of the log, also beyond the high watermark. */
    long endOffset();

    /** The leader epoch of the record at {@code offset}; -1 if it is not known. */
    int epochAt(long offset);

    /** Where the first leader epoch above {@code epoch} begins, or else the end of the log. */
    long endOfEpoch(int epoch);
}

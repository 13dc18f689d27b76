package io.minikafka.broker.tool.training;

import java.util.List;

/** What a producer and a consumer do at one time: mostly a single record, and now and then full batches. */
record Round(int number) {
    static final List<Integer> PARTITIONS = List.of(0, 1);

    private static final int FULL_BATCH_RECORDS = 140; // 16 KiB, the default of producers

    /** Those that get a batch. */
    List<Integer> partitions() {
        return isFull() ? PARTITIONS : List.of(number % PARTITIONS.size());
    }

    /** In each batch. */
    int records() {
        return isFull() ? FULL_BATCH_RECORDS : 1;
    }

    /** Whether the fetch is sent before the records, and waits for them. */
    boolean consumerWaits() {
        return !isFull() && number % 3 != 0;
    }

    private boolean isFull() {
        return number % 15 == 1;
    }
}

package io.minikafka.broker.connection;

import java.util.concurrent.TimeUnit;

/**
 * Offload: the estimated processor time of a client's next offloaded task, as a decaying peak of its earlier ones. {@link OffloadQueue}
 * serves cheap tasks first.
 *
 * <p>Threads: any; the value is an estimate, so threads may overwrite each other's.
 */
public final class CostEstimate {
    /** Clients whose tasks take longer have a thread of their own, so that nobody else waits for the end of one. */
    private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Of a client that has had no task yet. */
    private static final long UNKNOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long MIN_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** How much the estimate may grow with a short task. A single one says little: Java may have loaded classes for it. */
    private static final int MAX_GROWTH = 4;

    /** Before Java has compiled what reads it. */
    private static final long NANOS_PER_JSON_BYTE = 25;

    /** If the records are compressed well. */
    private static final long NANOS_PER_STORED_BYTE = 100;

    /** What it takes to read records until a response is full, or that proves to be long work. */
    private static final long MAX_RECORDS_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private volatile long nanos = UNKNOWN_NANOS;
    private volatile boolean isLong;

    long nanos() {
        return nanos;
    }

    /** Decides on which thread the next task runs. */
    void begin() {
        isLong = nanos > LONG_NANOS;
    }

    /** Whether the latest task is on the thread for those that take very long. */
    public boolean isLong() {
        return isLong;
    }

    /** The first task will take about so long. */
    public void expect(long expectedNanos) {
        if (nanos == UNKNOWN_NANOS) {
            nanos = Math.max(MIN_NANOS, expectedNanos);
        }
    }

    /** The first task will read records from batches of so many bytes. */
    public void expectRecords(long bytes) {
        expect(Math.min(bytes * NANOS_PER_STORED_BYTE, MAX_RECORDS_NANOS));
    }

    /** The first task will read so much JSON. */
    public void expectJson(long bytes) {
        expect(bytes * NANOS_PER_JSON_BYTE);
    }

    /** A task took so long. */
    void took(long taskNanos) {
        long before = nanos;
        long counted = taskNanos > LONG_NANOS ? taskNanos : Math.min(taskNanos, before * MAX_GROWTH);
        nanos = Math.max(MIN_NANOS, Math.max(counted, before / 4 * 3)); // short tasks may come between long ones
    }

    /** The task that ends now has proved long, so the next one is. */
    public void becameLong() {
        nanos = Math.max(nanos, 2 * (LONG_NANOS + 1));
    }
}

package io.minikafka.cli.records;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the unacknowledged bytes to 256 KiB plus what the broker takes in about half a second. Time in the producer's buffer counts
 * toward the timeout, so a full buffer would expire under a quota or on a slow network.
 *
 * <p>Threads: one sends, and any acknowledges.
 */
final class SendWindow {
    private static final int MIN_BYTES = 256 << 10;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLong acknowledged = new AtomicLong();
    private long sent;
    private long periodStartNanos = System.nanoTime();
    private long beforeThisPeriod;
    private long beforeLastPeriod;

    void acknowledge(long bytes) {
        acknowledged.addAndGet(bytes);
    }

    /** Counts a record, and returns whether the sender has to wait for all acknowledgements. */
    boolean isFullWith(long bytes, long nowNanos) {
        long total = acknowledged.get();
        if (nowNanos - periodStartNanos >= PERIOD_NANOS) {
            periodStartNanos = nowNanos;
            beforeLastPeriod = beforeThisPeriod;
            beforeThisPeriod = total;
        }
        sent += bytes;
        return sent - total > MIN_BYTES + (total - beforeLastPeriod) / 4;
    }
}

package io.minikafka.broker.overload;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What one quota allows. It is kept as the time up to which the quota is used up, so that a request costs one compare-and-set.
 *
 * <p>Threads: any.
 */
public final class Allowance {
    /** Who was quiet may use as much as the quota allows in this time, at once. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final double nanosPerUnit;
    private final AtomicLong usedUpToNanos;

    public Allowance(double unitsPerSecond, long nowNanos) {
        this.nanosPerUnit = TimeUnit.SECONDS.toNanos(1) / unitsPerSecond;
        this.usedUpToNanos = new AtomicLong(nowNanos - BURST_NANOS);
    }

    /** Uses a part of the quota. Returns how long the client has to wait until it has some again; 0 if it has some now. */
    public long use(long units, long nowNanos) {
        long cost = (long) ((double) units * nanosPerUnit);
        long before;
        long after;
        do {
            before = usedUpToNanos.get();
            after = Math.max(before - nowNanos, -BURST_NANOS) + cost + nowNanos;
        } while (!usedUpToNanos.compareAndSet(before, after));
        return Math.max(0, after - nowNanos);
    }

    /** Whether a new one would allow the same. */
    public boolean isUnused(long nowNanos) {
        return usedUpToNanos.get() - nowNanos <= -BURST_NANOS;
    }
}

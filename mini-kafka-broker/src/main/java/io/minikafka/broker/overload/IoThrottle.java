package io.minikafka.broker.overload;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Limits reading and writing to a number of bytes per second: it says how long to pause after each piece of work.
 * Unused capacity is saved for up to one second.
 *
 * <p>Threads: any. {@code lock} guards the state.
 */
public final class IoThrottle {
    private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

    private final double bytesPerSecond;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private double available;
    private long lastNanos;

    /** @param bytesPerSecond {@link Long#MAX_VALUE} for no limit */
    public IoThrottle(long bytesPerSecond, LongSupplier nanoTime) {
        this.bytesPerSecond = bytesPerSecond;
        this.nanoTime = nanoTime;
        this.available = bytesPerSecond;
        this.lastNanos = nanoTime.getAsLong();
    }

    /** Counts {@code bytes} that were read or written, and returns how many nanoseconds to pause. */
    public long moved(long bytes) {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            double earned = bytesPerSecond * (now - lastNanos) / NANOS_PER_SECOND;
            lastNanos = now;
            available = Math.min(bytesPerSecond, available + earned) - bytes;
            return available >= 0 ? 0 : (long) Math.ceil(-available / bytesPerSecond * NANOS_PER_SECOND);
        } finally {
            lock.unlock();
        }
    }
}

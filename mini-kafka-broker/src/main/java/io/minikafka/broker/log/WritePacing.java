package io.minikafka.broker.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Backpressure: holds a flood of writes to the speed of a slow disk while other logs have light traffic. Otherwise the flood would later
 * fill the queue of the disk for seconds. Each append to any file updates its inode, and so would wait for the file system's journal, which
 * waits in that queue. One for each broker.
 *
 * <p>Threads: any. A race costs one sync more or less.
 */
public final class WritePacing {
    /** A flooded log is synced after so many bytes. A cloud volume takes 16 ms for them. */
    static final int STEP_BYTES = 2 << 20;

    /** Syncs of at least so many bytes show the throughput of the disk. A single step may find its bytes written by another sync. */
    private static final int TELLING_BYTES = 16 << 20;

    /** A larger step has piled up while nothing was paced, so the operating system may have written most of it long ago. */
    private static final int MAX_MEASURED_BYTES = 64 << 20;

    /** A disk that takes less for a byte writes over 333 MB/s, and its queue empties quickly. */
    private static final long SLOW_NANOS_PER_BYTE = 3;

    private static final long FAST_FOR_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long LIGHT_FOR_NANOS = TimeUnit.SECONDS.toNanos(5);

    private volatile long lightUntilNanos = System.nanoTime();
    private volatile long fastUntilNanos = lightUntilNanos;
    private final AtomicReference<CompletableFuture<Void>> lastStep =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private final Object measuring = new Object(); // guards the next two
    private long measuredBytes;
    private long measuredNanos;

    /** A log with little traffic has had an append. */
    void lightAppend(long nowNanos) {
        if (lightUntilNanos - nowNanos < LIGHT_FOR_NANOS / 2) { // all event loops read the field
            lightUntilNanos = nowNanos + LIGHT_FOR_NANOS;
        }
    }

    /** Whether a background task that has written so many bytes to a file since its last sync should sync them now. */
    public boolean isSyncDue(long unsyncedBytes) {
        return unsyncedBytes >= STEP_BYTES && applies(System.nanoTime());
    }

    /** Whether flooded logs have to be synced in steps now. */
    boolean applies(long nowNanos) {
        return nowNanos - lightUntilNanos < 0 && isSlow(nowNanos);
    }

    /** Whether the disk has not proved fast. */
    boolean isSlow(long nowNanos) {
        return nowNanos - fastUntilNanos >= 0;
    }

    /**
     * Syncs a log after the steps of all others, so that the queue of the disk has only one. The future never fails.
     *
     * @param measures whether the duration of the step shows the speed of the disk
     */
    CompletableFuture<Void> step(
            LongSupplier takeBytes, Supplier<CompletableFuture<Void>> sync, LongSupplier nanoTime, boolean measures) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        lastStep.getAndSet(done)
                .thenCompose(before -> {
                    long startNanos = nanoTime.getAsLong();
                    long bytes = takeBytes.getAsLong();
                    return measures
                            ? sync.get().thenRun(() -> synced(bytes, startNanos, nanoTime.getAsLong()))
                            : sync.get();
                })
                .whenComplete((synced, failure) -> done.complete(null));
        return done;
    }

    private void synced(long bytes, long startNanos, long endNanos) {
        if (bytes > MAX_MEASURED_BYTES) {
            return;
        }
        synchronized (measuring) {
            measuredBytes += bytes;
            measuredNanos += endNanos - startNanos;
            if (measuredBytes >= TELLING_BYTES) {
                if (measuredNanos < measuredBytes * SLOW_NANOS_PER_BYTE) {
                    fastUntilNanos = endNanos + FAST_FOR_NANOS;
                }
                measuredBytes = 0;
                measuredNanos = 0;
            }
        }
    }
}

package io.minikafka.broker.topic;

import io.minikafka.broker.storage.HeadroomException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Remembers whether the disk refuses appends to one partition, for example because it is full.
 *
 * <p>Threads: any. Two appends at once may both count as the first refusal, which costs a second log line.
 */
final class AppendRefusals {
    /** How long a refusal counts. After that the disk may have room again, even if nobody has appended since. */
    static final Duration RECENT = Duration.ofSeconds(60);

    /** The pause between two hand-overs doubles up to about 17 hours. */
    private static final int MAX_DOUBLINGS = 10;

    private final LongSupplier nanoTime;
    private volatile boolean refusing;
    private volatile boolean isForHeadroom;
    private volatile int doublings = -1; // of the pause; -1 if there was no hand-over since the last successful append
    private volatile long latestNanos;
    private volatile long handedOverNanos;

    AppendRefusals(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.handedOverNanos = nanoTime.getAsLong() - RECENT.toNanos();
    }

    /** Records a refused append. Returns whether it is the first after a successful one. */
    boolean refused(Throwable cause) {
        isForHeadroom = cause instanceof HeadroomException;
        latestNanos = nanoTime.getAsLong();
        boolean first = !refusing;
        refusing = true;
        return first;
    }

    /** Records a successful append. Returns whether it is the first after a refused one. */
    boolean taken() {
        boolean over = refusing;
        if (over) { // a write on each append would slow down the threads that read the field
            refusing = false;
            doublings = -1;
        }
        return over;
    }

    /** Whether the last append was refused less than {@link #RECENT} ago. */
    boolean isRecent() {
        return refusing && nanoTime.getAsLong() - latestNanos < RECENT.toNanos();
    }

    /** Whether the last refusal only kept the free space for more important writes. */
    boolean isForHeadroom() {
        return isForHeadroom;
    }

    /**
     * Whether another broker should lead. The pause after a hand-over doubles each time, because the disks of all may be full, and
     * each new leader takes the locks from the workers that are to free them.
     */
    boolean shouldHandOver() {
        return isRecent() && nanoTime.getAsLong() - handedOverNanos >= (RECENT.toNanos() << Math.max(0, doublings));
    }

    /** Another broker leads now. */
    void handedOver() {
        if (refusing) {
            int before = doublings;
            doublings = Math.min(before + 1, MAX_DOUBLINGS);
            handedOverNanos = nanoTime.getAsLong();
        }
    }
}

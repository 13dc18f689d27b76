package io.minikafka.broker.health;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps the log short when a client makes the same mistake again and again.
 *
 * <p>Threads: any.
 */
public final class OncePerMinute {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanoTime;
    private final AtomicLong quietUntilNanos;
    private final AtomicInteger unsaid = new AtomicInteger();

    public OncePerMinute() {
        this(System::nanoTime);
    }

    public OncePerMinute(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.quietUntilNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** What a line says at its end of others that were left out; nothing if there were none. */
    public static String more(int unsaid, String what) {
        return unsaid == 0 ? "" : " (and " + unsaid + " " + what + " since this was last said)";
    }

    /** Returns whether the line was written. {@code line} is told how often it was left out since the last one. */
    public boolean say(IntConsumer line) {
        long now = nanoTime.getAsLong();
        long quietUntil = quietUntilNanos.get();
        if (now - quietUntil < 0 || !quietUntilNanos.compareAndSet(quietUntil, now + QUIET_NANOS)) {
            unsaid.incrementAndGet();
            return false;
        }
        line.accept(unsaid.getAndSet(0));
        return true;
    }
}

package io.minikafka.broker.overload;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Budget: a counter of what is in use, with its limit. It refuses nothing itself. Each owner has its own rule for what may exceed the
 * limit, such as small requests, or a large one that is alone.
 *
 * <p>Threads: any.
 */
public final class Budget {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public Budget(long limit) {
        this.limit = limit;
    }

    public long limit() {
        return limit;
    }

    /** Counts an amount, or gives it back if it is negative. Returns what is in use with this change. */
    public long add(long amount) {
        return used.addAndGet(amount);
    }

    public long used() {
        return used.get();
    }

    public boolean isFull() {
        return used.get() >= limit;
    }
}

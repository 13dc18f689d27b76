package io.minikafka.broker.overload;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Budget: a token bucket that limits a rate. It starts full, and holds the tokens of one second. A caller may take more than there are,
 * and then has to pause until the debt is paid. The only state is the time at which the bucket has no tokens and no debt (the generic
 * cell rate algorithm), so a call costs one compare-and-set.
 *
 * <p>Threads: any.
 */
public final class TokenBucket {
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Decades. With a rate of 0 or near it, more would overflow. */
    private static final long MAX_DEBT_NANOS = Long.MAX_VALUE / 4;

    private final double nanosPerToken;
    private final long maxDebtNanos;
    private final AtomicLong emptyAtNanos;

    /** @param tokensPerSecond {@link Long#MAX_VALUE} for no limit; with 0, a debt is never paid */
    public TokenBucket(double tokensPerSecond, long nowNanos) {
        this(tokensPerSecond, MAX_DEBT_NANOS, nowNanos);
    }

    /** For callers that may go on before they have paid. A debt beyond {@code maxDebtNanos} is forgiven. */
    public TokenBucket(double tokensPerSecond, long maxDebtNanos, long nowNanos) {
        this.maxDebtNanos = Math.min(maxDebtNanos, MAX_DEBT_NANOS);
        this.nanosPerToken = TimeUnit.SECONDS.toNanos(1) / tokensPerSecond;
        this.emptyAtNanos = new AtomicLong(nowNanos - BURST_NANOS);
    }

    /** Takes tokens, and returns how many nanoseconds the caller has to pause; 0 if there were enough. */
    public long take(long tokens, long nowNanos) {
        long costNanos = Math.min((long) ((double) tokens * nanosPerToken), MAX_DEBT_NANOS);
        long before;
        long debtNanos;
        do {
            before = emptyAtNanos.get();
            debtNanos = Math.min(Math.max(before - nowNanos, -BURST_NANOS) + costNanos, maxDebtNanos);
        } while (!emptyAtNanos.compareAndSet(before, nowNanos + debtNanos));
        return Math.max(0, debtNanos);
    }

    public long tokensPerSecond() {
        return Math.round(TimeUnit.SECONDS.toNanos(1) / nanosPerToken);
    }

    /** Whether a new bucket would allow the same. */
    public boolean isFull(long nowNanos) {
        return emptyAtNanos.get() - nowNanos <= -BURST_NANOS;
    }
}

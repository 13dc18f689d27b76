package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock that decides what is old enough to be deleted. It shows the wall clock's time, with one exception: when the wall
 * clock jumps ahead of the monotonic clock, this clock goes on as before for {@link #WAIT}. Whoever set the wall clock
 * wrong has that long to set it right, before records and commits are deleted for their age.
 *
 * <p>A machine that was suspended looks the same, since its monotonic clock stood still.
 *
 * <p>Threads: any.
 */
public final class SteadyClock implements InstantSource {
    /** How long a new time has to last before it counts. */
    static final Duration WAIT = Duration.ofHours(1);

    /** A smaller jump deletes nothing that matters, and counts at once. */
    static final Duration HARMLESS = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(SteadyClock.class);
    private static final long EXACT_MS = 1000;

    /** A moment on both clocks at which the wall clock was trusted. */
    private record Reference(long wallMs, long nanos) {
        long millisAt(long nowNanos) {
            return wallMs + TimeUnit.NANOSECONDS.toMillis(nowNanos - nanos);
        }
    }

    private final BrokerClock clock;
    private final ReentrantLock lock = new ReentrantLock(); // guards the writing of reference, and the next two
    private volatile Reference reference;
    private boolean waiting;
    private long waitingSinceNanos;

    public SteadyClock(BrokerClock clock) {
        this.clock = clock;
        this.reference = new Reference(clock.millis(), clock.nanos());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long millis() {
        long wallMs = clock.millis();
        long aheadMs = wallMs - reference.millisAt(clock.nanos());
        return Math.abs(aheadMs) <= EXACT_MS ? wallMs : millisAfterJump();
    }

    /** Lets the present time count at once, because other machines have confirmed it. */
    public void acceptJump() {
        lock.lock();
        try {
            reference = new Reference(clock.millis(), clock.nanos());
            waiting = false;
        } finally {
            lock.unlock();
        }
    }

    private long millisAfterJump() {
        lock.lock();
        try {
            long wallMs = clock.millis();
            long nanos = clock.nanos();
            long steadyMs = reference.millisAt(nanos);
            long aheadMs = wallMs - steadyMs;
            if (aheadMs > HARMLESS.toMillis() && !hasLasted(aheadMs, nanos)) {
                return steadyMs;
            }
            reference = new Reference(wallMs, nanos);
            waiting = false;
            return wallMs;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasLasted(long aheadMs, long nanos) {
        if (!waiting) {
            waiting = true;
            waitingSinceNanos = nanos;
            LOG.warn(
                    "The system clock has jumped {} ahead. If it is wrong, set it right within {}: from then on records and"
                            + " commits are deleted by the new time. (A machine that was suspended looks the same.)",
                    Duration.ofMillis(aheadMs),
                    WAIT);
        }
        return nanos - waitingSinceNanos >= WAIT.toNanos();
    }
}

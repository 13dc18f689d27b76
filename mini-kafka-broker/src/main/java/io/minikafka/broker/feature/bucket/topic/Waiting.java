package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.Patience;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The waits of one task, and their reason for the user. A wait ends with an error when the broker stops, or after
 * {@link Patience#DEFAULT_LIMIT} without progress.
 *
 * <p>Threads: that of the task, and those of its downloads. Any thread may read {@link #reason}.
 */
final class Waiting {
    private static final long FIRST_PAUSE_MS = 2;
    private static final long MAX_PAUSE_MS = 250;

    private final BooleanSupplier isStopped;
    private volatile String reason = "";
    private long sinceNanos;

    Waiting(BooleanSupplier isStopped) {
        this.isStopped = isStopped;
    }

    /** Empty if nothing holds the task up. */
    String reason() {
        return reason;
    }

    void because(String why) {
        reason = why;
    }

    void progressed() {
        reason = "";
        sinceNanos = System.nanoTime();
    }

    /** Returns a bucket whose requests wait out errors of the store. */
    Bucket patient(Bucket bucket) {
        Patience patience = Patience.upTo(Patience.DEFAULT_LIMIT, this::because);
        return bucket.with(() -> {
            Patience.Attempts attempts = patience.begin();
            return (failure, attempt) -> !isStopped.getAsBoolean() && attempts.awaitNext(failure, attempt);
        });
    }

    void until(String why, BooleanSupplier isDone) {
        progressed();
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
            if (isStopped.getAsBoolean()) {
                throw Failures.repeat("the broker stops");
            }
            if (isDone.getAsBoolean()) {
                progressed();
                return;
            }
            if (pauseMs == MAX_PAUSE_MS && !why.isEmpty()) {
                reason = why;
            }
            if (System.nanoTime() - sinceNanos > Patience.DEFAULT_LIMIT.toNanos()) {
                throw Failures.lasting("the restore has made no progress for " + Patience.DEFAULT_LIMIT.toMinutes()
                        + " minutes" + (reason.isEmpty() ? "" : ": " + reason));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
    }

    /** Repeats an attempt until it has a result, also if it fails because a leader or a coordinator changes. */
    <T> T insist(Supplier<Optional<T>> attempt) {
        AtomicReference<T> result = new AtomicReference<>();
        until("", () -> {
            try {
                attempt.get().ifPresent(result::set);
            } catch (BrokerException e) {
                if (!mayPass(e)) {
                    throw e;
                }
                reason = e.getMessage();
            }
            return result.get() != null;
        });
        return result.get();
    }

    private static boolean mayPass(BrokerException e) {
        return e.code().retriable() && !Failures.isDamage(e) && e.code() != ErrorCode.KAFKA_STORAGE_ERROR;
    }
}

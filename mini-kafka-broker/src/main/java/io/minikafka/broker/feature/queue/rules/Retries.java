package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats requests while leaders and coordinators move. */
final class Retries {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private Retries() {}

    static <T> T patiently(Supplier<T> attempt) {
        return patiently(Settlement::isPassing, attempt);
    }

    static <T> T patiently(Predicate<ErrorCode> isPassing, Supplier<T> attempt) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (BrokerException e) {
                if (!isPassing.test(e.code()) || System.nanoTime() - deadlineNanos > 0) {
                    throw e;
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}

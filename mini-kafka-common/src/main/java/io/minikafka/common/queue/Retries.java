package io.minikafka.common.queue;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats requests while leaders and coordinators move. */
public final class Retries {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** Producers and consumers wait for these to pass, but they need a decision of whoever manages a queue. */
    private static final Set<ErrorCode> LASTING = Set.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.CORRUPT_MESSAGE,
            ErrorCode.KAFKA_STORAGE_ERROR);

    private Retries() {}

    /** Whether a request about a queue that has failed with this code may succeed soon. */
    public static boolean isPassing(ErrorCode code) {
        return code.retriable() && !LASTING.contains(code);
    }

    static <T> T patiently(Supplier<T> attempt) {
        return patiently(Retries::isPassing, attempt);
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

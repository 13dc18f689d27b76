package io.minikafka.test;

import io.minikafka.common.config.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for what a test expects. In real time, since clients do the same, whatever the broker's clock says. The system property
 * {@code minikafka.test.timeout} says how long at most.
 */
final class Await {
    private static final String LIMIT = "minikafka.test.timeout";
    private static final int INTERVAL_MS = 2;

    private Await() {}

    /**
     * Tries until there is a result.
     *
     * @param explanation what is there instead
     * @throws AssertionError with the explanation, after the limit
     */
    static <T> T until(Supplier<Optional<T>> attempt, Supplier<String> explanation) {
        return until(limit(), attempt, explanation);
    }

    static void until(BooleanSupplier condition, Supplier<String> explanation) {
        until(() -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty(), explanation);
    }

    private static <T> T until(Duration limit, Supplier<Optional<T>> attempt, Supplier<String> explanation) {
        long deadline = System.nanoTime() + limit.toNanos();
        Optional<T> result = attempt.get();
        while (result.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(explanation.get());
            }
            pause();
            result = attempt.get();
        }
        return result.get();
    }

    /** For the kit's own work, which a slow machine must not make fail: waits for a minute, or longer if the property says so. */
    static void patiently(BooleanSupplier condition, Supplier<String> explanation) {
        Duration limit = Collections.max(List.of(limit(), Duration.ofMinutes(1)));
        until(limit, () -> Optional.of(condition.getAsBoolean()).filter(met -> met), explanation);
    }

    /** As the property has it. */
    static String limitText() {
        return System.getProperty(LIMIT, "10s");
    }

    private static Duration limit() {
        return DurationText.parse(limitText())
                .orElseThrow(() -> new IllegalArgumentException("system property " + LIMIT + "=" + limitText()
                        + "; allowed: a duration such as " + DurationText.EXAMPLES));
    }

    static void pause() {
        try {
            Thread.sleep(INTERVAL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting", e);
        }
    }
}

package io.minikafka.broker.feature.bucket;

import java.time.Duration;
import java.util.OptionalLong;

/** Exponential backoff for a fault that needs an operator: the pause is a tenth of its age, and at most a minute. Threads: one. */
final class FaultBackoff {
    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private OptionalLong sinceNanos = OptionalLong.empty();

    Duration pauseAt(long nowNanos) {
        sinceNanos = OptionalLong.of(sinceNanos.orElse(nowNanos));
        return Duration.ofNanos(Math.min(MAX_PAUSE_NANOS, (nowNanos - sinceNanos.getAsLong()) / 10));
    }

    void reset() {
        sinceNanos = OptionalLong.empty();
    }
}

package io.minikafka.broker.config;

import java.time.Duration;

/** The intervals of timers. Kafka's settings for them take any long, and our timers count nanoseconds in one. */
final class Intervals {
    private static final long NEVER_MS = Duration.ofDays(50 * 365).toMillis();
    private static final long SHORTEST_PAUSE_MS = 10;

    private Intervals() {}

    static Duration of(long ms) {
        return Duration.ofMillis(Math.max(1, Math.min(ms, NEVER_MS)));
    }

    /** For a task that would take a whole thread if it ran without a pause. */
    static Duration ofBusyTask(long ms) {
        return of(Math.max(ms, SHORTEST_PAUSE_MS));
    }
}

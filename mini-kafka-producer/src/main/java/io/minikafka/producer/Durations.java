package io.minikafka.producer;

import java.time.Duration;

/** Converts durations to nanoseconds that can be added to a clock's time without overflow. */
final class Durations {
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE / 4);

    private Durations() {}

    /** At most about 73 years, which stand for all longer durations. */
    static long nanos(Duration duration) {
        return duration.compareTo(LONGEST) < 0 ? duration.toNanos() : LONGEST.toNanos();
    }
}

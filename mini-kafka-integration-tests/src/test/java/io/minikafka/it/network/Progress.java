package io.minikafka.it.network;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How far each activity of the clients is behind: the time since its newest successful operation began. For a read, that is when the
 * record was sent.
 *
 * <p>Threads: any.
 */
final class Progress {
    private final Map<String, Long> begunNanos = new ConcurrentHashMap<>();

    /** The activity is behind from now on, until it succeeds. */
    void expect(String activity) {
        succeeded(activity, System.nanoTime());
    }

    void succeeded(String activity, long operationBegunNanos) {
        begunNanos.merge(activity, operationBegunNanos, Math::max);
    }

    /** The activities that are more than {@code limit} behind, with their delays. */
    Map<String, Duration> behind(Duration limit) {
        Map<String, Duration> delays = new TreeMap<>();
        long nowNanos = System.nanoTime();
        begunNanos.forEach(
                (activity, nanos) -> delays.put(activity, Duration.ofMillis((nowNanos - nanos) / 1_000_000)));
        delays.values().removeIf(delay -> delay.compareTo(limit) <= 0);
        return delays;
    }
}

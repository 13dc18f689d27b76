package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Sends records steadily, and measures the longest time in which the brokers acknowledge none. */
final class PauseTask {
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private PauseTask() {}

    static Map<String, Double> run(Clients clients, Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        AtomicLong latestNanos = new AtomicLong(); // 0 before the first acknowledgement
        AtomicLong longestNanos = new AtomicLong();
        Clients.Done done = exception -> {
            long now = System.nanoTime();
            long latest = latestNanos.getAndSet(now);
            if (latest != 0) {
                longestNanos.accumulateAndGet(now - latest, Math::max);
            }
            acknowledged.done(exception);
        };
        Stopwatch time = parameters.seconds();
        try (Clients.Sending producer = clients.producer(parameters.address(), Map.of("linger.ms", "0"), done)) {
            while (!time.isOver()) {
                producer.send(parameters.topic(), new byte[100]);
                LockSupport.parkNanos(GAP_NANOS);
            }
            producer.flush();
        }
        acknowledged.count();
        return Map.of("seconds", longestNanos.get() / 1e9);
    }
}

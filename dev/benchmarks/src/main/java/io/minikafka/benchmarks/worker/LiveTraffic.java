package io.minikafka.benchmarks.worker;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Pairs of a producer and a consumer, each with a topic of its own, that run from {@link #start} until the worker ends. A delay counts from
 * the time at which the record was due until the consumer has it.
 *
 * <p>Threads: the worker's calls the methods; each client has one of its own.
 */
final class LiveTraffic {
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(1) / 250;
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final int VALUE_BYTES = 100;

    private final List<AtomicLong> lastReceived = new ArrayList<>(); // when that record was due, for each pair
    private final Acknowledged acknowledged = new Acknowledged();
    private final Queue<Delay> delays = new ConcurrentLinkedQueue<>();
    private long beginNanos;

    private record Delay(long dueNanos, long nanos) {}

    /** Starts one more pair. */
    Map<String, Double> start(Clients clients, Parameters parameters) {
        Clients.Receiving consumer = clients.consumer(parameters.address(), Map.of());
        consumer.assign(parameters.topic(), 1);
        consumer.seekToEnd();
        Clients.Sending producer = clients.producer(parameters.address(), Map.of("linger.ms", "0"), acknowledged);
        AtomicLong last = new AtomicLong(System.nanoTime());
        lastReceived.add(last);
        new Thread(() -> produce(producer, parameters.topic())).start();
        new Thread(() -> consume(consumer, last)).start();
        return Map.of();
    }

    /** Begins a measurement. */
    Map<String, Double> begin() {
        delays.clear();
        beginNanos = System.nanoTime();
        return Map.of();
    }

    /** Waits for the records that have been due since {@link #begin}, and returns the percentiles of their delays in microseconds. */
    Map<String, Double> end() {
        long endNanos = System.nanoTime();
        while (lastReceived.stream().anyMatch(last -> last.get() - endNanos < 0)) {
            acknowledged.count();
            if (System.nanoTime() - endNanos > LONGEST_NANOS) {
                throw new IllegalStateException("a live record has not arrived after two minutes");
            }
            LockSupport.parkNanos(GAP_NANOS);
        }
        Micros micros = new Micros();
        delays.stream()
                .filter(delay -> delay.dueNanos - beginNanos >= 0 && delay.dueNanos - endNanos < 0)
                .forEach(delay -> micros.addNanos(delay.nanos));
        return micros.percentiles();
    }

    private static void produce(Clients.Sending producer, String topic) {
        for (long dueNanos = System.nanoTime(); ; dueNanos += GAP_NANOS) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
            producer.send(
                    topic, ByteBuffer.allocate(VALUE_BYTES).putLong(dueNanos).array());
        }
    }

    private void consume(Clients.Receiving consumer, AtomicLong last) {
        while (true) {
            consumer.poll(1000, (partition, value) -> {
                long dueNanos = ByteBuffer.wrap(value).getLong();
                delays.add(new Delay(dueNanos, System.nanoTime() - dueNanos));
                last.set(dueNanos);
            });
        }
    }
}

package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The delay of records for which a consumer has been waiting. Each round pauses, and then sends a record that gives the fetch enough.
 * With {@code smallSize}, a record that is not enough comes in the middle of the pause.
 */
final class WakeUpTask {
    private final Clients.Sending producer;
    private final Clients.Receiving consumer;
    private final Parameters parameters;

    private WakeUpTask(Clients.Sending producer, Clients.Receiving consumer, Parameters parameters) {
        this.producer = producer;
        this.consumer = consumer;
        this.parameters = parameters;
    }

    static Map<String, Double> run(Clients clients, Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        Micros delays = new Micros();
        try (Clients.Receiving consumer = clients.consumer(parameters.address(), parameters.map("settings"));
                Clients.Sending producer =
                        clients.producer(parameters.address(), Map.of("linger.ms", "0"), acknowledged)) {
            consumer.assign(parameters.topic(), 1);
            consumer.seekToEnd();
            WakeUpTask task = new WakeUpTask(producer, consumer, parameters);
            task.round(); // connects the producer
            Stopwatch time = parameters.seconds();
            while (!time.isOver()) {
                delays.addNanos(task.round());
            }
        }
        acknowledged.count(); // fails if a write has
        return delays.percentiles();
    }

    private long round() {
        int size = parameters.number("size");
        int smallSize = parameters.number("smallSize");
        long halfPauseNanos = TimeUnit.MILLISECONDS.toNanos(parameters.number("pauseMs")) / 2;
        consumer.poll(0, (partition, value) -> {}); // sends the next fetch, unless the last poll has
        LockSupport.parkNanos(halfPauseNanos);
        if (smallSize > 0) {
            producer.send(parameters.topic(), 0, new byte[smallSize]);
        }
        LockSupport.parkNanos(halfPauseNanos);
        long sentNanos = System.nanoTime();
        producer.send(parameters.topic(), 0, new byte[size]);
        boolean[] came = new boolean[1];
        while (!came[0]) {
            if (System.nanoTime() - sentNanos > TimeUnit.MINUTES.toNanos(1)) {
                throw new IllegalStateException("a record has not arrived within a minute");
            }
            consumer.poll(1000, (partition, value) -> came[0] |= value.length == size);
        }
        return System.nanoTime() - sentNanos;
    }
}

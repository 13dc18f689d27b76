package io.minikafka.benchmarks.worker;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Loads on one producer of the system's own clients. Its first record connects it, and is not timed. */
final class ProducerTasks {
    private static final int MAX_PLATFORM_THREADS = 100;

    private ProducerTasks() {}

    /** One thread sends as fast as it can. */
    static Map<String, Double> stream(Clients clients, Parameters parameters) throws Exception {
        Values values = parameters.values();
        String topic = parameters.topic();
        boolean isKeyed = Boolean.parseBoolean(parameters.text("keyed"));
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer = connected(clients, parameters, acknowledged)) {
            Stopwatch watch = parameters.seconds();
            for (long sent = 0; !watch.isOver(); sent++) {
                byte[] key =
                        isKeyed ? ByteBuffer.allocate(Long.BYTES).putLong(sent).array() : null;
                var _ = producer.sendKeyed(topic, key, values.get(sent)); // the callback counts it
            }
            producer.flush();
            return Map.of("records", acknowledged.count() - 1.0, "seconds", watch.seconds());
        }
    }

    /** Each thread waits for a record before it sends the next. More than 100 threads are virtual ones. */
    static Map<String, Double> waiting(Clients clients, Parameters parameters) throws Exception {
        Values values = parameters.values();
        String topic = parameters.topic();
        int count = parameters.number("clients");
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer = connected(clients, parameters, acknowledged);
                ExecutorService threads = count > MAX_PLATFORM_THREADS
                        ? Executors.newVirtualThreadPerTaskExecutor()
                        : Executors.newFixedThreadPool(count)) {
            Stopwatch watch = parameters.seconds();
            Callable<Void> loop = () -> {
                for (long sent = 0; !watch.isOver(); sent++) {
                    producer.sendKeyed(topic, null, values.get(sent)).get();
                }
                return null;
            };
            for (Future<Void> ended : threads.invokeAll(Collections.nCopies(count, loop))) {
                ended.get();
            }
            return Map.of("records", acknowledged.count() - 1.0, "seconds", watch.seconds());
        }
    }

    /** One thread sends at a fixed rate without waiting. Returns the percentiles of the time until a consumer has a record. */
    static Map<String, Double> receipt(Clients clients, Parameters parameters) throws Exception {
        int rate = parameters.number("rate");
        long records = (long) rate * parameters.number("seconds");
        String topic = parameters.topic();
        Micros latencies = new Micros();
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer = connected(clients, parameters, acknowledged);
                Clients.Receiving consumer = clients.consumer(parameters.address(), parameters.map("connection"));
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            consumer.assign(topic, 1);
            consumer.seekToEnd();
            Future<?> sending = thread.submit(() -> {
                long startNanos = System.nanoTime();
                for (long sent = 0; sent < records; sent++) {
                    LockSupport.parkNanos(startNanos + TimeUnit.SECONDS.toNanos(sent) / rate - System.nanoTime());
                    producer.send(
                            topic,
                            ByteBuffer.allocate(100).putLong(System.nanoTime()).array());
                }
            });
            while (latencies.count() < records && sending.state() != Future.State.FAILED) {
                consumer.poll(
                        1000,
                        (partition, value) -> latencies.addNanos(
                                System.nanoTime() - ByteBuffer.wrap(value).getLong()));
                acknowledged.count(); // fails if a write has
            }
            sending.get();
        }
        return latencies.percentiles();
    }

    private static Clients.Sending connected(Clients clients, Parameters parameters, Acknowledged acknowledged)
            throws InterruptedException, ExecutionException {
        Map<String, String> settings = parameters.map("connection");
        settings.putAll(parameters.map("settings"));
        Clients.Sending producer = clients.producer(parameters.address(), settings, acknowledged);
        producer.sendKeyed(parameters.topic(), null, new byte[100]).get();
        return producer;
    }
}

package io.minikafka.benchmarks.worker;

import io.minikafka.benchmarks.system.Pause;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The tasks for queues that need one worker, or none. All values have 100 bytes. */
final class QueueTasks {
    private static final int SIZE = 100;
    private static final int POLL = 500;
    private static final int WARM_UP = 1000;
    private static final int PATIENCE_SECONDS = 60;
    private static final Map<String, String> AT_ONCE = Map.of("linger.ms", "0");

    private QueueTasks() {}

    static Map<String, Double> create(QueueClients clients, Parameters parameters) {
        clients.create(
                parameters.address(), parameters.topic(), parameters.number("partitions"), parameters.map("configs"));
        return Map.of();
    }

    static Map<String, Double> delete(QueueClients clients, Parameters parameters) {
        clients.delete(parameters.address(), parameters.topic());
        return Map.of();
    }

    /** Writes until there are enough records or the time is over. With {@code keys}, the records take so many keys in turn. */
    static Map<String, Double> fill(QueueClients clients, Parameters parameters) {
        Values values = Values.of(Integer.toString(SIZE));
        Acknowledged acknowledged = new Acknowledged();
        int records = parameters.number("records");
        int keys = parameters.number("keys");
        String queue = parameters.topic();
        if (keys > 0) {
            try (KafkaProducer<byte[], byte[]> producer = kafkaProducer(parameters)) {
                for (int i = 0; i < records; i++) {
                    producer.send(
                            new ProducerRecord<>(queue, text(i % keys), values.get(i)),
                            (stored, e) -> acknowledged.done(e));
                }
            }
        } else {
            try (Clients.Sending producer = clients.producer(parameters.address(), Map.of(), acknowledged)) {
                Stopwatch time = parameters.seconds();
                for (int i = 0; i < records && !time.isOver(); i++) {
                    producer.send(queue, values.get(i));
                }
            }
        }
        return Map.of("records", (double) acknowledged.count());
    }

    /** Sends one record at a time, and measures until a worker that already waits has received it. */
    static Map<String, Double> roundTrips(QueueClients clients, Parameters parameters) {
        Micros micros = new Micros();
        Acknowledged acknowledged = new Acknowledged();
        try (QueueClients.Working worker = clients.worker(parameters.address(), parameters.topic(), POLL);
                Clients.Sending producer = clients.producer(parameters.address(), AT_ONCE, acknowledged)) {
            for (int i = 0; i < WARM_UP; i++) {
                roundTrip(producer, worker, parameters.topic());
            }
            Stopwatch time = parameters.seconds();
            while (!time.isOver()) {
                micros.addNanos(roundTrip(producer, worker, parameters.topic()));
            }
        }
        Map<String, Double> figures = new HashMap<>(micros.percentiles());
        figures.put("records", (double) acknowledged.count());
        return figures;
    }

    private static long roundTrip(Clients.Sending producer, QueueClients.Working worker, String queue) {
        long sentNanos = System.nanoTime();
        producer.send(queue, new byte[SIZE]);
        AtomicLong receivedNanos = new AtomicLong();
        while (receivedNanos.get() == 0) {
            worker.work(1000, value -> receivedNanos.set(System.nanoTime()));
        }
        return receivedNanos.get() - sentNanos;
    }

    /** Measures from the creation of a worker until it has accepted its first record. */
    static Map<String, Double> firstJob(QueueClients clients, Parameters parameters) {
        Stopwatch time = parameters.seconds();
        try (QueueClients.Working worker = clients.worker(parameters.address(), parameters.topic(), 1)) {
            awaitRecords(worker);
            return Map.of("seconds", time.seconds());
        }
    }

    static int awaitRecords(QueueClients.Working worker) {
        Stopwatch patience = new Stopwatch(PATIENCE_SECONDS);
        while (!patience.isOver()) {
            int records = worker.work(100, value -> {});
            if (records > 0) {
                return records;
            }
        }
        throw new IllegalStateException("a worker got no record in " + PATIENCE_SECONDS + " s");
    }

    /**
     * Writes records that are due from {@code afterSeconds} on, evenly during the run, and one that is due at once. A worker
     * then takes as many as {@code awaited} says; the result is how late the delayed ones were.
     */
    static Map<String, Double> delays(QueueClients clients, Parameters parameters) {
        int records = parameters.number("records");
        long firstMs = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(parameters.number("afterSeconds"));
        try (KafkaProducer<byte[], byte[]> producer = kafkaProducer(parameters)) {
            for (long i = 0; i < records; i++) {
                long dueMs = firstMs + i * TimeUnit.SECONDS.toMillis(parameters.number("seconds")) / records;
                ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                        parameters.topic(),
                        ByteBuffer.allocate(SIZE).putLong(dueMs).array());
                record.headers().add("x-deliver-at", text(dueMs));
                producer.send(record);
            }
            producer.send(new ProducerRecord<>(parameters.topic(), new byte[SIZE]));
        }
        Micros late = new Micros();
        Stopwatch patience = new Stopwatch(PATIENCE_SECONDS + parameters.number("seconds"));
        try (QueueClients.Working worker = clients.worker(parameters.address(), parameters.topic(), POLL)) {
            for (int received = 0; received < parameters.number("awaited"); ) {
                if (patience.isOver()) {
                    throw new IllegalStateException("only " + received + " records came");
                }
                received += worker.work(100, value -> {
                    long dueMs = ByteBuffer.wrap(value).getLong();
                    if (dueMs > 0) {
                        late.addNanos(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - dueMs));
                    }
                });
            }
        }
        return late.percentiles();
    }

    /** Writes a record every 5 ms while a worker takes them. Returns the longest pause of each. */
    static Map<String, Double> pause(QueueClients clients, Parameters parameters) {
        Pauses writes = new Pauses();
        Pauses work = new Pauses();
        try (QueueClients.Working worker = clients.worker(parameters.address(), parameters.topic(), POLL);
                Clients.Sending producer =
                        clients.producer(parameters.address(), AT_ONCE, exception -> writes.event())) {
            Stopwatch time = parameters.seconds();
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                while (!time.isOver()) {
                    producer.send(parameters.topic(), new byte[SIZE]);
                    Pause.millis(5);
                }
            });
            while (!writing.isDone()) {
                worker.work(100, value -> work.event());
            }
            writing.join();
            work.event(); // work that never goes on has paused until now
        }
        return Map.of("writes", writes.longestSeconds(), "work", work.longestSeconds());
    }

    /** The longest time between two events. */
    private static final class Pauses {
        private long lastNanos;
        private long longestNanos;

        synchronized void event() {
            long now = System.nanoTime();
            longestNanos = lastNanos == 0 ? 0 : Math.max(longestNanos, now - lastNanos);
            lastNanos = now;
        }

        synchronized double longestSeconds() {
            return longestNanos / 1e9;
        }
    }

    /** For keys and headers, which {@link Clients.Sending} does not have. */
    private static KafkaProducer<byte[], byte[]> kafkaProducer(Parameters parameters) {
        return new KafkaProducer<>(
                KafkaClients.settings(parameters.address(), Map.of()),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static byte[] text(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }
}

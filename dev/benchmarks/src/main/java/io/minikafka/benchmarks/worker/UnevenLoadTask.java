package io.minikafka.benchmarks.worker;

import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs a waiting handler on a load with a hot key, failing keys or a backlog. The results are named after the {@link
 * KeyedConsumers}. Each rate is measured from the first record on, until a number of records is finished or its time is over.
 */
final class UnevenLoadTask {
    private static final String FAILING = "failing-";
    private static final int MAX_SECONDS = 10;

    private UnevenLoadTask() {}

    /** One key has a tenth of the records. After 20,000, the consumer is closed, and the next one counts what it gets again. */
    static Map<String, Double> hotKey(Parameters parameters) throws Exception {
        int records = 30_000;
        fill(parameters, records, 1, i -> i % 10 == 0 ? "hot" : "key-" + i % 1000);
        Map<String, Double> results = new HashMap<>();
        for (KeyedConsumers way : List.of(KeyedConsumers.LISTENER, KeyedConsumers.PARALLEL_CONSUMER)) {
            Meter meter = new Meter(parameters, 20_000);
            results.put(way.name(), meter.measure(way, MAX_SECONDS));
            results.put(way + " repeats", (double) meter.repeatsUpTo(records, way));
        }
        return results;
    }

    /** Every hundredth key fails for ever. */
    static Map<String, Double> failingKeys(Parameters parameters) throws Exception {
        fill(parameters, 5000, parameters.number("partitions"), i -> (i % 100 == 0 ? FAILING : "key-") + i);
        Map<String, Double> results = new HashMap<>();
        for (KeyedConsumers way : List.of(KeyedConsumers.LISTENER, KeyedConsumers.PARALLEL_CONSUMER)) {
            results.put(way.name(), new Meter(parameters, 4950).measure(way, MAX_SECONDS));
        }
        return results;
    }

    /** Each partition has one key, and more records than fit into a buffer. */
    static Map<String, Double> backlog(Parameters parameters) throws Exception {
        int partitions = parameters.number("partitions");
        fill(parameters, 20_000 * partitions, partitions, i -> "key-" + i % partitions);
        Map<String, Double> results = new HashMap<>();
        for (KeyedConsumers way : KeyedConsumers.values()) {
            results.put(
                    way.name(), new Meter(parameters, Integer.MAX_VALUE).measure(way, parameters.number("seconds")));
        }
        return results;
    }

    /** Each value is another one. */
    private static void fill(Parameters parameters, int records, int partitions, IntFunction<String> keys) {
        try (var producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", parameters.address()), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, records)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(
                            parameters.topic(), i % partitions, keys.apply(i), "%100d".formatted(i))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static final class Meter {
        private final Parameters parameters;
        private final int waitMs;
        private final int records;
        private final Set<String> finished = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Long> startNanos = new CompletableFuture<>();
        private final CompletableFuture<Boolean> reached = new CompletableFuture<>();

        Meter(Parameters parameters, int records) {
            this.parameters = parameters;
            this.waitMs = parameters.number("handlerMs");
            this.records = records;
        }

        /** Returns records per second. */
        double measure(KeyedConsumers way, int seconds) throws Exception {
            KeyedConsumers.Running running = way.start(parameters, this::handle);
            try {
                long firstNanos = startNanos.get(1, TimeUnit.MINUTES);
                reached.completeOnTimeout(false, seconds, TimeUnit.SECONDS).get();
                return finished.size() * 1e9 / (System.nanoTime() - firstNanos);
            } finally {
                running.close();
            }
        }

        /** Finishes all records, without waiting in the handler. */
        int repeatsUpTo(int all, KeyedConsumers way) throws Exception {
            AtomicInteger repeats = new AtomicInteger();
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            KeyedConsumers.Running running = way.start(parameters, (key, value) -> {
                repeats.addAndGet(finished.add(value) ? 0 : 1);
                if (finished.size() == all) {
                    done.complete(true);
                }
                return true;
            });
            try {
                done.get(1, TimeUnit.MINUTES);
            } finally {
                running.close();
            }
            return repeats.get();
        }

        private boolean handle(String key, String value) {
            startNanos.complete(System.nanoTime());
            if (key.startsWith(FAILING)) {
                return false;
            }
            try {
                Thread.sleep(waitMs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            finished.add(value);
            if (finished.size() >= records) {
                reached.complete(true);
            }
            return true;
        }
    }
}

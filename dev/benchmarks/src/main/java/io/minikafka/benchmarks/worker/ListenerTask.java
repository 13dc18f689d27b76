package io.minikafka.benchmarks.worker;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.RecordHandler;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs the same waiting handler in a poll loop and in a listener. Each time begins with the first record. */
final class ListenerTask {
    private ListenerTask() {}

    static Map<String, Double> run(Parameters parameters) throws Exception {
        return switch (parameters.text("load")) {
            case "evenKeys" -> evenKeys(parameters);
            case "hotKey" -> UnevenLoadTask.hotKey(parameters);
            case "failingKeys" -> UnevenLoadTask.failingKeys(parameters);
            case "backlog" -> UnevenLoadTask.backlog(parameters);
            default -> throw new IllegalArgumentException("there is no load " + parameters.text("load"));
        };
    }

    /** Returns both rates in records per second. */
    private static Map<String, Double> evenKeys(Parameters parameters) throws Exception {
        int perHandler = parameters.number("seconds") * 1000 / parameters.number("handlerMs");
        int records = perHandler * parameters.number("handlers");
        fill(parameters, records);
        return Map.of("pollLoop", pollLoop(parameters, perHandler), "listener", listen(parameters, records));
    }

    private static void fill(Parameters parameters, int records) {
        Random random = new Random(0);
        String value = "x".repeat(100);
        try (var producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", parameters.address()), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, records)
                    .mapToObj(i -> "key-" + random.nextInt(parameters.number("keys")))
                    .map(key -> producer.send(new ProducerRecord<>(parameters.topic(), key, value)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static double pollLoop(Parameters parameters, int records) throws InterruptedException {
        Handler handler = new Handler(parameters, records);
        try (var consumer = new MiniKafkaConsumer<String, String>(settings(parameters, "loop"))) {
            consumer.subscribe(List.of(parameters.topic()));
            while (true) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                    handler.handle(record);
                    if (handler.rate.isDone()) {
                        return handler.rate.join();
                    }
                }
            }
        }
    }

    private static double listen(Parameters parameters, int records) throws Exception {
        Handler handler = new Handler(parameters, records);
        try (Listener listener = Listener.<String, String>forGroup(settings(parameters, "listener"), parameters.topic())
                .concurrency(parameters.number("handlers"))
                .start(handler)) {
            CompletableFuture.anyOf(handler.rate, listener.stopped()).get();
            return handler.rate.get();
        }
    }

    private static Map<String, Object> settings(Parameters parameters, String group) {
        return Map.ofEntries(
                Map.entry("bootstrap.servers", parameters.address()),
                Map.entry("group.id", parameters.topic() + "-" + group),
                Map.entry("auto.offset.reset", "earliest"),
                Map.entry("key.deserializer", StringDeserializer.class),
                Map.entry("value.deserializer", StringDeserializer.class));
    }

    /** Knows its rate once it has handled a number of records. */
    private static final class Handler implements RecordHandler<String, String> {
        final CompletableFuture<Double> rate = new CompletableFuture<>();
        private final CompletableFuture<Long> startNanos = new CompletableFuture<>();
        private final AtomicInteger handled = new AtomicInteger();
        private final int waitMs;
        private final int records;

        Handler(Parameters parameters, int records) {
            this.waitMs = parameters.number("handlerMs");
            this.records = records;
        }

        @Override
        public void handle(ConsumerRecord<String, String> record) throws InterruptedException {
            startNanos.complete(System.nanoTime());
            Thread.sleep(waitMs);
            if (handled.incrementAndGet() == records) {
                rate.complete(records * 1e9 / (System.nanoTime() - startNanos.join()));
            }
        }
    }
}

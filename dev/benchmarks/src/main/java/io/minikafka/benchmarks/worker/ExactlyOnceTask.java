package io.minikafka.benchmarks.worker;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.consumer.listener.PlatformThreads;
import io.minikafka.producer.TransactionalOutput;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Copies a topic exactly once, with a listener or with Kafka Streams. Kafka's clients write the input and watch the result of both. */
final class ExactlyOnceTask {
    private static final int KEYS = 10_000;
    private static final int SAMPLE_MS = 50;
    private static final long START_NANOS = TimeUnit.MINUTES.toNanos(1);

    private ExactlyOnceTask() {}

    @SuppressWarnings("try") // the processor is only closed
    static Map<String, Double> run(Parameters parameters) throws Exception {
        if (parameters.text("step").equals("fill")) {
            fill(parameters);
            return Map.of();
        }
        try (AutoCloseable processor =
                parameters.text("processor").equals("streams") ? streams(parameters) : listener(parameters)) {
            return parameters.text("step").equals("rate") ? rate(parameters) : delay(parameters);
        }
    }

    private static void fill(Parameters parameters) {
        Random random = new Random(0);
        String value = "x".repeat(100);
        try (var producer = producer(parameters, 5)) {
            for (int left = parameters.number("records"); left > 0; left--) {
                producer.send(new ProducerRecord<>(parameters.topic(), "key-" + random.nextInt(KEYS), value));
            }
        }
    }

    private static Listener listener(Parameters parameters) {
        String output = parameters.text("output");
        int handlerMs = parameters.number("handlerMs");
        ListenerBuilder<String, String> builder = Listener.<String, String>forGroup(
                        Map.of("bootstrap.servers", parameters.address(), "group.id", output), parameters.topic())
                .deserializers(new StringDeserializer(), new StringDeserializer())
                .concurrency(parameters.number("handlers"));
        return (parameters.text("processor").equals("platform") ? PlatformThreads.use(builder) : builder)
                .startExactlyOnce(
                        new TransactionalOutput<>(new StringSerializer(), new StringSerializer()),
                        record -> List.of(new io.minikafka.producer.ProducerRecord<>(
                                output, record.key(), handle(record.value(), handlerMs))));
    }

    private static KafkaStreams streams(Parameters parameters) {
        int handlerMs = parameters.number("handlerMs");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(parameters.topic(), Consumed.with(Serdes.String(), Serdes.String()))
                .mapValues(value -> handle(value, handlerMs))
                .to(parameters.text("output"), Produced.with(Serdes.String(), Serdes.String()));
        KafkaStreams application = new KafkaStreams(
                builder.build(),
                new StreamsConfig(Map.ofEntries(
                        Map.entry("bootstrap.servers", parameters.address()),
                        Map.entry("application.id", parameters.text("output")),
                        Map.entry("processing.guarantee", "exactly_once_v2"),
                        Map.entry("state.dir", parameters.text("state")))));
        application.start();
        return application;
    }

    private static String handle(String value, int handlerMs) {
        long endNanos = handlerMs == 0 ? 0 : System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(handlerMs);
        while (handlerMs > 0 && System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
        return value;
    }

    /** Counts the committed inputs from the first commit to the last one, so that the start does not count. */
    private static Map<String, Double> rate(Parameters parameters) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", parameters.address()))) {
            long first = awaitCommit(admin, parameters, 0);
            long startNanos = System.nanoTime();
            long endNanos = startNanos + TimeUnit.SECONDS.toNanos(parameters.number("seconds"));
            long last = first;
            while (last < parameters.number("records") && System.nanoTime() - endNanos < 0) {
                last = awaitCommit(admin, parameters, last);
            }
            return Map.of("rate", (last - first) * 1e9 / (System.nanoTime() - startNanos));
        }
    }

    private static long awaitCommit(Admin admin, Parameters parameters, long before) throws Exception {
        for (long startNanos = System.nanoTime(); System.nanoTime() - startNanos < START_NANOS; ) {
            Thread.sleep(SAMPLE_MS); // asking more often would take processor time from the load
            long committed = admin
                    .listConsumerGroupOffsets(parameters.text("output"))
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .values()
                    .stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum();
            if (committed > before) {
                return committed;
            }
        }
        throw new IllegalStateException("nothing was committed after " + before + " records");
    }

    /** Each value has the time at which it was sent. The measurement begins a second after the first output, when the backlog is gone. */
    private static Map<String, Double> delay(Parameters parameters) {
        String output = parameters.text("output");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", parameters.address(),
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest");
        Random random = new Random(0);
        try (var producer = producer(parameters, 0);
                var reader = new KafkaConsumer<>(
                        settings,
                        Serdes.String().deserializer(),
                        Serdes.String().deserializer());
                var clock = Executors.newSingleThreadScheduledExecutor()) {
            reader.assign(reader.partitionsFor(output).stream()
                    .map(partition -> new TopicPartition(output, partition.partition()))
                    .toList());
            clock.scheduleAtFixedRate(
                    () -> producer.send(new ProducerRecord<>(
                            parameters.topic(), "key-" + random.nextInt(KEYS), "%-100d".formatted(System.nanoTime()))),
                    0,
                    1,
                    TimeUnit.MILLISECONDS);
            long deadlineNanos = System.nanoTime() + START_NANOS;
            while (reader.poll(Duration.ofSeconds(1)).isEmpty()) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new IllegalStateException("no output has come");
                }
            }
            long startNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            Micros delays = new Micros();
            while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(parameters.number("seconds"))) {
                for (var record : reader.poll(Duration.ofSeconds(1))) {
                    long sentNanos = Long.parseLong(record.value().strip());
                    if (sentNanos - startNanos > 0) {
                        delays.addNanos(System.nanoTime() - sentNanos);
                    }
                }
            }
            return delays.percentiles();
        }
    }

    private static KafkaProducer<String, String> producer(Parameters parameters, int lingerMs) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", parameters.address(), "linger.ms", lingerMs),
                Serdes.String().serializer(),
                Serdes.String().serializer());
    }
}

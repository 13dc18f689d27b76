package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/** Starts a new Kafka Streams application that counts the values of a topic, and waits for its first count. */
final class StreamsStartTask {
    private static final int TIMEOUT_SECONDS = 60;

    private StreamsStartTask() {}

    static Map<String, Double> run(Parameters parameters) throws Exception {
        CompletableFuture<Long> firstNanos = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(parameters.topic(), Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .foreach((value, count) -> firstNanos.complete(System.nanoTime()));
        StreamsConfig config = new StreamsConfig(Map.of(
                "bootstrap.servers",
                parameters.address(),
                "application.id",
                parameters.topic() + "-counter",
                "group.protocol",
                "streams",
                "state.dir",
                parameters.text("state"),
                "statestore.cache.max.bytes",
                "0")); // a cache would hold the result until the first commit
        try (KafkaStreams application = new KafkaStreams(builder.build(), config)) {
            long startNanos = System.nanoTime();
            application.start();
            return Map.of("seconds", (firstNanos.get(TIMEOUT_SECONDS, TimeUnit.SECONDS) - startNanos) / 1e9);
        }
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.util.List;
import java.util.Map;

/** How long a new Kafka Streams application with {@code group.protocol=streams} takes to compute its first result. */
final class StreamsStartBenchmark implements Benchmark {
    private static final String NAME = "streams-start";
    private static final String FIRST = "first result";
    private static final int PARTITIONS = 4;
    private static final double GOAL_SECONDS = 3;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the time from KafkaStreams.start() to the first result of a new application with group.protocol=streams,"
                + " a repartition topic and a changelog topic";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(Metric.lower(NAME, FIRST, "s", Goal.limit(GOAL_SECONDS)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = Work.createTopic(stand, PARTITIONS, Map.of());
        Work.call(stand, "first", topic, Map.of());
        Map<String, String> parameters =
                Map.of("state", stand.folder().resolve("state").toString());
        return Map.of(FIRST, Work.call(stand, "streamsStart", topic, parameters).get("seconds"));
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The CPU time that the broker needs for idle partitions of a consumer. */
final class IdlePartitionsBenchmark implements WritingBenchmark {
    private static final String NAME = "kafka-partitions-1000";
    private static final String ONE = "1 partition";
    private static final String MANY = "1,000 partitions";
    private static final String RATIO = "1,000 to 1";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "CPU of the broker for each record, with its requests; one record of 100 bytes at a time, to a fetch"
                + " session with 1 and with 1,000 partitions, of which one has records; plain sockets send the same"
                + " requests as Kafka's clients";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, ONE, "µs", Goal.factor(2)),
                Metric.lower(NAME, MANY, "µs", Goal.factor(2)),
                Metric.lower(NAME, RATIO, "ratio", Goal.limit(1.1)));
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> figures = new HashMap<>();
        figures.put(ONE, cpuMicros(stand, 1));
        figures.put(MANY, cpuMicros(stand, 1000));
        figures.put(RATIO, figures.get(MANY) / figures.get(ONE));
        return figures;
    }

    private static double cpuMicros(Stand stand, int partitions) {
        String topic = Work.createTopic(stand, partitions, Map.of());
        ProcessFigures before = stand.server().figures();
        Map<String, Double> answer = Work.call(stand, "session", topic, Map.of("size", 100, "partitions", partitions));
        double cpu = stand.server().figures().cpuSeconds() - before.cpuSeconds();
        Work.deleteTopic(stand, topic);
        return cpu / answer.get("records") * 1e6;
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.List;
import java.util.Map;

/** The highest throughput of a broker. The client needs almost no CPU. */
final class CeilingBenchmark implements WritingBenchmark {
    private static final String REQUESTS = "requests/s";
    private static final String BROKER_CPU = "broker CPU a request";

    private final String name;
    private final int connections;
    private final int records;
    private final int size;
    private final int inFlight;
    private final double factor;
    private final boolean kafkaClients;

    private CeilingBenchmark(
            String name, int connections, int records, int size, int inFlight, double factor, boolean kafkaClients) {
        this.name = name;
        this.connections = connections;
        this.records = records;
        this.size = size;
        this.inFlight = inFlight;
        this.factor = factor;
        this.kafkaClients = kafkaClients;
    }

    static List<CeilingBenchmark> all() {
        return List.of(
                new CeilingBenchmark("ceiling-1x1", 1, 1, 100, 16, 4, false),
                new CeilingBenchmark("ceiling-4x1", 4, 1, 100, 16, 4, false),
                new CeilingBenchmark("ceiling-150x100", 4, 150, 100, 5, 2.5, false),
                new CeilingBenchmark("ceiling-60x1k", 4, 60, 1024, 5, 2, false));
    }

    /** Both brokers receive requests of Apache Kafka's protocol. */
    static CeilingBenchmark ofKafkasProtocol() {
        return new CeilingBenchmark("kafka-ceiling-4x1", 4, 1, 100, 16, 4, true);
    }

    @Override
    public boolean usesKafkaClients() {
        return kafkaClients;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String what() {
        return (kafkaClients ? "requests of Kafka's protocol" : "requests") + " serialized beforehand, " + records
                + " x " + size + " bytes in each, on " + connections
                + (connections == 1 ? " connection" : " connections with one partition each") + ", " + inFlight
                + " in flight on each";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                records == 1
                        ? Metric.higher(name, REQUESTS, "requests/s", Goal.factor(factor))
                        : Metric.higher(name, Work.RATE, "records/s", Goal.factor(factor)),
                Metric.lower(name, BROKER_CPU, "µs", kafkaClients ? Goal.factor(10) : Goal.NONE));
    }

    @Override
    public long filledBytes() {
        return size > 1000 ? 11L << 30 : 6L << 30;
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = Work.createTopic(stand, connections, Map.of());
        ProcessFigures before = stand.server().figures();
        Map<String, Double> answer = Work.call(
                stand,
                "ceiling",
                topic,
                Map.of("connections", connections, "records", records, "size", size, "inFlight", inFlight));
        double cpu = stand.server().figures().cpuSeconds() - before.cpuSeconds();
        Work.deleteTopic(stand, topic);
        return Map.of(
                records == 1 ? REQUESTS : Work.RATE,
                answer.get(records == 1 ? "requests" : "records") / answer.get("seconds"),
                BROKER_CPU,
                cpu / answer.get("requests") * 1e6);
    }
}

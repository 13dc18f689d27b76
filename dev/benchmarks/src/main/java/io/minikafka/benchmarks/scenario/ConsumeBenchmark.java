package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.MiniKafka;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** One consumer reads the same records again and again. */
final class ConsumeBenchmark implements Benchmark {
    private static final int PARTITIONS = 6;

    private final String name;
    private final int size;
    private final int records;
    private final Goal brokerCpu;
    private final boolean kafkaClients;
    private boolean cluster;
    private String topic;

    ConsumeBenchmark(String name, int size, int records, Goal brokerCpu, boolean kafkaClients) {
        this.name = name;
        this.size = size;
        this.records = records;
        this.brokerCpu = brokerCpu;
        this.kafkaClients = kafkaClients;
    }

    /** The topic has three replicas, on three brokers. */
    ConsumeBenchmark inCluster() {
        cluster = true;
        return this;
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
        return records / 1_000_000 + " million records of " + size + " bytes in " + PARTITIONS
                + " partitions, read by one " + (kafkaClients ? "KafkaConsumer" : "consumer") + ", again and again"
                + (cluster ? "; three brokers have 3 replicas" : "");
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(name, Work.RATE, "records/s", kafkaClients ? Goal.NONE : Goal.factor(1.5)),
                Metric.lower(name, Work.BROKER_CPU, "s/M", brokerCpu),
                Metric.lower(name, Work.CLIENT_CPU, "s/M", Goal.NONE));
    }

    /** The records soon count as old, and the broker has to find out that they are cached. That may cost a tenth more. */
    @Override
    public Map<String, Goal> baselineGoals() {
        return Map.of(Work.BROKER_CPU, Goal.factor(1 / 1.1).against(MiniKafka.BASELINE_NAME));
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (cluster) {
            stand.startCluster();
        }
        topic = Work.createTopic(stand, PARTITIONS, Map.of());
        Work.call(stand, "fill", topic, Map.of("records", records, "values", Integer.toString(size)));
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        return Work.throughput(
                stand, "consume", topic, Map.of("records", records, "partitions", PARTITIONS, "settings", Map.of()));
    }
}

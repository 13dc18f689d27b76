package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The sustained rate of keyed records over many partitions, each on the disk before it is acknowledged. */
final class SyncedBenchmark implements Benchmark {
    static final int PARTITIONS = 300;
    static final Map<String, String> SYNCED = Map.of("flush.messages", "1");

    /** A run is so many times as long as usual, a minute by default, so that it includes many checkpoints. */
    private static final int LENGTH = 20;

    private final boolean cluster;

    private SyncedBenchmark(boolean cluster) {
        this.cluster = cluster;
    }

    static List<Benchmark> all() {
        return List.of(new SyncedBenchmark(false), new SyncedBenchmark(true), new SyncedLatencyBenchmark());
    }

    @Override
    public String name() {
        return cluster ? "kafka-synced-cluster" : "kafka-synced";
    }

    @Override
    public String what() {
        return "a KafkaProducer writes keyed records of 100 bytes to 300 partitions with flush.messages=1 for a minute"
                + (cluster ? ", on three brokers with 3 replicas" : "");
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(name(), Work.RATE, "records/s", cluster ? Goal.NONE : Goal.factor(4)),
                Metric.lower(name(), Work.BROKER_CPU, "s/M", Goal.NONE));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public long filledBytes() {
        return 4L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (cluster) {
            stand.startCluster();
        }
    }

    /** Each run has a new topic, because it writes gigabytes. */
    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = Work.createTopic(stand, PARTITIONS, SYNCED);
        Map<String, Object> parameters = Work.with(stand, topic, Map.of("values", "100"));
        stand.worker().call("keyed", parameters); // opens the new logs

        parameters.put("seconds", LENGTH * stand.seconds());
        double cpuBefore = stand.brokerCpuSeconds();
        Map<String, Double> answer = stand.worker().call("keyed", parameters);
        double cpu = (stand.brokerCpuSeconds() - cpuBefore) / answer.get("records") * 1e6;
        Work.deleteTopic(stand, topic);
        return Map.of(Work.RATE, answer.get("records") / answer.get("seconds"), Work.BROKER_CPU, cpu);
    }
}

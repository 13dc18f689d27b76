package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The sustained rate of keyed records over many partitions, each on the disk before it is acknowledged. */
final class SyncedBenchmark implements Benchmark {
    static final int PARTITIONS = 300;
    static final Map<String, String> SYNCED = Map.of("flush.messages", "1");

    /** A run is so many times as long as usual, a minute by default, so that it includes many checkpoints. */
    private static final int LENGTH = 20;

    private final boolean cluster;
    private final Map<Stand, List<Server>> started = new HashMap<>();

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
    public boolean warmsUp() {
        return false;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (cluster) {
            List<Server> brokers = stand.system().startCluster(stand.folder(), Map.of());
            brokers.forEach(stand::keep);
            brokers.forEach(Server::awaitListening);
            started.put(stand, brokers);
        } else {
            started.put(stand, List.of(stand.server()));
        }
    }

    /** Each run has a new topic, because it writes gigabytes. */
    @Override
    public Map<String, Double> run(Stand stand) {
        List<Server> brokers = started.get(stand);
        Map<String, Object> parameters = new HashMap<>(Map.of("partitions", PARTITIONS, "configs", SYNCED));
        parameters.put("address", brokers.stream().map(Server::address).collect(Collectors.joining(",")));
        parameters.put("topic", stand.newTopic());
        parameters.put("values", "100");
        parameters.put("seconds", stand.seconds());
        stand.worker().call("createTopic", parameters);
        stand.worker().call("keyed", parameters); // warms up

        parameters.put("seconds", LENGTH * stand.seconds());
        double cpuBefore = cpuSeconds(brokers);
        Map<String, Double> answer = stand.worker().call("keyed", parameters);
        double cpu = (cpuSeconds(brokers) - cpuBefore) / answer.get("records") * 1e6;
        stand.worker().call("deleteTopic", parameters);
        return Map.of(Work.RATE, answer.get("records") / answer.get("seconds"), Work.BROKER_CPU, cpu);
    }

    private static double cpuSeconds(List<Server> brokers) {
        return brokers.stream()
                .mapToDouble(broker -> broker.figures().cpuSeconds())
                .sum();
    }
}

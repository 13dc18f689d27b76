package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How the loss of the controller grows with the number of partitions. */
final class ScaleClusterBenchmark implements Benchmark {
    private static final String NAME = "scale-cluster";
    private static final int FEW = 1_000;
    private static final int MANY = 10_000;
    private static final String WRITTEN = "writing to every partition";
    private static final String WRITABLE = "failover until 3 partitions of each topic are written";
    private static final String ALL_WRITTEN = "failover until every partition is written";
    private static final String IN_SYNC = "restart until the broker is in sync";
    private static final String MEMORY = "memory of all brokers";
    private static final String GROWTH = "largest growth from 1000 to 10000";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only, three brokers with the default heap: 1,000 and 10,000 partitions with 3 replicas, in topics"
                + " of 100; a record for each partition with acks=all, before and after the controller is killed";
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        for (int count : List.of(FEW, MANY)) {
            Goal failover = Goal.limit(count == FEW ? 2 : 4);
            metrics.add(Metric.lower(NAME, of(count, WRITTEN), "s", Goal.NONE));
            metrics.add(Metric.lower(NAME, of(count, WRITABLE), "s", failover));
            metrics.add(Metric.lower(NAME, of(count, ALL_WRITTEN), "s", failover));
            metrics.add(Metric.lower(NAME, of(count, IN_SYNC), "s", Goal.NONE));
            metrics.add(Metric.lower(NAME, of(count, MEMORY), "MB", Goal.NONE));
        }
        metrics.add(Metric.lower(NAME, GROWTH, "ratio", Goal.limit(12)));
        return metrics;
    }

    private static String of(int count, String figure) {
        return count + " partitions: " + figure;
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Map<String, Goal> baselineGoals() {
        return Map.of(of(MANY, ALL_WRITTEN), Goal.factor(2));
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        Map<String, Double> few = measure(stand, FEW);
        Map<String, Double> many = measure(stand, MANY);
        Map<String, Double> figures = new HashMap<>();
        for (String figure : few.keySet()) {
            figures.put(of(FEW, figure), few.get(figure));
            figures.put(of(MANY, figure), many.get(figure));
            figures.merge(GROWTH, many.get(figure) / few.get(figure), Math::max);
        }
        return figures;
    }

    /** One cluster runs at a time: the checkpoints of another one would take much of the processor. */
    private static Map<String, Double> measure(Stand stand, int count) throws Exception {
        try (Stand part = stand.part(count + "-partitions")) {
            ScaleCluster cluster =
                    new ScaleCluster(part, part.system().startCluster(part.newFolder(), Map.of()), count);
            cluster.createTopics();
            cluster.writeToAll();
            return measure(cluster);
        }
    }

    private static Map<String, Double> measure(ScaleCluster cluster) throws Exception {
        long start = System.nanoTime();
        cluster.writeToAll();
        double written = secondsSince(start);

        cluster.awaitInSync();
        int controller = cluster.controller();
        start = System.nanoTime();
        cluster.kill(controller);
        cluster.writeToEachTopic();
        double writable = secondsSince(start);
        cluster.writeToAll();
        double allWritten = secondsSince(start);

        start = System.nanoTime();
        cluster.startAgain(controller);
        cluster.awaitInSync();
        double inSync = secondsSince(start);

        double memory = cluster.sum(ProcessFigures::residentBytes) / 1e6;
        return Map.of(WRITTEN, written, WRITABLE, writable, ALL_WRITTEN, allWritten, IN_SYNC, inSync, MEMORY, memory);
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}

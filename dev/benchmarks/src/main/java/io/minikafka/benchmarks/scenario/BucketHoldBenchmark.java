package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Spread;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Http;
import io.minikafka.benchmarks.system.Server;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For how long a round of the backup holds the transaction coordinators. */
final class BucketHoldBenchmark implements Benchmark {
    private static final String NAME = "bucket-hold";
    private static final String ONE = "one broker";
    private static final String THREE = "three brokers";
    private static final int PARTITIONS = 10_000;
    private static final int ROUNDS_PER_RUN_SECOND = 3;

    private final Map<String, Deployment> deployments = new TreeMap<>();

    private record Deployment(List<Server> brokers, ScaleCluster cluster) {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: the pause of transactions for a restore point, with 10,000 partitions";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(Metric.lower(NAME, ONE, "ms", Goal.limit(5)), Metric.lower(NAME, THREE, "ms", Goal.limit(20)));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public void prepare(Stand stand) throws Exception {
        Path one = stand.newFolder();
        deployments.put(ONE, fill(stand, List.of(stand.system().start(one, Buckets.directory(one), List.of()))));
        Path three = stand.newFolder();
        deployments.put(THREE, fill(stand, stand.system().startCluster(three, Buckets.directory(three))));
    }

    private static Deployment fill(Stand stand, List<Server> brokers) throws Exception {
        ScaleCluster cluster = new ScaleCluster(stand, brokers, PARTITIONS);
        for (Server broker : brokers) {
            Http.await("GET", broker.port(), "/health/ready");
        }
        cluster.createTopics();
        cluster.writeToAll();
        Buckets.save(brokers.get(0));
        return new Deployment(brokers, cluster);
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        int rounds = ROUNDS_PER_RUN_SECOND * stand.seconds();
        return Map.of(
                ONE, medianMillis(deployments.get(ONE), rounds), THREE, medianMillis(deployments.get(THREE), rounds));
    }

    private static double medianMillis(Deployment deployment, int rounds) throws Exception {
        List<Double> holds = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            deployment.cluster.writeToEachTopic();
            Buckets.save(deployment.brokers.get(0));
            double longest = 0;
            for (Server broker : deployment.brokers) {
                longest = Math.max(longest, Buckets.metric(broker, "hold_seconds"));
            }
            if (longest == 0) {
                throw new IllegalStateException("no broker has held its transaction coordinator");
            }
            holds.add(longest * 1000);
        }
        return Spread.of(holds).median();
    }
}

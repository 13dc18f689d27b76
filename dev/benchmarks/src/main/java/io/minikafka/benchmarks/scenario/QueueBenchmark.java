package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.RabbitMq;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Workers of a queue, beside Kafka's share groups or RabbitMQ's quorum queues. */
final class QueueBenchmark implements WritingBenchmark {
    private static final String SINGLE = "32 workers, one record each";
    private static final String FIRST = "first record of a new group";
    private static final int MOST_RECORDS = 10_000_000;
    private static final int MOST_SINGLE_RECORDS = 500_000;

    private final String name;
    private final Shape shape;
    private final Optional<BrokerSystem> rabbitMq;
    private final Map<Stand, QueueStand> stands = new HashMap<>();

    /** The brokers and the loads. */
    private enum Shape {
        ALL_LOADS,
        DRAIN,
        DRAIN_IN_CLUSTER
    }

    private QueueBenchmark(String name, Shape shape, Optional<BrokerSystem> rabbitMq) {
        this.name = name;
        this.shape = shape;
        this.rabbitMq = rabbitMq;
    }

    static List<Benchmark> all() {
        Optional<BrokerSystem> rabbitMq = Optional.of(new RabbitMq());
        return List.of(
                new QueueBenchmark("queue", Shape.ALL_LOADS, Optional.empty()),
                new QueueBenchmark("queue-drain", Shape.DRAIN, Optional.empty()),
                new QueueBenchmark("queue-cluster", Shape.DRAIN_IN_CLUSTER, Optional.empty()),
                new QueueBenchmark("queue-rabbit", Shape.ALL_LOADS, rabbitMq),
                new QueueBenchmark("queue-rabbit-cluster", Shape.DRAIN_IN_CLUSTER, rabbitMq));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String what() {
        return (shape == Shape.DRAIN_IN_CLUSTER ? "three brokers, 3 replicas" : "one broker")
                + (rabbitMq.isPresent()
                        ? ", beside a quorum queue of RabbitMQ, each with its own Java client"
                        : ", KafkaShareConsumer for both")
                + ": 8 workers empty a queue of 100-byte records in 6 partitions, 500 a poll, with commitSync after each poll"
                + (shape != Shape.ALL_LOADS
                        ? ""
                        : "; then 32 workers with one record a poll, each of which gets its next record when the last is stored as accepted; then the time from send to receipt, one record at a time");
    }

    @Override
    public List<BrokerSystem> peers() {
        return rabbitMq.map(List::of).orElseGet(WritingBenchmark.super::peers);
    }

    @Override
    public boolean usesKafkaClients() {
        return rabbitMq.isEmpty();
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>(List.of(
                Metric.higher(name, Work.RATE, "records/s", goal(2, 10)),
                Metric.lower(name, Work.BROKER_CPU, "s/M", goal(2, 0))));
        if (shape == Shape.ALL_LOADS) {
            metrics.add(Metric.higher(name, SINGLE, "records/s", goal(2, 1)));
            metrics.add(Metric.lower(name, "p50", "µs", goal(2, 1)));
            metrics.add(Metric.lower(name, "p99", "µs", goal(2, 1)));
            metrics.add(Metric.lower(name, FIRST, "ms", goal(20, 1)));
        }
        return metrics;
    }

    private Goal goal(double besideKafka, double besideRabbitMq) {
        return Goal.factor(rabbitMq.isPresent() ? besideRabbitMq : besideKafka);
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        stands.put(stand, new QueueStand(stand, shape == Shape.DRAIN_IN_CLUSTER, Map.of()));
        if (rabbitMq.isPresent() && shape == Shape.ALL_LOADS) {
            run(stand); // with the usual warm-up alone, Java still compiles during the first runs
            run(stand);
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        QueueStand queues = stands.get(stand);
        Map<String, Double> figures = new HashMap<>(queues.drain(8, 500, MOST_RECORDS, 0, Map.of()));
        if (shape == Shape.ALL_LOADS) {
            figures.put(
                    SINGLE,
                    queues.drain(32, 1, MOST_SINGLE_RECORDS, 0, Map.of()).get(Work.RATE));
            String queue = queues.createQueue(1, Map.of());
            queues.call("fillQueue", queue, Map.of("records", 1, "keys", 0));
            figures.put(FIRST, queues.call("firstJob", queue, Map.of()).get("seconds") * 1e3);
            figures.putAll(queues.call("queueRoundTrips", queue, Map.of()));
            queues.call("deleteQueue", queue, Map.of());
        }
        return figures;
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.KafkaTools;
import io.minikafka.benchmarks.system.ProcessFigures;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** What a user measures first: Kafka's own tools, against brokers with the options of their own start scripts. */
final class KafkaToolsBenchmark implements WritingBenchmark {
    private static final String PRODUCED = "produced";
    private static final String PRODUCE_CPU = "broker CPU to produce";
    private static final String CONSUMED = "consumed";
    private static final String CONSUME_CPU = "broker CPU to consume";
    private static final String MEMORY = "memory of all brokers";

    private final boolean cluster;
    private final int millions;
    private final Map<Stand, List<Server>> started = new HashMap<>();

    private KafkaToolsBenchmark(boolean cluster, int millions) {
        this.cluster = cluster;
        this.millions = millions;
    }

    static List<Benchmark> all() {
        return List.of(new KafkaToolsBenchmark(false, 4), new KafkaToolsBenchmark(true, 2));
    }

    @Override
    public String name() {
        return cluster ? "kafka-tools-cluster" : "kafka-tools";
    }

    @Override
    public String what() {
        return "in each run, a new `kafka-producer-perf-test` writes " + millions
                + " million records of 100 bytes to 6 partitions with acks=all"
                + (cluster
                        ? ", on three brokers with 3 replicas and min.insync.replicas=2; CPU and resident memory are those of the three together"
                        : ", and a new `kafka-consumer-perf-test` reads them; its rate is without the time to join the group")
                + "; the brokers have the heap of their start scripts";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return cluster
                ? List.of(
                        Metric.higher(name(), PRODUCED, "records/s", Goal.factor(2)),
                        Metric.lower(name(), PRODUCE_CPU, "s/M", Goal.factor(3)),
                        Metric.lower(name(), MEMORY, "MB", Goal.factor(6)))
                : List.of(
                        Metric.higher(name(), PRODUCED, "records/s", Goal.factor(1.2)),
                        Metric.lower(name(), PRODUCE_CPU, "s/M", Goal.factor(2.5)),
                        Metric.higher(name(), CONSUMED, "records/s", Goal.NONE),
                        Metric.lower(name(), CONSUME_CPU, "s/M", Goal.factor(1.2)));
    }

    @Override
    public long filledBytes() {
        return 4L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        List<Server> brokers = cluster
                ? stand.system().startCluster(stand.folder(), Map.of())
                : List.of(stand.system().start(stand.newFolder(), Map.of(), List.of()));
        brokers.forEach(stand::keep);
        brokers.forEach(Server::awaitListening);
        started.put(stand, brokers);
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        List<Server> brokers = started.get(stand);
        String address = brokers.stream().map(Server::address).collect(Collectors.joining(","));
        KafkaTools tools = new KafkaTools(address, stand.logFile("tool"));
        String topic = stand.newTopic();
        Map<String, Object> parameters = Map.of("address", address, "topic", topic, "partitions", 6);
        stand.worker().call("createTopic", parameters);

        Map<String, Double> figures = new HashMap<>();
        double cpuBefore = sum(brokers, ProcessFigures::cpuSeconds);
        figures.put(PRODUCED, tools.produce(topic, millions * 1_000_000));
        double cpuProduced = sum(brokers, ProcessFigures::cpuSeconds);
        figures.put(PRODUCE_CPU, (cpuProduced - cpuBefore) / millions);
        if (cluster) {
            figures.put(MEMORY, sum(brokers, ProcessFigures::residentBytes) / 1e6);
        } else {
            figures.put(CONSUMED, tools.consume(topic, millions * 1_000_000));
            figures.put(CONSUME_CPU, (sum(brokers, ProcessFigures::cpuSeconds) - cpuProduced) / millions);
        }
        stand.worker().call("deleteTopic", parameters);
        return figures;
    }

    private static double sum(List<Server> brokers, ToDoubleFunction<ProcessFigures> figure) {
        return brokers.stream().map(Server::figures).mapToDouble(figure).sum();
    }
}

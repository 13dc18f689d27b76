package io.minikafka.benchmarks.scenario;

import static io.minikafka.benchmarks.scenario.SyncLoad.COMMITS;
import static io.minikafka.benchmarks.scenario.SyncLoad.KEYED;
import static io.minikafka.benchmarks.scenario.SyncLoad.ONE;
import static io.minikafka.benchmarks.scenario.SyncLoad.RECEIPT;
import static io.minikafka.benchmarks.scenario.SyncLoad.SIXTEEN;
import static io.minikafka.benchmarks.scenario.SyncLoad.STREAM;
import static io.minikafka.benchmarks.scenario.SyncLoad.TRANSACTIONS;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.RabbitMq;
import io.minikafka.benchmarks.system.Redis;
import io.minikafka.benchmarks.system.SlowDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the sync before an acknowledgement costs, on the local disk and on the cloud volume of {@link SlowDisk}. */
final class SyncCostBenchmark implements WritingBenchmark {
    private static final String LIMIT = "the limit: one overwrite with fdatasync";
    private static final String ONE_AND_LIMITS = ONE.text + ", with 1.1 limits added to Kafka";
    private static final String KAFKA = new Kafka().name();

    private static final Map<SyncLoad, Goal> LOCAL_GOALS =
            Map.of(SIXTEEN, asKafka(1), STREAM, asKafka(1), KEYED, asKafka(1.5), COMMITS, asKafka(0.76));

    /** The simulated volume sets these figures, not the machine. */
    private static final Map<SyncLoad, Goal> CLOUD_GOALS = Map.of(
            SIXTEEN, Goal.limit(2700),
            STREAM, Goal.limit(100_000),
            RECEIPT, Goal.limit(6),
            COMMITS, Goal.limit(1400),
            TRANSACTIONS, Goal.limit(70));

    private enum Shape {
        ONE_BROKER("-disk", "one broker and Kafka's clients"),
        CLUSTER("-cluster", "three brokers with 3 replicas and Kafka's clients"),
        OTHERS("-others", "beside Redis with appendfsync always and a quorum queue of RabbitMQ");

        final String suffix;
        final String text;

        Shape(String suffix, String text) {
            this.suffix = suffix;
            this.text = text;
        }
    }

    private final boolean isCloud;
    private final Shape shape;
    private final List<SyncLoad> loads;
    private final Map<Stand, List<SlowDisk>> disks = new HashMap<>();

    private SyncCostBenchmark(boolean isCloud, Shape shape, List<SyncLoad> loads) {
        this.isCloud = isCloud;
        this.shape = shape;
        this.loads = loads;
    }

    static List<Benchmark> all() {
        List<SyncLoad> local = List.of(ONE, SIXTEEN, COMMITS, STREAM, KEYED);
        List<SyncLoad> cloud = List.of(ONE, SIXTEEN, RECEIPT, COMMITS, TRANSACTIONS, STREAM);
        List<Benchmark> all = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            all.add(new SyncCostBenchmark(false, shape, shape == Shape.OTHERS ? List.of(SIXTEEN) : local));
            all.add(new SyncCostBenchmark(true, shape, shape == Shape.OTHERS ? List.of(SIXTEEN) : cloud));
        }
        return all;
    }

    private static Goal asKafka(double factor) {
        return Goal.factor(factor).against(KAFKA);
    }

    @Override
    public String name() {
        return (isCloud ? "cloud" : "local") + shape.suffix;
    }

    @Override
    public String what() {
        return "the cost of a sync on " + (isCloud ? "the cloud volume of slow-disk, " : "the local disk, ")
                + shape.text + "; loads: " + Loads.names(loads);
    }

    @Override
    public Benchmark only(List<String> names) {
        return new SyncCostBenchmark(isCloud, shape, Loads.named(names, loads));
    }

    @Override
    public List<BrokerSystem> peers() {
        return shape == Shape.OTHERS ? List.of(Redis.synced(), new RabbitMq()) : WritingBenchmark.super.peers();
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public Optional<String> missing() {
        return isCloud ? SlowDisk.missing() : Optional.empty();
    }

    @Override
    public long filledBytes() {
        return loads.stream().anyMatch(SyncLoad::writesMuch) ? 4L << 30 : 0;
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>(List.of(Metric.lower(name(), LIMIT, "ms", Goal.NONE)));
        for (SyncLoad load : loads) {
            Metric.Better better = load.unit.equals("ms") ? Metric.Better.LOWER : Metric.Better.HIGHER;
            metrics.add(new Metric(name(), load.text, load.unit, better, goal(load)));
        }
        if (loads.contains(ONE) && shape == Shape.ONE_BROKER) {
            metrics.add(Metric.lower(name(), ONE_AND_LIMITS, "ms", asKafka(1)));
        }
        return metrics;
    }

    private Goal goal(SyncLoad load) {
        return switch (shape) {
            case ONE_BROKER -> (isCloud ? CLOUD_GOALS : LOCAL_GOALS).getOrDefault(load, Goal.NONE);
            case CLUSTER -> Goal.factor(1);
            case OTHERS -> Goal.factor(2);
        };
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        int brokers = shape == Shape.CLUSTER ? 3 : 1;
        disks.put(stand, isCloud ? stand.mountSlowDisks(brokers, 4096 + 2000 * stand.seconds()) : List.of());
        if (brokers > 1) {
            stand.startCluster();
        }
        if (stand.ours() || shape != Shape.OTHERS) { // the clients of the others create what they need
            for (SyncLoad load : loads) {
                Work.call(stand, "createTopic", load.name(), Map.of("partitions", load.partitions));
            }
        }
    }

    /** The compilers need many operations, which a fast volume allows. But a stream would fill the memory that holds the volume. */
    @Override
    public Map<String, Double> warmUpRun(Stand stand) throws IOException, InterruptedException {
        Map<String, Double> figures = new LinkedHashMap<>();
        for (SyncLoad load : loads) {
            figures.put(load.text, load.writesMuch() ? measure(stand, load) : load.run(stand));
        }
        return figures;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        Map<String, Double> figures = new LinkedHashMap<>();
        if (stand.ours() && stand.system().syncs()) {
            figures.put(LIMIT, limitMillis(stand));
        }
        for (SyncLoad load : loads) {
            figures.put(load.text, measure(stand, load));
        }
        if (loads.contains(ONE) && shape == Shape.ONE_BROKER) {
            if (stand.system().name().equals(KAFKA)) {
                figures.put(ONE_AND_LIMITS, figures.get(ONE.text) + 1.1 * limitMillis(stand));
            } else if (figures.containsKey(LIMIT)) {
                figures.put(ONE_AND_LIMITS, figures.get(ONE.text));
            }
        }
        return figures;
    }

    /** Returns when the records are on disk, so that writing them does not slow down the next load. */
    private double measure(Stand stand, SyncLoad load) throws IOException, InterruptedException {
        disks.get(stand).forEach(SlowDisk::slowDown);
        double figure = load.run(stand);
        disks.get(stand).forEach(SlowDisk::speedUp);
        if (load.writesMuch()) {
            Folders.syncAll();
        }
        return figure;
    }

    private double limitMillis(Stand stand) throws IOException {
        List<SlowDisk> volumes = disks.get(stand);
        volumes.forEach(SlowDisk::slowDown);
        double micros = MachineLimits.fsyncMicros(isCloud ? volumes.get(0).volume() : stand.folder());
        volumes.forEach(SlowDisk::speedUp);
        return micros / 1000;
    }
}

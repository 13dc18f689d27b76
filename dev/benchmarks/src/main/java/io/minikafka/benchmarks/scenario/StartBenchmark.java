package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The time from the start of a broker's process to the first acknowledged record. The clients are already warm. */
final class StartBenchmark implements Benchmark {
    private static final String NAME = "start";
    private static final String COLD = "cold";
    private static final String AFTER_KILL = "after kill -9 with 1 GiB";
    private static final String FIRST = "first after installation";
    private static final String FIRST_TO_JAR = FIRST + " / java -jar";
    private static final int RECORDS = 1 << 20;
    private static final int PARTITIONS = 6;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "time from the start of the process to the first acknowledged record, with an empty folder, and after"
                + " kill -9 immediately after 1 GiB was written to " + PARTITIONS + " partitions";
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(new Kafka(), MiniKafka.executable());
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, COLD, "s", Goal.factor(5)),
                Metric.lower(NAME, AFTER_KILL, "s", Goal.limit(1)),
                Metric.lower(NAME, FIRST, "s", Goal.NONE),
                Metric.lower(NAME, FIRST_TO_JAR, "ratio", Goal.limit(1.1)));
    }

    /** Warms up the clients only. */
    @Override
    public void prepare(Stand stand) throws IOException {
        Server server =
                stand.system().start(stand.newFolder(), Map.of(), Stand.HEAP).awaitListening();
        long startNanos = System.nanoTime();
        while (secondsSince(startNanos) < 2 * stand.seconds()) {
            first(stand, server);
        }
        server.kill();
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        Folders.syncAll(); // or the broker's first fsync would wait for the previous run's records
        Map<String, Double> figures = new HashMap<>();
        if (stand.system() instanceof MiniKafka system && !system.isExecutable()) {
            // Each is measured once before and once after the other, so that the order favors neither.
            double untrained = secondsToFirstRecord(stand, MiniKafka::startUntrained);
            double jar = secondsToFirstRecord(stand, MiniKafka::startJar);
            jar += secondsToFirstRecord(stand, MiniKafka::startJar);
            untrained += secondsToFirstRecord(stand, MiniKafka::startUntrained);
            figures.put(FIRST, untrained / 2);
            figures.put(FIRST_TO_JAR, untrained / jar);
        }

        Path folder = stand.newFolder();
        long startNanos = System.nanoTime();
        Server server = stand.system().start(folder, Map.of(), Stand.HEAP).awaitListening();
        first(stand, server);
        double cold = secondsSince(startNanos);

        Map<String, Object> log = Map.of(
                "address",
                server.address(),
                "topic",
                "log",
                "partitions",
                PARTITIONS,
                "configs",
                Map.of(),
                "records",
                RECORDS,
                "values",
                "1024");
        stand.worker().call("createTopic", log);
        stand.worker().call("fill", log);
        server.kill();

        startNanos = System.nanoTime();
        server = stand.system().start(folder, Map.of(), Stand.HEAP).awaitListening();
        first(stand, server);
        double afterKill = secondsSince(startNanos);
        server.kill();
        Folders.delete(folder);
        figures.put(COLD, cold);
        figures.put(AFTER_KILL, afterKill);
        figures.putIfAbsent(FIRST, cold); // other systems keep nothing from an earlier start
        return figures;
    }

    private static double secondsToFirstRecord(Stand stand, Function<Path, Server> start) throws IOException {
        Path folder = stand.newFolder();
        long startNanos = System.nanoTime();
        Server server = start.apply(folder).awaitListening();
        first(stand, server);
        double seconds = secondsSince(startNanos);
        server.kill();
        Folders.delete(folder); // which cancels the training
        return seconds;
    }

    private static void first(Stand stand, Server server) {
        stand.worker().call("first", Map.of("address", server.address(), "topic", "first"));
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.ProcessFigures;
import io.minikafka.benchmarks.system.Server;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The memory of a broker with the options of its own start script, when idle and under load. */
final class MemoryBenchmark implements Benchmark {
    private static final String NAME = "memory";
    private static final String IDLE = "idle";
    private static final String PEAK = "peak under load";
    private static final String AFTER = "idle after load";
    private static final String THREADS = "threads";
    private static final int IDLE_MS = 5000;
    private static final double MB = 1e6;
    private static final int LOAD_RECORDS = 5_000_000;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "resident memory 5 s after the start, its peak while 5 million records of 100 bytes are written and"
                + " read, and 5 s later; the number of threads then; the brokers have the heap of their start scripts";
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(new Kafka(), MiniKafka.executable());
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, IDLE, "MB", Goal.factor(4)),
                Metric.lower(NAME, PEAK, "MB", Goal.factor(4)),
                Metric.lower(NAME, AFTER, "MB", Goal.factor(4)),
                Metric.lower(NAME, THREADS, "threads", Goal.limit(20)));
    }

    /** Writes so many records to a new topic, and reads for two seconds. */
    static void load(Stand stand, Server server, int records) {
        Map<String, Object> parameters = Map.of(
                "address",
                server.address(),
                "topic",
                "load",
                "partitions",
                6,
                "configs",
                Map.of(),
                "records",
                records,
                "values",
                "100",
                "settings",
                Map.of(),
                "seconds",
                2);
        stand.worker().call("createTopic", parameters);
        stand.worker().call("fill", parameters);
        stand.worker().call("consume", parameters);
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        Path folder = stand.newFolder();
        Map<String, Double> figures = new HashMap<>();
        try (Server server = stand.system().start(folder, Map.of(), List.of()).awaitListening()) {
            Pause.millis(IDLE_MS);
            figures.put(IDLE, server.figures().residentBytes() / MB);
            load(stand, server, LOAD_RECORDS);
            Pause.millis(IDLE_MS);
            ProcessFigures after = server.figures();
            figures.put(PEAK, after.peakBytes() / MB);
            figures.put(AFTER, after.residentBytes() / MB);
            figures.put(THREADS, (double) after.threads());
        } finally {
            Folders.delete(folder);
        }
        return figures;
    }
}

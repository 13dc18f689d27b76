package io.minikafka.benchmarks.scenario;

import static io.minikafka.benchmarks.scenario.DiskLoad.BACKUP;
import static io.minikafka.benchmarks.scenario.DiskLoad.CHECK;
import static io.minikafka.benchmarks.scenario.DiskLoad.COMPACTION;
import static io.minikafka.benchmarks.scenario.DiskLoad.COPY;
import static io.minikafka.benchmarks.scenario.DiskLoad.DELETION;
import static io.minikafka.benchmarks.scenario.DiskLoad.FLOOD;
import static io.minikafka.benchmarks.scenario.DiskLoad.NOTHING;
import static io.minikafka.benchmarks.scenario.DiskLoad.OTHER_PROGRAM;
import static io.minikafka.benchmarks.scenario.DiskLoad.REPLAY;
import static io.minikafka.benchmarks.scenario.DiskLoad.RESTART;
import static io.minikafka.benchmarks.scenario.DiskLoad.WRITES;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.SlowDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The delay of live traffic while something else keeps a slow disk busy. Each run begins with new brokers, because the disks take memory.
 */
record SlowDiskBenchmark(String name, String about, int brokers, List<DiskLoad> loads) implements WritingBenchmark {
    private static final Map<DiskLoad, Integer> P99_GOALS_MS =
            Map.of(NOTHING, 12, REPLAY, 25, WRITES, 25, FLOOD, 25, COPY, 30);

    /** In MB/s. The time of the writes includes the start of their producer, so they never quite reach their 60. */
    private static final Map<DiskLoad, Integer> RATE_GOALS = Map.of(REPLAY, 90, WRITES, 57);

    static List<Benchmark> all() {
        return List.of(
                new SlowDiskBenchmark(
                        "slow-disk", "one broker", 1, List.of(NOTHING, OTHER_PROGRAM, REPLAY, WRITES, FLOOD)),
                new SlowDiskBenchmark("slow-disk-replay", "only a replay", 1, List.of(NOTHING, REPLAY)),
                new SlowDiskBenchmark(
                        "slow-disk-upkeep",
                        "the broker's own work",
                        1,
                        List.of(OTHER_PROGRAM, CHECK, BACKUP, COMPACTION, DELETION)),
                new SlowDiskBenchmark(
                        "slow-disk-cluster", "three brokers", 3, List.of(NOTHING, REPLAY, WRITES, RESTART, COPY)));
    }

    @Override
    public Benchmark only(List<String> names) {
        return new SlowDiskBenchmark(name, about, brokers, Loads.named(names, loads));
    }

    @Override
    public String what() {
        return about
                + " on ext4 with 1 ms and 125 MB/s: the delay of 4 x 250 records a second of Kafka's clients, beside loads on"
                + " 100 MB of old records for each of --seconds; the goals are for 20; loads: " + Loads.names(loads);
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        for (DiskLoad load : loads) {
            metrics.add(Metric.lower(name, "p50 beside " + load.text, "ms", Goal.NONE));
            metrics.add(Metric.lower(
                    name, "p99 beside " + load.text, "ms", Goal.limit(P99_GOALS_MS.getOrDefault(load, 0))));
            if (load.hasRate()) {
                metrics.add(Metric.higher(
                        name, "rate of " + load.text, "MB/s", Goal.limit(RATE_GOALS.getOrDefault(load, 0))));
            }
        }
        return metrics;
    }

    /** Live traffic must not be bought with much of the rate of a replay or a copy. */
    @Override
    public Map<String, Goal> baselineGoals() {
        return loads.stream()
                .filter(load -> load == REPLAY || load == COPY)
                .collect(Collectors.toMap(
                        load -> "rate of " + load.text, load -> Goal.factor(0.9).against(MiniKafka.BASELINE_NAME)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public Optional<String> missing() {
        return SlowDisk.missing();
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    /** The disks are in memory too. */
    @Override
    public long filledBytes() {
        return 7L << 30;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        try (Stand part = stand.part("run")) {
            Map<String, String> settings = new HashMap<>(Map.of("log.cleaner.backoff.ms", "500"));
            if (stand.ours() && loads.contains(BACKUP)) {
                settings.putAll(Buckets.tiering(Buckets.directory(part.folder())));
            }
            SlowDiskStand on = new SlowDiskStand(part);
            on.start(brokers, settings);
            Map<String, Double> figures = new LinkedHashMap<>();
            for (DiskLoad load : loads) {
                if (stand.ours() || !load.isOnlyOurs()) {
                    measure(load, on, figures);
                }
            }
            on.disks.forEach(SlowDisk::speedUp); // a killed broker ends only after its fsync
            return figures;
        }
    }

    private static void measure(DiskLoad load, SlowDiskStand on, Map<String, Double> figures) throws Exception {
        load.prepare(on);
        on.live().call("beginLive", Map.of());
        long startNanos = System.nanoTime();
        load.run(on);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        Map<String, Double> micros = on.live().call("endLive", Map.of());
        figures.put("p50 beside " + load.text, micros.get("p50") / 1000);
        figures.put("p99 beside " + load.text, micros.get("p99") / 1000);
        if (load.hasRate()) {
            figures.put("rate of " + load.text, load.megabytes(on) / seconds);
        }
    }
}

package io.minikafka.benchmarks;

import io.minikafka.benchmarks.machine.HotMemory;
import io.minikafka.benchmarks.report.Verdicts;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Folders;
import io.minikafka.benchmarks.scenario.Stand;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs one benchmark: first the warm-up of each system, and then rounds in which the systems take turns. */
final class Runner {
    /** Where it runs, a goal that names no peer is about it, because it gives the guarantee of Mini Kafka's default. */
    private static final String SYNCED_KAFKA = Kafka.synced().name();

    private final Path folder;
    private final int runs;
    private final int seconds;
    private final Duration longestWarmUp;

    Runner(Path folder, int runs, int seconds, Duration longestWarmUp) {
        this.folder = folder;
        this.runs = runs;
        this.seconds = seconds;
        this.longestWarmUp = longestWarmUp;
    }

    /** If it fails, the logs and the data stay in the folder. */
    List<Measurement> run(Benchmark benchmark, List<BrokerSystem> systems) throws Exception {
        Path place = folder.resolve(benchmark.name());
        Folders.delete(place);
        List<Stand> stands =
                systems.stream().map(system -> stand(benchmark, system, place)).toList();
        Map<String, List<Run>> measured;
        try {
            for (Stand stand : stands) {
                benchmark.prepare(stand);
            }
            if (benchmark.warmsUp()) {
                for (Stand stand : stands) {
                    warmUp(benchmark, stand);
                }
            }
            measured = alternate(benchmark, stands);
        } finally {
            stands.forEach(Stand::close);
        }
        Folders.delete(place);
        if (!measured.containsKey(Measurement.OURS)) {
            return List.of(); // each run has been printed, and there is nothing to compare it with
        }

        List<Measurement> measurements = new ArrayList<>();
        Map<String, Goal> goals = systems.stream().anyMatch(peer -> peer.id().equals(MiniKafka.BASELINE))
                ? benchmark.baselineGoals()
                : Map.of();
        for (Metric declared : benchmark.metrics()) {
            Goal goal = goals.getOrDefault(declared.name(), declared.goal());
            boolean isAgainstSynced = goal.peer() == null && goal.factor() > 0 && measured.containsKey(SYNCED_KAFKA);
            Metric metric = declared.with(isAgainstSynced ? goal.against(SYNCED_KAFKA) : goal);
            Measurement measurement = measurement(benchmark, metric, measured);
            System.out.println("  " + Verdicts.line(measurement));
            measurements.add(measurement);
        }
        return Collections.unmodifiableList(measurements);
    }

    private Stand stand(Benchmark benchmark, BrokerSystem system, Path place) {
        String clients = benchmark.usesKafkaClients() && system.ours() ? new Kafka().id() : system.clients();
        return new Stand(system, clients, place.resolve(system.id()), seconds);
    }

    private void warmUp(Benchmark benchmark, Stand stand) throws Exception {
        List<Run> done = new ArrayList<>();
        while (!WarmUp.isOver(done, longestWarmUp)) {
            Run run = Run.of(stand, () -> benchmark.warmUpRun(stand));
            print("warm-up", benchmark, stand, run);
            done.add(run);
        }
    }

    /** Returns the runs by the name of the system. */
    private Map<String, List<Run>> alternate(Benchmark benchmark, List<Stand> stands) throws Exception {
        Map<String, List<Run>> measured = new LinkedHashMap<>();
        for (int i = 1; i <= runs; i++) {
            for (Stand stand : stands) {
                HotMemory.prepare(benchmark.filledBytes() * seconds / 10);
                Run run = Run.of(stand, () -> benchmark.run(stand));
                print("run " + i, benchmark, stand, run);
                measured.computeIfAbsent(stand.system().name(), name -> new ArrayList<>())
                        .add(run);
            }
        }
        return measured;
    }

    private static void print(String title, Benchmark benchmark, Stand stand, Run run) {
        String compilers = benchmark.warmsUp()
                ? String.format(
                        ", compilers %.0f %%, in the broker %.0f %%",
                        100 * run.compilerShare(), 100 * run.brokerCompilerShare())
                : "";
        System.out.printf(
                "  %s of %s (%d s%s): %s%n",
                title, stand.system().name(), run.took().toSeconds(), compilers, run.figures());
    }

    private static Measurement measurement(Benchmark benchmark, Metric metric, Map<String, List<Run>> measured) {
        Map<String, List<Double>> peers = new HashMap<>();
        List<String> unsettled = new ArrayList<>();
        measured.forEach((system, ofSystem) -> {
            for (String variant : List.of("", Benchmark.TUNED)) {
                List<Double> values = values(ofSystem, metric.name() + variant);
                if (!values.isEmpty()) {
                    peers.put(system + variant, values);
                    if (benchmark.warmsUp() && !WarmUp.hasSettled(metric, ofSystem)) {
                        unsettled.add(system + variant);
                    }
                }
            }
        });
        List<Double> ours = Objects.requireNonNullElse(peers.remove(Measurement.OURS), List.of());
        return new Measurement(metric, ours, peers, unsettled);
    }

    private static List<Double> values(List<Run> runs, String name) {
        return runs.stream()
                .map(run -> run.figures().get(name))
                .filter(Objects::nonNull)
                .toList();
    }
}

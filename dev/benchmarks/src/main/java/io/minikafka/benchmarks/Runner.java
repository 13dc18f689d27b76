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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs one benchmark in rounds: Mini Kafka, its peers, Mini Kafka and so on. The rounds of a warm-up do not count. */
final class Runner {
    private final Path folder;
    private final int runs;
    private final int seconds;

    Runner(Path folder, int runs, int seconds) {
        this.folder = folder;
        this.runs = runs;
        this.seconds = seconds;
    }

    /** If it fails, the logs and the data stay in the folder. */
    List<Measurement> run(Benchmark benchmark, List<BrokerSystem> peers) throws Exception {
        Path place = folder.resolve(benchmark.name());
        Folders.delete(place);
        BrokerSystem ours = new MiniKafka();
        List<Stand> stands = new ArrayList<>(List.of(stand(benchmark, ours, place)));
        peers.forEach(peer -> stands.add(stand(benchmark, peer, place)));
        List<Round> rounds = new ArrayList<>();
        Map<String, List<String>> unsettled = Map.of();
        try {
            for (Stand stand : stands) {
                benchmark.prepare(stand);
            }
            if (benchmark.warmsUp()) {
                unsettled = warmUp(benchmark, stands);
            }
            for (int i = 1; i <= runs; i++) {
                rounds.add(round("run " + i, benchmark, stands));
            }
        } finally {
            stands.forEach(Stand::close);
        }
        Folders.delete(place);

        List<Measurement> measurements = new ArrayList<>();
        Map<String, Goal> goals = peers.stream().anyMatch(peer -> peer.id().equals(MiniKafka.BASELINE))
                ? benchmark.baselineGoals()
                : Map.of();
        for (Metric declared : benchmark.metrics()) {
            Metric metric = declared.with(goals.getOrDefault(declared.name(), declared.goal()));
            Map<String, List<Double>> theirs = new HashMap<>();
            peers.forEach(peer -> theirs.put(peer.name(), values(rounds, peer, metric)));
            theirs.values().removeIf(List::isEmpty);
            Measurement measurement = new Measurement(
                    metric, values(rounds, ours, metric), theirs, unsettled.getOrDefault(metric.name(), List.of()));
            System.out.println("  " + Verdicts.line(measurement));
            measurements.add(measurement);
        }
        return measurements;
    }

    /** One run of each system: its figures by its name. */
    private record Round(Map<String, Map<String, Double>> figures, long nanos) {}

    private Stand stand(Benchmark benchmark, BrokerSystem system, Path place) {
        BrokerSystem owner = system instanceof MiniKafka ? new MiniKafka() : system; // other builds serve our clients
        String clients = benchmark.usesKafkaClients() ? new Kafka().id() : owner.id();
        return new Stand(system, clients, place.resolve(system.id()), seconds);
    }

    /** One system after the other, since they need different numbers of runs. Returns the systems that have not settled, by metric. */
    private Map<String, List<String>> warmUp(Benchmark benchmark, List<Stand> stands) throws Exception {
        Map<String, List<String>> unsettled = new HashMap<>();
        for (Stand stand : stands) {
            String system = stand.system().name();
            WarmUp warmUp = new WarmUp(benchmark.metrics(), Duration.ofSeconds(seconds));
            while (!warmUp.isOver()) {
                Round round = round("warm-up", benchmark, List.of(stand));
                warmUp.add(round.figures.get(system), Duration.ofNanos(round.nanos));
            }
            warmUp.unsettled()
                    .forEach(metric -> unsettled
                            .computeIfAbsent(metric, name -> new ArrayList<>())
                            .add(system));
        }
        return unsettled;
    }

    private Round round(String title, Benchmark benchmark, List<Stand> stands) throws Exception {
        Map<String, Map<String, Double>> figures = new LinkedHashMap<>();
        long nanos = 0;
        for (Stand stand : stands) {
            HotMemory.prepare(benchmark.filledBytes() * seconds / 10);
            long startNanos = System.nanoTime();
            figures.put(stand.system().name(), benchmark.run(stand));
            nanos += System.nanoTime() - startNanos;
        }
        System.out.printf("  %s (%.0f s): %s%n", title, nanos / 1e9, figures);
        return new Round(figures, nanos);
    }

    private static List<Double> values(List<Round> rounds, BrokerSystem system, Metric metric) {
        return rounds.stream()
                .map(round -> round.figures.get(system.name()).get(metric.name()))
                .filter(Objects::nonNull)
                .toList();
    }
}

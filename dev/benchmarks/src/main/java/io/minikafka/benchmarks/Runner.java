package io.minikafka.benchmarks;

import io.minikafka.benchmarks.machine.HotMemory;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Spread;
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
        try {
            for (Stand stand : stands) {
                benchmark.prepare(stand);
            }
            if (benchmark.warmsUp()) {
                warmUp(benchmark, stands);
            }
            for (int i = 1; i <= runs; i++) {
                rounds.add(round("run " + i, benchmark, stands));
            }
        } finally {
            stands.forEach(Stand::close);
        }
        Folders.delete(place);

        List<Measurement> measurements = new ArrayList<>();
        Map<String, Goal> goals =
                peers.stream().anyMatch(MiniKafka.class::isInstance) ? benchmark.baselineGoals() : Map.of();
        for (Metric declared : benchmark.metrics()) {
            Metric metric = declared.with(goals.getOrDefault(declared.name(), declared.goal()));
            Map<String, List<Double>> theirs = new HashMap<>();
            peers.forEach(peer -> theirs.put(peer.name(), values(rounds, peer, metric)));
            theirs.values().removeIf(List::isEmpty);
            Measurement measurement = new Measurement(metric, values(rounds, ours, metric), theirs);
            System.out.println("  " + told(measurement));
            measurements.add(measurement);
        }
        return measurements;
    }

    /** One run of each system: its figures by its name. */
    private record Round(Map<String, Map<String, Double>> figures, long nanos) {}

    private Stand stand(Benchmark benchmark, BrokerSystem system, Path place) {
        BrokerSystem owner = system instanceof MiniKafka ? new MiniKafka() : system; // a baseline serves our clients
        String clients = benchmark.usesKafkaClients() ? new Kafka().id() : owner.id();
        return new Stand(system, clients, place.resolve(system.id()), seconds);
    }

    /** One system after the other, since they need different numbers of runs. */
    private void warmUp(Benchmark benchmark, List<Stand> stands) throws Exception {
        for (Stand stand : stands) {
            String system = stand.system().name();
            WarmUp warmUp = new WarmUp(benchmark.metrics(), Duration.ofSeconds(seconds));
            while (!warmUp.isOver()) {
                Round round = round("warm-up", benchmark, List.of(stand));
                warmUp.add(round.figures.get(system), Duration.ofNanos(round.nanos));
            }
            warmUp.unsettled()
                    .forEach(metric -> System.out.println("  " + metric + " of " + system + " has not settled"));
        }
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

    private static String told(Measurement measurement) {
        Metric metric = measurement.metric();
        StringBuilder told = new StringBuilder(String.format(
                "%s: %.4g %s", metric.name(), Spread.of(measurement.ours()).median(), metric.unit()));
        measurement
                .peers()
                .forEach((peer, values) -> told.append(
                        String.format(", %s %.4g", peer, Spread.of(values).median())));
        if (!measurement.peers().isEmpty()) {
            told.append(String.format(", better by %.2f", measurement.factor()));
        }
        return told + (metric.goal().none() ? "" : measurement.reached() ? ", reached" : ", not reached");
    }
}

package io.minikafka.benchmarks;

import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Spread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Decides when one system is warm: its last three runs agree within 10 %, in the benchmark's first metric, in each rate and in the broker's CPU time. */
final class WarmUp {
    private static final int AGREEING_RUNS = 3;
    private static final double TOLERANCE = 1.1;

    /** In usual durations of a run. Three short runs can agree while the compiler is still busy. */
    private static final int SHORTEST = 6;

    /** In usual durations of a run. A system that has not settled by then is measured as it is. */
    private static final int LONGEST = 40;

    private final List<Metric> metrics;
    private final Duration usualRun;
    private final List<Map<String, Double>> runs = new ArrayList<>();
    private Duration spent = Duration.ZERO;

    WarmUp(List<Metric> metrics, Duration usualRun) {
        this.metrics = metrics;
        this.usualRun = usualRun;
    }

    void add(Map<String, Double> figures, Duration took) {
        runs.add(figures);
        spent = spent.plus(took);
    }

    boolean isOver() {
        return runs.size() >= AGREEING_RUNS
                && (hasLasted(LONGEST) || (hasLasted(SHORTEST) && unsettled().isEmpty()));
    }

    /** The names of the metrics whose last runs disagree. High percentiles are not among them, since they never agree. */
    List<String> unsettled() {
        return metrics.stream()
                .filter(metric -> metric.equals(metrics.get(0))
                        || metric.unit().equals("records/s")
                        || metric.name().startsWith("broker CPU"))
                .map(Metric::name)
                .filter(name -> lastRuns(name).max() > lastRuns(name).min() * TOLERANCE)
                .toList();
    }

    private Spread lastRuns(String metric) {
        return Spread.of(runs.stream()
                .skip(Math.max(0, runs.size() - AGREEING_RUNS))
                .map(figures -> figures.get(metric))
                .filter(Objects::nonNull)
                .toList());
    }

    private boolean hasLasted(int usualRuns) {
        return spent.compareTo(usualRun.multipliedBy(usualRuns)) >= 0;
    }
}

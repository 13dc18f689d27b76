package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;

/** Describes results for the terminal, with what the page omits: the rows for developers, and whether a goal is reached. */
public final class Verdicts {
    private Verdicts() {}

    public static String of(Results results) {
        StringBuilder text = new StringBuilder();
        results.entries().forEach((name, entry) -> {
            text.append(name + ", at commit " + entry.machine().get(Measurement.OURS) + "\n");
            entry.measurements().forEach(measurement -> text.append("  " + line(measurement) + "\n"));
        });
        return text.toString();
    }

    public static String line(Measurement measurement) {
        Row row = new Row(measurement);
        StringBuilder line = new StringBuilder(row.label() + ": " + row.cell(Measurement.OURS));
        measurement.peers().keySet().forEach(peer -> line.append(", " + peer + " " + row.cell(peer)));
        if (!measurement.hasSettled()) {
            return line + "; not settled, so nothing is compared";
        }
        if (!row.factor().isEmpty()) {
            line.append("; factor: " + row.factor());
        }
        if (measurement.peers().containsKey(Measurement.EXECUTABLE)) {
            line.append("; native: " + Numbers.of(measurement.factorOfExecutable()) + " x as good as Java");
        }
        if (measurement.hasGoal()) {
            line.append("; goal: " + goal(measurement) + (measurement.reached() ? ", reached" : ", not reached"));
        }
        return line.toString();
    }

    private static String goal(Measurement measurement) {
        Goal goal = measurement.metric().goal();
        if (goal.factor() > 0) {
            return Numbers.of(goal.factor()) + " x as good" + (goal.peer() == null ? "" : " as " + goal.peer());
        }
        return (measurement.metric().better() == Metric.Better.HIGHER ? "at least " : "at most ")
                + Numbers.of(goal.limit());
    }
}

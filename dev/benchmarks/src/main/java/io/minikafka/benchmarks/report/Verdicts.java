package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;

/** Describes stored results for the terminal, with what the page omits: the range of the runs, and whether a goal is reached. */
public final class Verdicts {
    private Verdicts() {}

    public static String of(Results results) {
        StringBuilder text = new StringBuilder();
        results.entries().forEach((name, entry) -> {
            text.append(name + ", at commit " + entry.machine().get(Report.OURS) + "\n");
            entry.measurements().forEach(measurement -> text.append("  " + line(measurement) + "\n"));
        });
        return text.toString();
    }

    private static String line(Measurement measurement) {
        StringBuilder line =
                new StringBuilder(Page.label(measurement.metric()) + ": " + Numbers.of(Spread.of(measurement.ours())));
        measurement.peers().forEach((peer, values) -> line.append(", " + peer + " " + Numbers.of(Spread.of(values))));
        if (!measurement.metric().goal().none()) {
            line.append("; goal: " + goal(measurement) + (measurement.reached() ? ", reached" : ", not reached"));
        }
        return line.toString();
    }

    private static String goal(Measurement measurement) {
        Goal goal = measurement.metric().goal();
        if (goal.factor() > 0) {
            return Report.factor(goal.factor()) + " as good" + (goal.peer() == null ? "" : " as " + goal.peer());
        }
        return (measurement.metric().better() == Metric.Better.HIGHER ? "at least " : "at most ")
                + Numbers.of(goal.limit());
    }
}

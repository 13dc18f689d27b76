package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Spread;
import java.util.List;

/** A measurement as people read it. Times that reach 10,000 µs are shown in ms. */
record Row(Measurement measurement) {
    private static final double MOST_MICROS = 10_000;

    String unit() {
        return isInMillis() ? "ms" : measurement.metric().unit();
    }

    String label() {
        Metric metric = measurement.metric();
        String unit = unit().equals("s/M") ? "seconds for a million records" : unit();
        return metric.name().equals(unit) ? unit : metric.name() + ", " + unit;
    }

    /** The runs of a system, in {@link #unit}. */
    Spread runsOf(String system) {
        double divisor = isInMillis() ? 1000 : 1;
        return Spread.of(
                measurement.of(system).stream().map(value -> value / divisor).toList());
    }

    /** The median and the range, with a mark if the system has not settled. */
    String cell(String system) {
        return Numbers.of(runsOf(system)) + mark(system);
    }

    /** The same without the range. */
    String median(String system) {
        return Numbers.of(runsOf(system).median()) + mark(system);
    }

    private String mark(String system) {
        return measurement.unsettled().contains(system) ? " †" : "";
    }

    /** Empty without another system, and if one has not settled. */
    String factor() {
        if (Double.isNaN(measurement.factor()) || !measurement.hasSettled()) {
            return "";
        }
        return measurement.isUndecided() ? "undecided" : Numbers.of(measurement.factor()) + " x";
    }

    private boolean isInMillis() {
        return measurement.metric().unit().equals("µs")
                && measurement.systems().stream()
                        .map(measurement::of)
                        .flatMap(List::stream)
                        .anyMatch(value -> value >= MOST_MICROS);
    }
}

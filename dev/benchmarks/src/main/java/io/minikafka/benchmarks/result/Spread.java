package io.minikafka.benchmarks.result;

import java.util.List;

/** The minimum, median and maximum of some values. All are NaN if there are no values. */
public record Spread(double min, double median, double max) {
    public static Spread of(List<Double> values) {
        if (values.isEmpty()) {
            return new Spread(Double.NaN, Double.NaN, Double.NaN);
        }
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Spread(sorted[0], median, sorted[sorted.length - 1]);
    }

    boolean overlaps(Spread other) {
        return other.min <= max && min <= other.max;
    }
}

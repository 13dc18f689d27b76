package io.minikafka.benchmarks.result;

/**
 * A value that a benchmark measures.
 *
 * @param benchmark the name of the benchmark
 * @param name the name of the metric, unique in its benchmark, for example {@code records/s}
 * @param unit the unit for people: records/s, µs, s, MB
 * @param better whether higher or lower values are better
 * @param goal the value to reach
 */
public record Metric(String benchmark, String name, String unit, Better better, Goal goal) {
    /** Whether higher or lower values are better. */
    public enum Better {
        HIGHER,
        LOWER
    }

    public static Metric higher(String benchmark, String name, String unit, Goal goal) {
        return new Metric(benchmark, name, unit, Better.HIGHER, goal);
    }

    public static Metric lower(String benchmark, String name, String unit, Goal goal) {
        return new Metric(benchmark, name, unit, Better.LOWER, goal);
    }

    public Metric with(Goal other) {
        return new Metric(benchmark, name, unit, better, other);
    }

    /** How many times Mini Kafka is better: 2 means twice the records per second, or half the time. */
    public double factor(double ours, double kafka) {
        return better == Better.HIGHER ? ours / kafka : kafka / ours;
    }
}

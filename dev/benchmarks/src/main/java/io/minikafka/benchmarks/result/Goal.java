package io.minikafka.benchmarks.result;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The goal for a metric. It can have a factor and a limit; 0 means that there is none.
 *
 * @param factor how many times Mini Kafka must be better than the best peer, as the median over the pairs of runs
 * @param limit the value that Mini Kafka's median must reach
 * @param peer the system to which the factor applies; null for the best one
 */
public record Goal(
        double factor,
        double limit,
        @JsonInclude(JsonInclude.Include.NON_NULL) String peer) {
    /** The metric is only reported. */
    public static final Goal NONE = new Goal(0, 0);

    public Goal(double factor, double limit) {
        this(factor, limit, null);
    }

    /** Mini Kafka must be better than the best peer by this factor. */
    public static Goal factor(double factor) {
        return new Goal(factor, 0);
    }

    /** Mini Kafka must reach this limit. */
    public static Goal limit(double limit) {
        return new Goal(0, limit);
    }

    public Goal against(String system) {
        return new Goal(factor, limit, system);
    }

    public boolean none() {
        return factor == 0 && limit == 0;
    }
}

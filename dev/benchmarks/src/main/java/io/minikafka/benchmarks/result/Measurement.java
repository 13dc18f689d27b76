package io.minikafka.benchmarks.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of a metric in all measured runs, in their order.
 *
 * @param peers the values of the other systems by their names, as many as ours; empty if only Mini Kafka has this metric
 */
public record Measurement(Metric metric, List<Double> ours, Map<String, List<Double>> peers) {
    public Measurement {
        ours = List.copyOf(ours);
        peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        for (Map.Entry<String, List<Double>> peer : peers.entrySet()) {
            if (peer.getValue().size() != ours.size()) { // the runs alternate
                throw new IllegalArgumentException(metric.name() + " was measured " + ours.size() + " times for us and "
                        + peer.getValue().size() + " times for " + peer.getKey() + "; allowed: the same number");
            }
        }
    }

    /** How many times Mini Kafka is better than the best peer, as the ratio of the medians. NaN without a peer. */
    @JsonIgnore
    public double factor() {
        return peers.values().stream().mapToDouble(this::factor).min().orElse(Double.NaN);
    }

    private double factor(List<Double> peer) {
        return metric.factor(Spread.of(ours).median(), Spread.of(peer).median());
    }

    /** The factor that is compared with the goal. NaN if the goal's peer was not measured. */
    @JsonIgnore
    public double factorForGoal() {
        String peer = metric.goal().peer();
        if (peer == null) {
            return factor();
        }
        return peers.containsKey(peer) ? factor(peers.get(peer)) : Double.NaN;
    }

    /** Whether the goal is reached. True if there is none. */
    @JsonIgnore
    public boolean reached() {
        Goal goal = metric.goal();
        double median = Spread.of(ours).median();
        boolean inLimit = goal.limit() == 0
                || (metric.better() == Metric.Better.HIGHER ? median >= goal.limit() : median <= goal.limit());
        return inLimit && (goal.factor() == 0 || factorForGoal() >= goal.factor());
    }
}

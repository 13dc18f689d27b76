package io.minikafka.benchmarks.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of a metric in all measured runs, in their order.
 *
 * @param peers the values of the other systems by their names, as many as ours; empty if only Mini Kafka has this metric
 * @param unsettled the systems that were not warm yet
 */
public record Measurement(
        Metric metric,
        List<Double> ours,
        Map<String, List<Double>> peers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unsettled) {
    public static final String OURS = "Mini Kafka";

    /** It is among the peers, but no factor is about it, nor about any other whose name begins with {@link #OURS}. */
    public static final String EXECUTABLE = "Mini Kafka, native";

    /** Only the terminal shows it. The page is about the default. */
    public static final String UNSYNCED = "Mini Kafka, os";

    /** One of two equal systems wins all of three pairs in a quarter of all measurements, but all of five in a sixteenth. */
    private static final int ENOUGH_PAIRS = 5;

    public Measurement(Metric metric, List<Double> ours, Map<String, List<Double>> peers) {
        this(metric, ours, peers, List.of());
    }

    public Measurement {
        unsettled = unsettled == null ? List.of() : List.copyOf(unsettled); // the file omits an empty list
        ours = List.copyOf(ours);
        peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        for (Map.Entry<String, List<Double>> peer : peers.entrySet()) {
            if (peer.getValue().size() != ours.size()) { // the runs alternate
                throw new IllegalArgumentException(metric.name() + " was measured " + ours.size() + " times for us and "
                        + peer.getValue().size() + " times for " + peer.getKey() + "; allowed: the same number");
            }
        }
    }

    /** How many times Mini Kafka is better than the best peer, as the median over the pairs of runs. NaN without a peer. */
    @JsonIgnore
    public double factor() {
        return best().map(this::factor).orElse(Double.NaN);
    }

    /** Whether neither Mini Kafka nor the best peer has won every pair of runs, or the pairs are few and the ranges overlap. */
    @JsonIgnore
    public boolean isUndecided() {
        return best().filter(peer -> {
                    Spread factors = factorsOfPairs(peer);
                    return (factors.min() <= 1 && 1 <= factors.max())
                            || (peer.size() < ENOUGH_PAIRS && Spread.of(ours).overlaps(Spread.of(peer)));
                })
                .isPresent();
    }

    /** Whether all systems were warm. If not, a comparison says nothing. */
    public boolean hasSettled() {
        return unsettled.isEmpty();
    }

    /** How many times the executable is better than Mini Kafka on Java. NaN if it was not measured. */
    public double factorOfExecutable() {
        return 1 / factor(of(EXECUTABLE));
    }

    private Optional<List<Double>> best() {
        return peers.keySet().stream()
                .filter(name -> !name.startsWith(OURS))
                .map(peers::get)
                .min(Comparator.comparingDouble(this::factor));
    }

    /** The names of the systems whose values are published, with ours first. */
    public List<String> systems() {
        return Stream.concat(Stream.of(OURS), peers.keySet().stream())
                .filter(name -> !name.equals(UNSYNCED))
                .sorted(Comparator.comparing(name -> !name.startsWith(OURS)))
                .toList();
    }

    /** Empty if the system lacks this metric. */
    public List<Double> of(String system) {
        return system.equals(OURS) ? ours : peers.getOrDefault(system, List.of());
    }

    private double factor(List<Double> peer) {
        return factorsOfPairs(peer).median();
    }

    /** Each of our runs is compared with the peer's run of the same round, so a slow minute of the machine affects both. */
    private Spread factorsOfPairs(List<Double> peer) {
        return Spread.of(IntStream.range(0, peer.size())
                .mapToObj(run -> metric.factor(ours.get(run), peer.get(run)))
                .toList());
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

    /** Whether there is a goal, and the systems that it is about were measured. */
    public boolean hasGoal() {
        return !metric.goal().none() && (metric.goal().factor() == 0 || !Double.isNaN(factorForGoal()));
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

package io.minikafka.cli.cluster;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ReassignPartitions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spreads the replicas of each partition over the racks. Then moves as few replicas as possible until the brokers have equally
 * many, give or take one, as far as that keeps the spread. Then lets each broker lead an equal share.
 */
final class BalancePlan {
    private final List<Integer> brokers;
    private final Racks racks;
    private final Map<TopicPartition, List<Integer>> replicas;
    private final Map<TopicPartition, List<Integer>> planned =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));

    /**
     * @param brokers that may have replicas
     * @param replicas of each partition, the preferred leader first
     */
    BalancePlan(List<Integer> brokers, Racks racks, Map<TopicPartition, List<Integer>> replicas) {
        this.racks = racks;
        this.brokers = brokers;
        this.replicas = replicas;
        planned.putAll(replicas);
    }

    List<ReassignPartitions.Partition> moves() {
        while (spreadOne()) {}
        while (moveOne()) {}
        while (leadOne()) {}
        List<ReassignPartitions.Partition> moves = new ArrayList<>();
        planned.forEach((id, target) -> {
            if (!target.equals(replicas.get(id))) {
                moves.add(new ReassignPartitions.Partition(id, target));
            }
        });
        return moves;
    }

    /** Moves a replica out of a rack that has too many of its partition. Returns false if there is none. */
    private boolean spreadOne() {
        return move(racks::improves, Long.MIN_VALUE);
    }

    /** Moves a replica to a broker that has at least two fewer. Returns false if the racks allow no such move. */
    private boolean moveOne() {
        return move(racks::keeps, 2);
    }

    private interface Rule {
        boolean allows(List<Integer> replicas, int from, int to);
    }

    /** Makes one move, if possible from the broker with the most replicas to the one with the fewest. */
    private boolean move(Rule rule, long leastDifference) {
        Map<Integer, Long> loads = counts(List::stream);
        Comparator<Integer> byLoad = Comparator.comparingLong(broker -> loads.getOrDefault(broker, 0L));
        for (int from : brokers.stream().sorted(byLoad.reversed()).toList()) {
            for (int to : brokers.stream().sorted(byLoad).toList()) {
                if (loads.getOrDefault(from, 0L) - loads.getOrDefault(to, 0L) >= leastDifference
                        && move(rule, from, to)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean move(Rule rule, int from, int to) {
        for (Map.Entry<TopicPartition, List<Integer>> each : planned.entrySet()) {
            List<Integer> on = each.getValue();
            if (on.contains(from) && rule.allows(on, from, to)) {
                each.setValue(
                        on.stream().map(broker -> broker == from ? to : broker).toList());
                return true;
            }
        }
        return false;
    }

    /** How often each broker is among the chosen replicas of all partitions. */
    private Map<Integer, Long> counts(Function<List<Integer>, Stream<Integer>> chosen) {
        return planned.values().stream()
                .flatMap(chosen)
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    }

    /** Puts another replica first where that makes the shares more equal. */
    private boolean leadOne() {
        Map<Integer, Long> leads = counts(on -> Stream.of(on.get(0)));
        for (Map.Entry<TopicPartition, List<Integer>> each : planned.entrySet()) {
            int leader = each.getValue().get(0);
            for (int other : each.getValue()) {
                if (brokers.contains(other) && leads.get(leader) - leads.getOrDefault(other, 0L) >= 2) {
                    List<Integer> reordered = new ArrayList<>(each.getValue());
                    reordered.remove((Integer) other);
                    reordered.add(0, other);
                    each.setValue(List.copyOf(reordered));
                    return true;
                }
            }
        }
        return false;
    }
}

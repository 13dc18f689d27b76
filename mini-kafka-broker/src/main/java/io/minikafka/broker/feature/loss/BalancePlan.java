package io.minikafka.broker.feature.loss;

import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.PlanMoves;
import io.minikafka.common.api.Racks;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Spreads the replicas of each partition over the racks. Then moves as few replicas as possible until the brokers have equally
 * many, give or take one, as far as that keeps the spread. Then lets each broker lead an equal share.
 */
final class BalancePlan {
    private final List<Integer> brokers;
    private final Racks racks;
    private final Map<TopicPartition, List<Integer>> replicas;
    private final Map<Integer, Long> loads = new HashMap<>(); // the planned replicas of each broker

    private final Map<TopicPartition, List<Integer>> planned = new TreeMap<>();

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

    /** The method {@code planMoves}. */
    static PlanMoves.Result serve(CallsOfClient calls, PlanMoves.Request request) {
        DescribeCluster.Result cluster = calls.call(new DescribeCluster.Request());
        List<Integer> brokers = cluster.brokers.stream()
                .filter(broker -> !broker.leaving && broker.role.hasPartitions())
                .filter(broker ->
                        request.brokers.isEmpty() ? broker.state.equals("active") : request.brokers.contains(broker.id))
                .map(broker -> broker.id)
                .toList();
        if (!brokers.containsAll(request.brokers)) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "brokers is " + request.brokers
                            + "; allowed: brokers of the cluster that take partitions and are not being removed");
        }
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        for (Metadata.Topic topic : calls.call(new Metadata.Request(request.topic.map(List::of), false)).topics) {
            if (topic.error.isPresent() && request.topic.isPresent()) {
                throw topic.error.get().exception();
            }
            topic.partitions.stream()
                    .filter(one -> request.partition == -1 || one.partition == request.partition)
                    .forEach(one -> replicas.put(
                            new TopicPartition(topic.name, one.partition),
                            one.replicas.stream()
                                    .filter(id -> !one.special.removing.contains(id))
                                    .toList()));
        }
        BalancePlan plan = new BalancePlan(brokers, Racks.of(cluster), replicas);
        return new PlanMoves.Result(
                request.replicationFactor == -1 ? plan.moves() : plan.moves(request.replicationFactor));
    }

    /** First gives each partition this many replicas, all on the brokers of the plan. It keeps those that can stay. */
    List<ReassignPartitions.Partition> moves(int factor) {
        if (factor < 1 || factor > brokers.size()) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "the number of replicas is " + factor + "; allowed: 1 to the number of chosen brokers, which is "
                            + brokers.size());
        }
        planned.replaceAll((id, now) -> {
            List<Integer> chosen = new ArrayList<>();
            Comparator<Integer> best = Comparator.<Integer>comparingLong(broker -> racks.inRackOf(broker, chosen))
                    .thenComparing(broker -> !now.contains(broker))
                    .thenComparingLong(this::load);
            while (chosen.size() < factor) {
                int next = brokers.stream()
                        .filter(broker -> !chosen.contains(broker))
                        .min(best)
                        .orElseThrow();
                chosen.add(next);
                loads.merge(next, 1L, Long::sum);
            }
            return Stream.concat(now.stream().filter(chosen::contains), chosen.stream())
                    .distinct()
                    .toList();
        });
        return moves();
    }

    private long load(int broker) {
        return loads.getOrDefault(broker, 0L);
    }

    List<ReassignPartitions.Partition> moves() {
        loads.clear();
        planned.values().forEach(on -> on.forEach(broker -> loads.merge(broker, 1L, Long::sum)));
        while (spreadOne()) {}
        while (moveOne()) {}
        Map<Integer, Long> leads = new HashMap<>();
        planned.values().forEach(on -> leads.merge(on.get(0), 1L, Long::sum));
        while (leadOne(leads)) {}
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

        Comparator<Integer> byLoad = Comparator.comparingLong(this::load);
        for (int from : brokers.stream().sorted(byLoad.reversed()).toList()) {
            for (int to : brokers.stream().sorted(byLoad).toList()) {
                if (load(from) - load(to) >= leastDifference && move(rule, from, to)) {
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
                loads.merge(from, -1L, Long::sum);
                loads.merge(to, 1L, Long::sum);
                return true;
            }
        }
        return false;
    }

    /** Puts another replica first where that makes the shares more equal. */
    private boolean leadOne(Map<Integer, Long> leads) {
        for (Map.Entry<TopicPartition, List<Integer>> each : planned.entrySet()) {
            int leader = each.getValue().get(0);
            for (int other : each.getValue()) {
                if (brokers.contains(other) && leads.get(leader) - leads.getOrDefault(other, 0L) >= 2) {
                    List<Integer> reordered = new ArrayList<>(each.getValue());
                    reordered.remove(Integer.valueOf(other));
                    reordered.add(0, other);
                    each.setValue(List.copyOf(reordered));
                    leads.merge(leader, -1L, Long::sum);
                    leads.merge(other, 1L, Long::sum);
                    return true;
                }
            }
        }
        return false;
    }
}

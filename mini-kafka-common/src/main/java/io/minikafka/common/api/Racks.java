package io.minikafka.common.api;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** How the replicas of a partition are spread over racks. Brokers without a rack count as one rack, as for new topics. */
public final class Racks {
    private final Map<Integer, String> byBroker;

    /** Takes the rack of each broker that has one. */
    public Racks(Map<Integer, String> byBroker) {
        this.byBroker = byBroker;
    }

    public boolean isEmpty() {
        return byBroker.isEmpty();
    }

    public static Racks of(DescribeCluster.Result cluster) {
        return new Racks(cluster.brokers.stream()
                .filter(broker -> !broker.rack.isEmpty())
                .collect(Collectors.toMap(broker -> broker.id, broker -> broker.rack)));
    }

    /** Whether no move of a replica to one of {@code brokers} would improve the spread. */
    public boolean areSpread(List<Integer> replicas, Collection<Integer> brokers) {
        return replicas.stream().allMatch(from -> brokers.stream().noneMatch(to -> improves(replicas, from, to)));
    }

    public boolean improves(List<Integer> replicas, int from, int to) {
        return !replicas.contains(to) && inRackOf(from, replicas) - inRackOf(to, replicas) >= 2;
    }

    /** Whether the replica may move, and the spread is at least as good afterwards. */
    public boolean keeps(List<Integer> replicas, int from, int to) {
        return !replicas.contains(to)
                && (rack(from).equals(rack(to)) || inRackOf(from, replicas) > inRackOf(to, replicas));
    }

    public long inRackOf(int broker, List<Integer> replicas) {
        return replicas.stream()
                .filter(replica -> rack(replica).equals(rack(broker)))
                .count();
    }

    private String rack(int broker) {
        return byBroker.getOrDefault(broker, "");
    }
}

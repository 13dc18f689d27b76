package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the other nodes have answered to one whose disk hangs. Pure.
 *
 * @param answers by broker id; a node that has not answered has none
 */
record DiskComparison(int self, Map<Integer, Answer> answers) {
    enum Answer {
        HEALTHY,
        SLOW
    }

    /** Whether at least half of the brokers that run have a healthy disk. If not, moving partitions would not help. */
    boolean canOthersLead(Collection<BrokerImage> nodes) {
        List<Integer> brokers = nodes.stream()
                .filter(node -> node.role().hasPartitions())
                .filter(node ->
                        node.id() == self || node.state() == BrokerImage.State.ACTIVE || answers.containsKey(node.id()))
                .map(BrokerImage::id)
                .toList();
        return !brokers.isEmpty() && 2 * healthy(brokers) >= brokers.size();
    }

    /** Whether the voters with a healthy disk are a majority. */
    boolean canOthersControl(Set<Integer> voters) {
        return 2 * healthy(voters) > voters.size();
    }

    private long healthy(Collection<Integer> nodes) {
        return nodes.stream()
                .filter(node -> answers.get(node) == Answer.HEALTHY)
                .count();
    }
}

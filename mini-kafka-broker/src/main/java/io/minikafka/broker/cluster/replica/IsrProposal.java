package io.minikafka.broker.cluster.replica;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A leader asks the controller to change the ISR. It counts only if both epochs are still those of the partition.
 *
 * @param isr the members, with the broker epoch under which each of them has caught up
 */
public record IsrProposal(int leaderEpoch, int partitionEpoch, Map<Integer, Long> isr) {
    public IsrProposal {
        isr = Collections.unmodifiableMap(new LinkedHashMap<>(isr)); // in the order of the replicas
    }
}

package io.minikafka.broker.cluster;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.Sender;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the heartbeats of a broker say about its replicas.
 *
 * <p>Threads: the one that starts the broker sets the sources. The cluster's event loop calls the other methods.
 */
public final class ReplicaReports {
    private volatile Supplier<Map<TopicPartition, EpochEnd>> logEnds = Map::of;
    private volatile Supplier<List<TopicPartition>> offline = List::of;
    private volatile Supplier<List<TopicPartition>> damaged = List::of;
    private volatile Set<TopicPartition> lostTails = Set.of();
    private List<TopicPartition> toldTails = List.of(); // in the heartbeat that has no answer yet

    ReplicaReports() {}

    /** Sets where to find the ends of the replicas that have no leader. The controller compares them. */
    public void reportLogEnds(Supplier<Map<TopicPartition, EpochEnd>> ends) {
        logEnds = ends;
    }

    /** Sets where to find the partitions that this broker cannot serve. Others have to lead them. */
    public void reportOffline(Supplier<List<TopicPartition>> partitions) {
        offline = partitions;
    }

    /** Sets where to find the replicas that wait for a repair. Intact ones should lead their partitions. */
    public void reportDamaged(Supplier<List<TopicPartition>> partitions) {
        damaged = partitions;
    }

    /**
     * Sets the replicas whose last records recovery has removed. Others have to lead them. A replica is taken out of the set once
     * the controller knows.
     */
    public void reportLostTails(Set<TopicPartition> partitions) {
        lostTails = partitions;
    }

    /** @param applied must have been read before this call: whoever has applied it may lead what is not lost */
    BrokerHeartbeat.Request heartbeat(Sender sender, long applied, boolean stopping, boolean canVote) {
        toldTails = List.copyOf(lostTails);
        return new BrokerHeartbeat.Request(
                sender,
                applied,
                stopping,
                canVote,
                Stream.concat(offline.get().stream(), toldTails.stream())
                        .distinct()
                        .toList(),
                logEnds.get().entrySet().stream()
                        .map(end -> new BrokerHeartbeat.LogEnd(
                                end.getKey(),
                                end.getValue().epoch(),
                                end.getValue().endOffset()))
                        .toList(),
                damaged.get());
    }

    /** The controller has answered the last heartbeat. */
    void answered() {
        toldTails.forEach(lostTails::remove);
    }
}

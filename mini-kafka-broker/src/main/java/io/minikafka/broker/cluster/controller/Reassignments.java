package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reassigns partitions: when an administrator asks for it, away from brokers that leave, and onto brokers that join. It also
 * returns the leadership of a partition to its preferred replica.
 */
final class Reassignments {
    private static final long PREFERRED_AFTER_MS = 10_000;
    private static final int LEADERS_AT_ONCE = 50;
    private static final int REPLICAS_AT_ONCE = 50;

    /** Each decision looks at all partitions, so a large cluster moves more leaders at once, and needs no more steps than this. */
    private static final int LEADER_STEPS = 20;

    private final Map<TopicPartition, Long> preferableSinceMs = new TreeMap<>();

    private final boolean prefersFirst;
    private final DamagedReplicas damaged;

    /** @param prefersFirst whether the first replica of a partition leads again once it is in sync */
    Reassignments(boolean prefersFirst, DamagedReplicas damaged) {
        this.prefersFirst = prefersFirst;
        this.damaged = damaged;
    }

    static void begin(TopicPartition id, List<Integer> target, boolean mayResize, Draft draft) {
        PartitionImage partition = draft.partition(id);
        if (target.isEmpty() && !partition.isMoving()) {
            throw new BrokerException(
                    ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                    id + " has no move to cancel; if it had one, that has ended");
        }
        if (new HashSet<>(target).size() < target.size()
                || !Placement.brokers(draft).containsAll(target)) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "replicas " + target + " for " + id + "; allowed: different ones of " + Placement.brokers(draft));
        }
        int planned = partition.target().size();
        if (!mayResize && !target.isEmpty() && target.size() != planned) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replicas " + target + " for " + id + "; allowed: " + planned
                            + " replicas, because the request must not change their number");
        }
        if (partition.isMoving()) {
            takeBack(id, partition, draft);
        }
        if (!target.isEmpty()) {
            draft.change(id, change -> change.beginMove(target));
        }
        int replicas = draft.partition(id).target().size();
        // Cancelling the controller's own move chooses nothing.
        if (replicas != planned && (!target.isEmpty() || partition.ownFactor() != PartitionImage.AS_TOPIC)) {
            ReplicationFactors.choose(id, replicas, draft);
        }
        if (!draft.partition(id).isMoving()) {
            ReplicationFactors.merge(id, draft);
        }
    }

    private static void takeBack(TopicPartition id, PartitionImage partition, Draft draft) {
        if (!new PartitionChange(draft.withSharedDefaults(id.topic()), partition).cancelMove()) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    id + " must go on to move: only " + partition.isr() + " have all of its records");
        }
        draft.change(id, PartitionChange::cancelMove);
    }

    /** Lets the first replica lead now. */
    static void preferFirstReplica(TopicPartition id, Draft draft) {
        PartitionImage partition = draft.partition(id);
        int preferred = partition.replicas().get(0);
        if (partition.leader() == preferred) {
            throw new BrokerException(
                    ErrorCode.ELECTION_NOT_NEEDED, "broker " + preferred + " leads " + id + " already");
        }
        if (!partition.isr().contains(preferred) || !draft.isActive(preferred)) {
            throw new BrokerException(
                    ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, "broker " + preferred + " is not in sync for " + id);
        }
        draft.change(id, change -> change.lead(preferred));
    }

    void advance(Set<Integer> voters, Draft draft) {
        draft.partitions((id, partition) -> partition.isMoving() && !damaged.holdsMove(id, partition))
                .forEach(id -> endIfComplete(id, draft));
        adaptReplicas(draft);
        removeEmptyBrokers(voters, draft);
        if (prefersFirst) {
            preferFirstReplicas(draft);
        }
    }

    private static void endIfComplete(TopicPartition id, Draft draft) {
        PartitionChange change = new PartitionChange(draft.withSharedDefaults(id.topic()), draft.partition(id));
        if (change.endMove(draft::isActive)) {
            draft.change(id, moved -> moved.endMove(draft::isActive));
            ReplicationFactors.merge(id, draft);
        }
    }

    /**
     * Starts reassignments for partitions that have too few replicas, or a replica on a broker that leaves. A move to such a broker
     * gets another target, because the broker may never catch up.
     */
    private static void adaptReplicas(Draft draft) {
        int brokers = Placement.staying(draft);
        List<Integer> leaving = draft.brokerIds(BrokerImage::leaving);
        List<TopicPartition> unfit =
                draft.partitions((id, partition) -> !Collections.disjoint(partition.target(), leaving)
                        || (!partition.isMoving()
                                && partition.replicas().size()
                                        < ReplicationFactors.wantedReplicas(id, partition, brokers, draft)));
        if (unfit.isEmpty()) {
            return;
        }
        List<Integer> hosts = Placement.hosts(draft);
        int copying =
                draft.partitions((id, partition) -> isCopying(partition, hosts)).size();
        Map<Integer, Integer> load = Placement.load(draft);
        Map<Integer, Integer> preferred = Placement.preferred(draft);
        unfit.sort(Comparator.comparing(id -> !TopicNames.isInternal(id.topic()))); // all groups need these
        for (TopicPartition id : unfit) {
            if (copying >= REPLICAS_AT_ONCE) {
                return;
            }
            PartitionImage partition = draft.partition(id);
            int wanted = ReplicationFactors.wantedReplicas(id, partition, brokers, draft);
            List<Integer> staying = partition.replicas().stream() // the target, and then the old replicas
                    .filter(replica -> !leaving.contains(replica))
                    .limit(wanted)
                    .toList();
            List<Integer> target = Placement.fill(staying, wanted, hosts, load, draft);
            if (target.size() >= wanted) { // otherwise some brokers are not there yet
                boolean grows = target.size() > partition.replicas().size();
                List<Integer> ordered = grows ? Placement.withLeader(target, preferred) : target;
                ReplicationFactors.remember(id, draft);
                draft.change(id, change -> change.beginMove(ordered));
                copying++;
            }
        }
    }

    /** Moves to a broker that is down must not hold up the others. */
    private static boolean isCopying(PartitionImage partition, List<Integer> hosts) {
        return partition.isMoving() && hosts.stream().anyMatch(partition::isMovingTo);
    }

    /** A removed broker ends its process, so a voter stays while it runs, or while the others may need its vote. */
    private static void removeEmptyBrokers(Set<Integer> voters, Draft draft) {
        List<Integer> leaving = draft.brokerIds(BrokerImage::leaving);
        long reliable = voters.stream()
                .filter(id -> draft.isActive(id) && !leaving.contains(id))
                .count();
        leaving.stream()
                .filter(id -> !voters.contains(id) || (!draft.isActive(id) && 2 * reliable > voters.size()))
                .filter(id -> !Placement.load(draft).containsKey(id))
                .forEach(draft::removeBroker);
    }

    /** Whether {@link #advance} may have something to do later, even if the image stays as it is. */
    boolean isWaiting() {
        return !preferableSinceMs.isEmpty();
    }

    /** The first replica leads again once it has been in the ISR for a while. */
    private void preferFirstReplicas(Draft draft) {
        List<TopicPartition> preferable = draft.partitions((id, partition) -> {
            int preferred = partition.replicas().get(0);
            return partition.leader() != preferred
                    && partition.isr().contains(preferred)
                    && draft.isActive(preferred)
                    && !damaged.has(preferred, id);
        });
        preferableSinceMs.keySet().retainAll(new HashSet<>(preferable));
        preferable.forEach(id -> preferableSinceMs.putIfAbsent(id, draft.nowMs));
        int partitions = draft.topics().values().stream()
                .mapToInt(TopicImage::partitionCount)
                .sum();
        preferable.stream()
                .filter(id -> draft.nowMs - preferableSinceMs.get(id) >= PREFERRED_AFTER_MS)
                .limit(Math.max(LEADERS_AT_ONCE, partitions / LEADER_STEPS))
                .forEach(id -> draft.change(
                        id, change -> change.lead(draft.partition(id).replicas().get(0))));
    }
}

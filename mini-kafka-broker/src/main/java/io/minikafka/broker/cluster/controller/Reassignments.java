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

    static void begin(TopicPartition id, List<Integer> target, Draft draft) {
        PartitionImage partition = draft.partition(id);
        if (target.isEmpty() && !partition.isMoving()) {
            throw new BrokerException(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, id + " does not move");
        }
        if (new HashSet<>(target).size() < target.size()
                || !Placement.brokers(draft).containsAll(target)) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "replicas " + target + " for " + id + "; allowed: different ones of " + Placement.brokers(draft));
        }
        if (partition.isMoving()) {
            takeBack(id, partition, draft);
        }
        if (!target.isEmpty()) {
            keepNumber(draft.topics().get(id.topic()), target.size(), draft);
            draft.change(id, change -> change.beginMove(target));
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

    /**
     * Stores the chosen number of replicas as the topic's replication factor. Otherwise the controller would add or remove
     * replicas again to follow the number of brokers.
     */
    private static void keepNumber(TopicImage topic, int replicas, Draft draft) {
        if ((topic.replicationFactor() == Placement.FOLLOWS_CLUSTER || topic.isInternal())
                && replicas != Placement.replicas(topic, staying(draft))) {
            draft.put(topic.withReplicationFactor(replicas));
        }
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

    void advance(Draft draft) {
        draft.partitions((id, partition) -> partition.isMoving() && !damaged.holdsMove(id, partition))
                .forEach(id -> endIfComplete(id, draft));
        adaptReplicas(draft);
        removeEmptyBrokers(draft);
        if (prefersFirst) {
            preferFirstReplicas(draft);
        }
    }

    private static void endIfComplete(TopicPartition id, Draft draft) {
        PartitionChange change = new PartitionChange(draft.withSharedDefaults(id.topic()), draft.partition(id));
        if (change.endMove(draft::isActive)) {
            draft.change(id, moved -> moved.endMove(draft::isActive));
        }
    }

    /** Starts reassignments for partitions that have too few replicas, or a replica on a broker that leaves. */
    private static void adaptReplicas(Draft draft) {
        int brokers = staying(draft);
        List<Integer> leaving = leaving(draft);
        List<TopicPartition> resting = draft.partitions((id, partition) -> !partition.isMoving()
                && (partition.replicas().size() < wantedReplicas(draft.topics().get(id.topic()), partition, brokers)
                        || !Collections.disjoint(partition.replicas(), leaving)));
        if (resting.isEmpty()) {
            return;
        }
        int reassignments =
                draft.partitions((id, partition) -> partition.isMoving()).size();
        List<Integer> hosts = Placement.hosts(draft);
        Map<Integer, Integer> load = Placement.load(draft);
        Map<Integer, Integer> preferred = Placement.preferred(draft);
        resting.sort(Comparator.comparing(id -> !TopicNames.isInternal(id.topic()))); // all groups need these
        for (TopicPartition id : resting) {
            if (reassignments >= REPLICAS_AT_ONCE) {
                return;
            }
            PartitionImage partition = draft.partition(id);
            List<Integer> staying = partition.replicas().stream()
                    .filter(replica -> !leaving.contains(replica))
                    .toList();
            int wanted = wantedReplicas(draft.topics().get(id.topic()), partition, brokers);
            List<Integer> target = Placement.fill(staying, wanted, hosts, load, draft);
            if (target.size() >= wanted) { // otherwise some brokers are not there yet
                boolean grows = target.size() > partition.replicas().size();
                List<Integer> ordered = grows ? Placement.withLeader(target, preferred) : target;
                draft.change(id, change -> change.beginMove(ordered));
                reassignments++;
            }
        }
    }

    /** @param brokers how many brokers accept replicas */
    private static int wantedReplicas(TopicImage topic, PartitionImage partition, int brokers) {
        if (topic.replicationFactor() == Placement.FOLLOWS_CLUSTER) {
            return Placement.replicas(topic, brokers);
        }
        int kept = Math.min(partition.replicas().size(), brokers);
        return topic.isInternal() ? Math.max(kept, Placement.replicas(topic, brokers)) : kept;
    }

    private static int staying(Draft draft) {
        return (int) draft.brokers().values().stream()
                .filter(Placement::takesReplicas)
                .count();
    }

    private static List<Integer> leaving(Draft draft) {
        return draft.brokers().values().stream()
                .filter(BrokerImage::leaving)
                .map(BrokerImage::id)
                .toList();
    }

    private static void removeEmptyBrokers(Draft draft) {
        leaving(draft).stream()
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

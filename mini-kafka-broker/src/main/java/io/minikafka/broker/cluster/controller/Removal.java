package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckRemoval;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a broker may leave the cluster. The removal and its dry run share these rules. */
public final class Removal {
    private static final int FEWEST_VOTERS = 3; // of which one may fail

    private final BrokerImage broker;
    private final Draft draft;
    private final List<Integer> hosts; // the other brokers that stay, running or not

    private Removal(int id, Draft draft) {
        this.broker = BrokerTable.registered(draft.brokers(), id);
        this.draft = draft;
        this.hosts = staying(NodeRole::hasPartitions);
    }

    static void begin(int id, DataLoss loss, ReportedDamage damage, Draft draft) {
        Removal removal = new Removal(id, draft);
        removal.check(loss, damage);
        draft.put(removal.broker.leave());
        for (TopicPartition partition : removal.waitingRepairs(damage)) {
            ReplicationFactors.remember(partition, draft);
            draft.change(partition, change -> change.giveUp(id));
        }
    }

    /**
     * Returns what the removal would do.
     *
     * @throws BrokerException if the controller would refuse it
     */
    public static CheckRemoval.Result preview(
            MetadataImage image, ReportedDamage damage, CheckRemoval.Request request) {
        Removal removal = new Removal(request.brokerId, new Draft(image, 0));
        removal.check(request.loseData ? DataLoss.ACCEPTED : DataLoss.REFUSED, damage);
        return removal.consequences(damage);
    }

    private void check(DataLoss loss, ReportedDamage damage) {
        List<TopicPartition> waiting = waitingRepairs(damage);
        if (loss != DataLoss.ACCEPTED && !waiting.isEmpty()) {
            throw refusedLoss("it is down, and the other in-sync replicas of " + PartitionNames.of(waiting)
                    + " wait for a repair");
        }
        if (broker.leaving()) {
            return;
        }
        requireAnother(NodeRole::hasPartitions, "broker");
        requireAnother(NodeRole::mayVote, "controller");
        if (draft.isActive(broker.id())) {
            requireMajority();
            requireRunningCopies();
        } else if (loss == DataLoss.REFUSED) {
            requireOtherCopies();
        }
    }

    /** The moves of these partitions would wait for a repair, and the repair for an answer of this broker. */
    private List<TopicPartition> waitingRepairs(ReportedDamage damage) {
        return draft.isActive(broker.id()) ? List.of() : damage.dependingOn(broker.id(), draft);
    }

    private void requireAnother(Predicate<NodeRole> role, String name) {
        if (role.test(broker.role()) && staying(role).isEmpty()) {
            throw refusal("no other " + name + " stays");
        }
    }

    private void requireMajority() {
        List<Integer> candidates = staying(NodeRole::mayVote);
        if (broker.role().mayVote() && 2 * running(candidates) <= candidates.size()) {
            throw refusal("no majority of the remaining nodes " + candidates + " runs to elect a controller"
                    + remedy(candidates));
        }
    }

    /** A running replica is not given up in favour of a broker that is down. */
    private void requireRunningCopies() {
        List<TopicPartition> weakened = ownPartitions(id -> {
            PartitionImage partition = draft.partition(id);
            int afterwards =
                    Math.min(running(hosts), wanted(id) - down(kept(partition)).size());
            return afterwards < Math.min(wanted(id), running(partition.target()));
        });
        if (!weakened.isEmpty()) {
            throw refusal("too few replicas of " + PartitionNames.of(weakened) + " would run" + remedy(hosts));
        }
    }

    private void requireOtherCopies() {
        List<TopicPartition> lost = ownPartitions(id -> {
            List<Integer> complete = mostComplete(draft.partition(id));
            return complete.contains(broker.id())
                    && complete.stream().noneMatch(replica -> hosts.contains(replica) || draft.isActive(replica));
        });
        if (!lost.isEmpty()) {
            throw refusedLoss("it is down and has the only complete replica of " + PartitionNames.of(lost));
        }
    }

    private static List<Integer> mostComplete(PartitionImage partition) {
        List<Integer> complete = Stream.concat(partition.isr().stream(), partition.elr().stream())
                .toList();
        return complete.isEmpty() ? partition.lastIsr() : complete;
    }

    private CheckRemoval.Result consequences(ReportedDamage damage) {
        List<TopicPartition> dropped = ownPartitions(id -> {
            PartitionImage partition = draft.partition(id);
            List<Integer> kept = kept(partition);
            return wanted(id) <= kept.size() && kept.stream().noneMatch(partition.adding()::contains);
        });
        List<String> warnings = new ArrayList<>();
        List<TopicPartition> waiting = waitingRepairs(damage);
        if (!waiting.isEmpty()) {
            warnings.add("the other in-sync replicas of " + PartitionNames.of(waiting)
                    + " are damaged; the records that none of them has are lost");
        }
        if (!dropped.isEmpty()) {
            warnings.add("no other broker takes its replicas of " + PartitionNames.of(dropped)
                    + "; until a broker joins, these partitions have fewer copies, and acks=all may wait for only one");
        }
        if (broker.role().mayVote() && staying(NodeRole::mayVote).size() < FEWEST_VOTERS) {
            warnings.add("only one voter remains; while it is down, the cluster has no controller");
        }
        List<Integer> down = down(staying(role -> true));
        if (!down.isEmpty()) {
            warnings.add("the brokers " + down + " are down; the removal may wait until they are started or removed");
        }
        return new CheckRemoval.Result(ownPartitions(id -> true).size() - dropped.size(), dropped.size(), warnings);
    }

    private List<TopicPartition> ownPartitions(Predicate<TopicPartition> condition) {
        return draft.partitions((id, partition) -> partition.replicas().contains(broker.id()) && condition.test(id));
    }

    private int wanted(TopicPartition id) {
        return ReplicationFactors.wantedReplicas(id, draft.partition(id), hosts.size(), draft);
    }

    private List<Integer> kept(PartitionImage partition) {
        return partition.target().stream().filter(hosts::contains).toList();
    }

    private List<Integer> staying(Predicate<NodeRole> role) {
        return draft.brokerIds(other -> other.id() != broker.id() && !other.leaving() && role.test(other.role()));
    }

    private List<Integer> down(List<Integer> brokers) {
        return brokers.stream().filter(id -> !draft.isActive(id)).toList();
    }

    private int running(List<Integer> brokers) {
        return brokers.size() - down(brokers).size();
    }

    private String remedy(List<Integer> needed) {
        return "; first start or remove the brokers that are down: " + down(needed);
    }

    private BrokerException refusedLoss(String reason) {
        return refusal(
                reason + "; start it again, or give up the records that only it has with \"mini-kafka cluster remove "
                        + broker.id() + " --lose-data\"");
    }

    private BrokerException refusal(String reason) {
        return new BrokerException(
                ErrorCode.KAFKA_INVALID_REQUEST, "broker " + broker.id() + " cannot leave: " + reason);
    }
}

package io.minikafka.broker.metadata;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicas of a partition, as the controller has decided. All numbers of replicas are broker ids.
 *
 * @param replicas the preferred leader first; contains {@code adding} and {@code removing} while the partition moves
 * @param isr the replicas that have all records below the high watermark, also in the future
 * @param elr eligible leaders: not in the ISR, but the high watermark has not advanced without them
 * @param lastIsr who has lost the unsynced end of the log since the partition has had a leader
 * @param leader {@link #NO_LEADER} if there is none
 * @param leaderEpoch rises with each election, and when replicas leave
 * @param partitionEpoch rises with each change
 * @param lossyEpoch the leader epoch of the last election that may have lost committed records, or -1
 * @param ownFactor the replication factor of this partition, if it differs from that of its topic; otherwise {@link #AS_TOPIC}
 */
public record PartitionImage(
        List<Integer> replicas,
        List<Integer> adding,
        List<Integer> removing,
        List<Integer> isr,
        List<Integer> elr,
        List<Integer> lastIsr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        int lossyEpoch,
        int ownFactor) {
    public static final int NO_LEADER = -1;
    public static final int AS_TOPIC = 0;

    /** The partition of a broker without a cluster. Nothing is stored about it, and its leader epoch is 0. */
    static final PartitionImage WITHOUT_CLUSTER = new PartitionImage(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), NO_LEADER, 0, 0, -1, AS_TOPIC);

    /** A new partition: all {@code replicas} are in sync, and the first one leads. */
    public static PartitionImage create(List<Integer> replicas) {
        return new PartitionImage(
                replicas, List.of(), List.of(), replicas, List.of(), List.of(), replicas.get(0), 0, 0, -1, AS_TOPIC);
    }

    /** The same in another leader epoch. */
    public PartitionImage inEpoch(int newEpoch) {
        return new PartitionImage(
                replicas, adding, removing, isr, elr, lastIsr, leader, newEpoch, partitionEpoch, lossyEpoch, ownFactor);
    }

    /** The next image after a member has left the ISR. It is a part of the metadata format, so it must never change. */
    public PartitionImage without(int member, int newLeader) {
        List<Integer> rest = new ArrayList<>(isr);
        rest.remove(Integer.valueOf(member));
        int epoch = newLeader == leader ? leaderEpoch : leaderEpoch + 1;
        return new PartitionImage(
                replicas,
                adding,
                removing,
                rest,
                elr,
                lastIsr,
                newLeader,
                epoch,
                partitionEpoch + 1,
                lossyEpoch,
                ownFactor);
    }

    /**
     * The same on brokers that a client has chosen.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_REPLICA_ASSIGNMENT} if it names none, or one twice
     */
    public static PartitionImage chosen(List<Integer> brokers) {
        if (brokers.isEmpty() || brokers.stream().distinct().count() != brokers.size()) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "a partition is assigned to the brokers " + brokers + "; allowed: one or more different ones");
        }
        return create(brokers);
    }

    /** The replication factor that applies to this partition. */
    public int factor(int ofTopic) {
        return ownFactor == AS_TOPIC ? ofTopic : ownFactor;
    }

    /** Whether replicas are being added or removed. */
    public boolean isMoving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** The replicas that the partition has when its move has ended. */
    public List<Integer> target() {
        return removing.isEmpty()
                ? replicas
                : replicas.stream().filter(id -> !removing.contains(id)).toList();
    }

    /** Whether the broker is a new replica that has not caught up yet. */
    public boolean isMovingTo(int broker) {
        return adding.contains(broker) && !isr.contains(broker);
    }

    public PartitionImage {
        replicas = List.copyOf(replicas);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        lastIsr = List.copyOf(lastIsr);
    }
}

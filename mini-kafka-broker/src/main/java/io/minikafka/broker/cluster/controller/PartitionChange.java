package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The next image of a partition while the controller decides about it. Keeps the rules that connect its fields. */
final class PartitionChange {
    private final TopicImage topic;
    private final PartitionImage before;
    private List<Integer> replicas;
    private List<Integer> adding;
    private List<Integer> removing;
    private List<Integer> isr;
    private List<Integer> elr;
    private List<Integer> lastIsr;
    private int leader;
    private int leaderEpoch;
    private int lossyEpoch;
    private int ownFactor;

    PartitionChange(TopicImage topic, PartitionImage before) {
        this.topic = topic;
        this.before = before;
        replicas = before.replicas();
        adding = before.adding();
        removing = before.removing();
        isr = before.isr();
        elr = before.elr();
        lastIsr = before.lastIsr();
        leader = before.leader();
        leaderEpoch = before.leaderEpoch();
        lossyEpoch = before.lossyEpoch();
        ownFactor = before.ownFactor();
    }

    /**
     * Sets the ISR. Who leaves it stays eligible as leader if the ISR is too small now: the high watermark does not advance
     * without them.
     */
    void setIsr(List<Integer> members) {
        List<Integer> eligible = replicas.stream()
                .filter(id -> !members.contains(id) && (isr.contains(id) || elr.contains(id)))
                .toList();
        isr = replicas.stream().filter(members::contains).toList();
        elr = isr.size() < minInsyncReplicas() ? eligible : List.of();
    }

    private int minInsyncReplicas() {
        return topic.minInsyncReplicas(replicas.size() - adding.size());
    }

    void removeFromIsr(int broker) {
        setIsr(without(isr, broker));
    }

    /** The broker may lack committed records, so it must not lead because it was in sync before. */
    void lostTail(int broker) {
        if (isr.contains(broker) || elr.contains(broker)) {
            lastIsr = with(lastIsr, broker);
        }
        removeFromIsr(broker);
        elr = without(elr, broker);
    }

    /** Elects a leader if the partition has none that can lead: a member of the ISR, or else an eligible one. */
    void elect(IntPredicate canLead) {
        if (!isr.contains(leader) || !canLead.test(leader)) {
            lead(first(isr, canLead));
        }
    }

    private int first(List<Integer> members, IntPredicate canLead) {
        return Stream.of(members, elr)
                .flatMap(from -> replicas.stream().filter(from::contains))
                .filter(canLead::test)
                .findFirst()
                .orElse(PartitionImage.NO_LEADER);
    }

    /** Begins a new leader epoch. */
    void lead(int newLeader) {
        if (newLeader == PartitionImage.NO_LEADER && leader == newLeader) {
            return;
        }
        leader = newLeader;
        leaderEpoch = before.leaderEpoch() + 1;
        if (newLeader != PartitionImage.NO_LEADER && !isr.contains(newLeader)) {
            setIsr(with(isr, newLeader));
        }
    }

    /** Lets a replica lead that may lack committed records. */
    void leadWithLoss(int newLeader) {
        isr = List.of();
        elr = List.of();
        lead(newLeader);
        lossyEpoch = leaderEpoch;
    }

    void setOwnFactor(int factor) {
        ownFactor = factor;
    }

    /** Drops a replica that is down without waiting for a successor. New replicas that are in sync count as old ones from now on. */
    void giveUp(int broker) {
        replicas = without(replicas, broker);
        adding = adding.stream().filter(id -> id != broker && !isr.contains(id)).toList();
        // If it was part of a move's target, no old replica may be deleted in its favour.
        removing = removing.contains(broker) ? without(removing, broker) : List.of();
        removeFromIsr(broker);
        lead(leader);
    }

    /** A move that is under way gets a new target. Its new replicas stay until it ends, even if the target lacks them. */
    void beginMove(List<Integer> target) {
        adding = Stream.concat(adding.stream(), target.stream().filter(id -> !replicas.contains(id)))
                .toList();
        removing = replicas.stream().filter(id -> !target.contains(id)).toList();
        replicas = Stream.concat(target.stream(), removing.stream()).toList();
    }

    /**
     * Ends a move if the new replicas have caught up, and no replica in sync is given up for one that is behind.
     *
     * <p>Replicas that leave are deleted, so a new leader epoch begins: in the old
     * one, a broker that has not heard of this yet could join the ISR again, and then delete what it has.
     *
     * @param canFollow a move that deletes nothing does not wait for a new replica that cannot
     * @return whether it has ended
     */
    boolean endMove(IntPredicate canFollow) {
        List<Integer> target =
                replicas.stream().filter(id -> !removing.contains(id)).toList();
        List<Integer> staying = isr.stream().filter(target::contains).toList();
        long oldInSync = isr.stream().filter(id -> !adding.contains(id)).count();
        boolean caughtUp = staying.size() >= Math.min(target.size(), oldInSync)
                && target.stream()
                        .filter(adding::contains)
                        .allMatch(id -> isr.contains(id) || (removing.isEmpty() && !canFollow.test(id)));
        if (!caughtUp || staying.size() < topic.minInsyncReplicas(target.size())) {
            return false;
        }
        keep(target, staying, !removing.isEmpty());
        return true;
    }

    /** Takes back a move. Returns false, and changes nothing, if too few of the old replicas have all records. */
    boolean cancelMove() {
        List<Integer> old = replicas.stream().filter(id -> !adding.contains(id)).toList();
        List<Integer> staying = isr.stream().filter(old::contains).toList();
        if (staying.size() < topic.minInsyncReplicas(old.size())) {
            return false;
        }
        keep(old, staying, !adding.isEmpty());
        return true;
    }

    private void keep(List<Integer> target, List<Integer> staying, boolean othersLeave) {
        replicas = target;
        adding = List.of();
        removing = List.of();
        setIsr(staying);
        if (othersLeave) {
            lead(leader);
        }
    }

    /** The next image, with a higher partition epoch. */
    PartitionImage build() {
        return new PartitionImage(
                replicas,
                adding,
                removing,
                isr,
                elr,
                leader == PartitionImage.NO_LEADER ? lastIsr : List.of(),
                leader,
                leaderEpoch,
                before.partitionEpoch() + 1,
                lossyEpoch,
                ownFactor);
    }

    private static List<Integer> with(List<Integer> members, int broker) {
        return Stream.concat(members.stream().filter(id -> id != broker), Stream.of(broker))
                .toList();
    }

    private static List<Integer> without(List<Integer> members, int broker) {
        return members.stream().filter(id -> id != broker).toList();
    }
}

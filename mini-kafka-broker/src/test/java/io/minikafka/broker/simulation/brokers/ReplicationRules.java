package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import java.util.stream.Stream;

/** What must hold throughout a run. A breach fails it at once, although a record is lost only if further faults follow. */
record ReplicationRules(SimulatedCluster cluster) {
    private static final int INTERVAL_MS = 200;

    void enforce() {
        cluster.quorum()
                .onDecision((before, after) -> cluster.spawn(() -> {
                    checkDecision(before, after);
                    Operations.checkMovesKeepCopies(before, after);
                    checkCandidates();
                }));
        cluster.clients().loop().later(INTERVAL_MS, this::keepChecking);
    }

    private void keepChecking() {
        checkCandidates();
        cluster.clients().loop().later(INTERVAL_MS, this::keepChecking);
    }

    /** Each replica that could be elected has all records that clients know as committed. */
    private void checkCandidates() {
        cluster.clients().committedEnds().forEach((id, end) -> {
            PartitionImage partition = cluster.partition(id);
            Stream.concat(partition.isr().stream(), partition.elr().stream())
                    .map(cluster::machine)
                    .filter(machine -> machine.isUp() && !machine.isDamaged())
                    .forEach(machine -> check(
                            machine.endOffset(id) >= end,
                            machine,
                            "could lead",
                            id,
                            "but ends before the committed offset",
                            end - 1 + ":",
                            partition));
        });
    }

    private static void checkDecision(MetadataImage before, MetadataImage after) {
        for (TopicImage topic : before.topics().values()) {
            for (TopicPartition id : topic.partitions()) {
                PartitionImage old = topic.replicas().get(id.partition());
                PartitionImage next = after.existing(id.topic()).replicas().get(id.partition());
                checkEpochs(id, old, next);
                check(
                        next.leader() == PartitionImage.NO_LEADER || next.isr().contains(next.leader()),
                        id,
                        "has a leader outside its ISR:",
                        next);
                for (int member : next.isr()) {
                    BrokerImage broker = after.brokers().get(member);
                    check(broker != null && broker.state() == BrokerImage.State.ACTIVE, id, "has in its ISR", broker);
                }
            }
        }
    }

    /** A needless epoch would interrupt all clients of the partition. */
    private static void checkEpochs(TopicPartition id, PartitionImage old, PartitionImage next) {
        boolean needsEpoch = next.leader() != old.leader();
        boolean mayHaveEpoch = needsEpoch
                || next.partitionEpoch() > old.partitionEpoch() + 1 // several changes at once
                || !next.replicas().containsAll(old.replicas());
        check(
                next.leaderEpoch() == old.leaderEpoch()
                        ? !needsEpoch
                        : mayHaveEpoch && next.leaderEpoch() > old.leaderEpoch(),
                id,
                "gets the wrong leader epoch, from",
                old,
                "to",
                next);
    }
}

package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.simulation.Mutant;
import java.util.stream.Stream;

/** Broken rules of the controller, the replicas and the coordinators, by the faults that reveal them. */
final class ReplicationMutants {
    private static final String CHANGE = "cluster/controller/PartitionChange.java";
    private static final String TABLE = "cluster/controller/BrokerTable.java";
    private static final String ISR = "cluster/controller/IsrChanges.java";
    private static final String LEADER = "cluster/replica/LeaderState.java";
    private static final String FOLLOWER = "cluster/replica/FollowerState.java";

    private ReplicationMutants() {}

    static Stream<Mutant> inOutages() {
        return Stream.of(
                new Mutant(
                        "the high watermark advances with too small an ISR (KIP-966)",
                        LEADER,
                        "return; // the eligible",
                        "// the eligible",
                        0),
                new Mutant(
                        "a follower joins the ISR below the high watermark",
                        LEADER,
                        "follower.position >= highWatermark.offset() &&",
                        "",
                        0),
                new Mutant(
                        "the leader compares no epochs (KIP-101)",
                        LEADER,
                        "own.epoch() < fetch.lastEpoch() || own.endOffset() < fetch.offset()",
                        "false",
                        0),
                new Mutant(
                        "a follower believes a high watermark after its log",
                        FOLLOWER,
                        "Math.min(leadersHighWatermark, log.endOffset())",
                        "leadersHighWatermark",
                        0),
                new Mutant("a fenced broker joins the ISR (KIP-841)", ISR, "&& draft.isActive(id)", "", 0),
                new Mutant(
                        "a new epoch begins when a follower leaves the ISR (KAFKA-15021)",
                        CHANGE,
                        "isr = replicas.stream().filter(members::contains).toList();",
                        "leaderEpoch = before.leaderEpoch() + (members.containsAll(isr) ? 0 : 1);\n"
                                + "        isr = replicas.stream().filter(members::contains).toList();",
                        0),
                new Mutant(
                        "eligible leaders stay eligible when the ISR is large enough",
                        CHANGE,
                        "isr.size() < minInsyncReplicas() ? eligible : List.of()",
                        "eligible",
                        0),
                new Mutant(
                        "an election does not begin a new epoch",
                        CHANGE,
                        "leaderEpoch = before.leaderEpoch() + 1;",
                        "",
                        0),
                new Mutant(
                        "a move ends before enough new replicas have caught up",
                        CHANGE,
                        "!caughtUp || staying.size() < topic.minInsyncReplicas(target.size())",
                        "false",
                        0),
                new Mutant(
                        "the offsets of a transaction survive its abort",
                        "group/offsets/GroupOffsets.java",
                        "if (committed && topicExists(partition, one.getValue())) {",
                        "if (topicExists(partition, one.getValue())) {",
                        0));
    }

    static Stream<Mutant> inChurn() {
        return Stream.of(
                new Mutant(
                        "the high watermark does not wait for proposed members",
                        LEADER,
                        "|| proposed.contains(replica)",
                        "",
                        3),
                new Mutant(
                        "the leader compares only offsets (KIP-279)",
                        LEADER,
                        "own.epoch() < fetch.lastEpoch() ||",
                        "",
                        4),
                new Mutant(
                        "the follower truncates only to where the leader's epoch ends (KIP-279)",
                        FOLLOWER,
                        "Math.min(diverging.endOffset(), log.endOf(diverging.epoch()).endOffset())",
                        "diverging.endOffset()",
                        4));
    }

    static Stream<Mutant> inWorstReturns() {
        return Stream.of(
                new Mutant(
                        "a broker may lead that has lost unsynced records",
                        TABLE,
                        "partition.lostTail(id)",
                        "partition.removeFromIsr(id)",
                        0),
                new Mutant(
                        "any replica may lead",
                        CHANGE,
                        "Stream.of(members, elr)",
                        "Stream.of(members, elr, replicas)",
                        0));
    }
}

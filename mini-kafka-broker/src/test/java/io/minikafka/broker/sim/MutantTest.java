package io.minikafka.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.Mutant;
import io.minikafka.broker.simulation.Mutant.Edit;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one rule of replication at a time. These need races that the simulation of whole brokers meets too seldom. */
@Tag("mutant")
final class MutantTest {
    private static final int SEEDS = 2_000;
    private static final String TABLE = "cluster/controller/BrokerTable.java";
    private static final String ISR = "cluster/controller/IsrChanges.java";
    private static final String LEADER = "cluster/replica/LeaderState.java";
    private static final String FOLLOWER = "cluster/replica/FollowerState.java";

    static Stream<Mutant> mutants() {
        return Stream.of(
                new Mutant(
                        "a follower joins the ISR before it has the start of the epoch",
                        LEADER,
                        "&& follower.position >= epochStart",
                        "",
                        729),
                new Mutant(
                        "the follower truncates to its high watermark",
                        FOLLOWER,
                        "Math.min(diverging.endOffset(), log.endOf(diverging.epoch()).endOffset())",
                        "highWatermark.offset()",
                        4),
                new Mutant(
                        "the leader does not know the end of its last epoch (KAFKA-7415)",
                        LEADER,
                        "return Optional.of(own);",
                        "return Optional.of(own.epoch() == log.lastEpoch() ? new EpochEnd(own.epoch(), 0) : own);",
                        1),
                new Mutant(
                        "a follower keeps an epoch in which it has led and written nothing (KAFKA-10706)",
                        List.of(
                                new Edit(
                                        "log/LogWriter.java",
                                        "epochs.truncate(view.logEndOffset()); // one without records",
                                        "// one without records"),
                                new Edit("log/LogManager.java", "log.epochs().removeUnused();", "")),
                        150,
                        Disks.EACH),
                new Mutant(
                        "the leader does not check the leader epoch of a fetch (KIP-320)",
                        LEADER,
                        "requireEpoch(fetch.leaderEpoch());",
                        "",
                        13412),
                new Mutant(
                        "a refusal counts though an earlier proposal was not answered",
                        LEADER,
                        "if (!answerWasLost) {",
                        "if (true) {",
                        704),
                new Mutant(
                        "a follower whose epochs are all deleted is taken as equal",
                        LEADER,
                        "!hasCommonEpoch ||",
                        "",
                        1346),
                new Mutant(
                        "a new leader tells an old end of the partition (KIP-207)",
                        LEADER,
                        "highWatermark.offset() < epochStart",
                        "false",
                        13),
                new Mutant(
                        "the ISR changes without comparing partition epochs",
                        ISR,
                        "partition.partitionEpoch() != request.proposal().partitionEpoch()",
                        "false",
                        246),
                new Mutant(
                        "a broker joins the ISR for what it had before it started again (KIP-903)",
                        ISR,
                        "&& draft.brokers().get(id).epoch() == epoch",
                        "",
                        421),
                new Mutant(
                        "a broker is active only when it has all metadata (KAFKA-13959)",
                        TABLE,
                        "request.version() >= broker.epoch()",
                        "request.version() >= draft.nextVersion() - 1",
                        6),
                new Mutant(
                        "entries of a deposed controller are applied",
                        "metadata/MetadataEntry.java",
                        "base != image.version()",
                        "false",
                        5),
                new Mutant(
                        "a coordinator answers before its records are committed",
                        "coordinator/CoordinatorThread.java",
                        "failure == null ? Futures.guarded(answer.settled()) : SETTLED",
                        "SETTLED",
                        55),
                new Mutant(
                        "groups are not loaded again in a new leader epoch",
                        "coordinator/CoordinatorRuntime.java",
                        "now.log.leaderEpoch() >= leaderEpoch",
                        "now.log.leaderEpoch() >= 0",
                        50));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void theSimulationFinds(Mutant mutant) throws IOException, ReflectiveOperationException {
        Optional<String> found = mutant.found(ClusterSeed.class, SEEDS);

        System.out.println(mutant + ": " + found.orElse("not found"));
        assertThat(found).as(mutant.name()).isPresent();
    }
}

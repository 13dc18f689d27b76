package io.minikafka.broker.feature.queue.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.simulation.Mutant;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one rule of queues at a time. The simulation must find each, by an invariant. */
@Tag("mutant")
final class QueueMutantsTest {
    private static final int SEEDS = 2_000;

    static Stream<Mutant> mutants() {
        return Stream.of(
                mutant(
                        "a confirmation before it is settled",
                        "QueuePartition",
                        "return settlement.round();",
                        "return 0;",
                        0),
                mutant(
                        "a key is freed before that is settled",
                        "Outcomes",
                        "settlement.change(run, State.FINISHING, 0);",
                        "settlement.change(run, State.FINISHING, 0); runs.remove(run, 0);",
                        0),
                mutant(
                        "deletion before it is settled",
                        "QueuePartition",
                        "settlement.stored().finishedBefore(log)",
                        "hasBegun() ? runs.oldestOr(next) : -1",
                        32),
                mutant(
                        "a redelivery before the failure is settled",
                        "Settlement",
                        "unwritten.add(run);",
                        "unwritten.add(run); if (state == State.FAILING && !run.isDead()) runs.schedule(run, 0);",
                        2),
                mutant("no check of the owner", "StoredQueue", "checkOwner(write.owner());", "", 17),
                mutant(
                        "a skipped write is accepted",
                        "StoredQueue",
                        "write.number() != head.write() + 1",
                        "write.number() < head.write()",
                        604),
                mutant(
                        "no cut after a lost tail",
                        "QueuePartition",
                        "position.nextIn(log)",
                        "Math.min(position.next(), log.endOffset())",
                        168),
                mutant(
                        "deletion without the cut",
                        "Position",
                        "Math.min(start, nextIn(log))",
                        "Math.min(start, log.endOffset())",
                        256),
                mutant(
                        "a deposed leader stores the epoch of its successor",
                        "Settlement",
                        "Math.min(epoch, loaded.leaderEpoch())",
                        "epoch",
                        1112),
                mutant(
                        "a freed slot keeps its page",
                        "LivePages",
                        "bySlot.put(stored.slot(), stored);",
                        "if (!stored.isFree()) bySlot.put(stored.slot(), stored);",
                        0),
                mutant("an old receipt is accepted", "LiveRun", " && claim.holder() == holder", "", 15),
                mutant(
                        "finished before the copy",
                        "QueuePartition",
                        "runs.move(run, State.COPYING, 0);",
                        "outcomes.finish(run);",
                        0),
                mutant(
                        "the start is not stored",
                        "QueuePartition",
                        "queue.next != position.next() || position.epoch() < 0",
                        "position.hasBegun() && queue.next != position.next()",
                        0),
                mutant("a record dies of another one's crash", "Outcomes", "run.claim.isAlone() || ", "true || ", 0),
                mutant(
                        "a record that crashes its worker alone never dies",
                        "Outcomes",
                        "run.claim.isAlone() || ",
                        "",
                        0),
                mutant(
                        "later records of a worker are not noticed",
                        "QueuePartition",
                        "run.claim = new Claim(holder, run.records, false, Claim.Others.POSSIBLE);",
                        "",
                        0),
                mutant(
                        "a suspect goes to any worker",
                        "Unfinished",
                        "run.failures < deliveryLimit ? State.READY : State.SUSPECT",
                        "State.READY",
                        0),
                mutant(
                        "no wake-up for a due record",
                        "QueuePartition",
                        "runs.waiting.isEmpty() ? Long.MAX_VALUE : runs.waiting.first().untilMs",
                        "Long.MAX_VALUE",
                        0));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void theSimulationFinds(Mutant mutant) throws IOException, ReflectiveOperationException {
        Optional<String> found = mutant.found(QueueSimulation.class, SEEDS);

        System.out.println(mutant + ": " + found.orElse("not found"));
        assertThat(found).as(mutant.name()).get().asString().doesNotContain("Throws");
    }

    private static Mutant mutant(String name, String type, String rule, String broken, long firstSeed) {
        return new Mutant(name, "feature/queue/core/" + type + ".java", rule, broken, firstSeed);
    }
}

package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.simulation.Mutant;
import io.minikafka.broker.simulation.Mutant.Edit;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one rule of transactions at a time. The simulation must find each. */
@Tag("mutant")
final class TransactionMutantsTest {
    private static final int SEEDS = 2_000;
    private static final String COORDINATOR = "transaction/";
    private static final String LOG = "log/";

    static Stream<Mutant> mutants() {
        return Stream.of(
                new Mutant(
                        "markers before the outcome is settled",
                        COORDINATOR + "MarkerRun.java",
                        "CompletableFuture<Void> settling = settled.get();",
                        "CompletableFuture<Void> settling = CompletableFuture.completedFuture(null);",
                        12),
                new Mutant(
                        "endTransaction without a check of the epoch",
                        COORDINATOR + "TransactionRules.java",
                        "if (!isCurrent) {",
                        "if (false) {",
                        1),
                new Mutant("no guard", LOG + "producer/ProducerRules.java", "&& brought.number() == guard", "", 160),
                new Mutant(
                        "a guard without epoch",
                        List.of(
                                new Edit(
                                        LOG + "producer/ProducerStates.java",
                                        "state.get().isOpen() && state.get().epoch() == epoch",
                                        "state.get().isOpen()"),
                                new Edit(
                                        LOG + "producer/ProducerRules.java",
                                        "if (open && batch.producerEpoch() > state.get().epoch()) {",
                                        "if (false) {")),
                        16,
                        1),
                new Mutant(
                        "a repeated marker is refused",
                        LOG + "producer/ProducerRules.java",
                        "        return known.isOpen();\n",
                        """
                                if (!known.isOpen()) {
                                    throw notEnded(marker);
                                }
                                return true;
                            }

                            private BrokerException notEnded(TransactionMarker marker) {
                                return new BrokerException(ErrorCode.INVALID_TXN_STATE, "" + marker);
                        """,
                        2),
                new Mutant(
                        "a late marker is accepted",
                        LOG + "producer/ProducerRules.java",
                        "|| (known.isOpen() && !marker.ends(known.epoch()))",
                        "",
                        27),
                new Mutant(
                        "producers with an open transaction expire",
                        LOG + "producer/ProducerState.java",
                        "durationMs && !isOpen()",
                        "durationMs",
                        8),
                new Mutant(
                        "the last stable offset ignores the high watermark",
                        LOG + "segment/OpenTransactions.java",
                        "if (transaction.markerOffset() >= highWatermark) {\n                return Math.min(",
                        "if (!transaction.isEnded()) {\n                return Math.min(",
                        65),
                new Mutant(
                        "compaction replaces records by aborted ones",
                        LOG + "cleaner/Compaction.java",
                        "!transactions.isAborted(batch.get())",
                        "(!transactions.isAborted(batch.get()) || true)",
                        350),
                new Mutant(
                        "compaction removes a marker before its records",
                        LOG + "cleaner/CompactionFilter.java",
                        "transactions.hasBatches(marker) || isLastOfProducer(marker)",
                        "isLastOfProducer(marker)",
                        250),
                new Mutant(
                        "compaction knows the aborted transactions of the cleaned part only",
                        LOG + "cleaner/Compaction.java",
                        "RecordBatch batch = source.next().orElseThrow();\n",
                        """
                        RecordBatch batch = source.next().orElseThrow();
                        if (batch.baseOffset() >= endOffset) {
                            transactions.begin(List.of());
                        }
                        """,
                        250),
                new Mutant(
                        "the epoch is raised twice",
                        COORDINATOR + "ProducerEpochs.java",
                        "return new ProducerEpochs(ofNextTransaction(), last,",
                        "return new ProducerEpochs(next.equals(ProducerIdAndEpoch.NONE) ? current.next() : next, last,",
                        2),
                new Mutant(
                        "compaction begins a segment again with what is left of its aborted transactions",
                        LOG + "cleaner/Compaction.java",
                        "        transactions.beginAgain();\n",
                        "",
                        50),
                new Mutant(
                        "records are appended before their partition joins",
                        COORDINATOR + "TransactionCoordinator.java",
                        "            return joinPermitted(access, sender, partitions);\n",
                        """
                                    joinPermitted(access, sender, partitions);
                                    return CompletableFuture.completedFuture(null);
                        """,
                        2),
                new Mutant(
                        "no check of open transactions after the end of the logs was lost",
                        COORDINATOR + "OpenTransactionCheck.java",
                        "partitions.openForLong()",
                        "CompletableFuture.completedFuture(List.<Found>of())",
                        35));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void theSimulationFinds(Mutant mutant) throws IOException, ReflectiveOperationException {
        Optional<String> found = mutant.found(TransactionSeed.class, SEEDS);

        System.out.println(mutant + ": " + found.orElse("not found"));
        assertThat(found).as(mutant.name()).isPresent();
    }
}

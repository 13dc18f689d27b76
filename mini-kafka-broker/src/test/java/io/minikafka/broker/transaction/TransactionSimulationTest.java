package io.minikafka.broker.transaction;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dtransaction.simulation.seeds=1000000} runs as many, {@code -Dtransaction.simulation.seed=N} runs one. */
@Tag("slow")
final class TransactionSimulationTest {
    private static final int SEEDS = 500;

    @Test
    void everyTransactionIsWholeOrInvisible() {
        Long given = Long.getLong("transaction.simulation.seed");
        long first = given == null ? System.nanoTime() : given;
        long last = first + (given == null ? Long.getLong("transaction.simulation.seeds", SEEDS) : 1) - 1;
        System.out.println("transaction simulation: seeds " + first + " to " + last);

        long copied = 0;
        for (long seed = first; seed <= last; seed++) {
            copied += TransactionSimulation.run(seed, given != null);
        }
        System.out.println("copied " + copied + " records");
    }
}

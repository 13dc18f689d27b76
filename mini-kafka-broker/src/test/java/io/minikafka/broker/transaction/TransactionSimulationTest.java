package io.minikafka.broker.transaction;

import io.minikafka.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run with {@code -Dminikafka.seeds=1} prints a trace. */
@Tag("slow")
final class TransactionSimulationTest {
    private static final int SEEDS = 150;

    @Test
    void everyTransactionIsWholeOrInvisible() {
        Seeds seeds = Seeds.range(SEEDS);
        boolean traced = seeds.count() == 1;

        long copied = seeds.stream()
                .map(seed -> TransactionSimulation.run(seed, traced))
                .sum();
        System.out.println("copied " + copied + " records");
    }
}

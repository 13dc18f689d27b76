package io.minikafka.broker.feature.queue.core;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dqueue.simulation.seeds=1000000} runs as many, {@code -Dqueue.simulation.seed=N} runs one. */
@Tag("slow")
final class QueueSimulationTest {
    private static final int SEEDS = 2_000;

    @Test
    void everyRecordIsDeliveredUntilItIsFinished() {
        Long given = Long.getLong("queue.simulation.seed");
        long first = given == null ? System.nanoTime() : given;
        long last = first + (given == null ? Long.getLong("queue.simulation.seeds", SEEDS) : 1) - 1;
        System.out.println("queue simulation: seeds " + first + " to " + last);
        for (long seed = first; seed <= last; seed++) {
            try {
                new QueueSimulation().accept(seed);
            } catch (AssertionError found) {
                throw new AssertionError("-Dqueue.simulation.seed=" + seed + " " + found.getMessage(), found);
            }
        }
    }
}

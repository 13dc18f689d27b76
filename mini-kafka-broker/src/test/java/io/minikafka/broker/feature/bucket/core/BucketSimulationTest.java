package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dbucket.simulation.seeds=100000} runs as many, {@code -Dbucket.simulation.seed=N} runs one. */
final class BucketSimulationTest {
    /** These seeds together reach every situation. A change of the model or the core may need another first one. */
    private static final int FIRST_QUICK_SEED = 13;

    private static final int QUICK_SEEDS = 6;
    private static final int SEEDS = 100;

    @Test
    void aFewSeedsReachEverySituationAndBreakNoPromise() {
        assertThat(run(FIRST_QUICK_SEED, QUICK_SEEDS)).containsExactlyInAnyOrder(Situation.values());
    }

    @Test
    @Tag("slow")
    void everyRestorePointRestoresAStateOfTheCluster() {
        Long given = Long.getLong("bucket.simulation.seed");
        long first = given == null ? System.nanoTime() : given;
        long seeds = given == null ? Long.getLong("bucket.simulation.seeds", SEEDS) : 1;
        System.out.println("bucket simulation: seeds " + first + " to " + (first + seeds - 1));

        run(first, seeds);
    }

    private static Set<Situation> run(long first, long seeds) {
        BucketSimulation simulation = new BucketSimulation();
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                simulation.accept(seed);
            } catch (AssertionError found) {
                throw new AssertionError("-Dbucket.simulation.seed=" + seed + " " + found.getMessage(), found);
            }
        }
        return simulation.reached;
    }
}

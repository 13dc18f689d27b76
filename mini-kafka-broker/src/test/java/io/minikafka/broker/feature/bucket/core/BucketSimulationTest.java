package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class BucketSimulationTest {
    /** These seeds together reach every situation. A change of the model or the core may need other ones. */
    private static final List<Long> QUICK_SEEDS = List.of(19L, 21L, 25L, 40L);

    private static final int SEEDS = 100;

    @Test
    void aFewSeedsReachEverySituationAndBreakNoPromise() {
        assertThat(run(QUICK_SEEDS)).containsExactlyInAnyOrder(Situation.values());
    }

    @Test
    void everyRestorePointRestoresAStateOfTheCluster() {
        Seeds.range(SEEDS).forEach(new BucketSimulation()::accept);
    }

    private static Set<Situation> run(List<Long> seeds) {
        BucketSimulation simulation = new BucketSimulation();
        for (long seed : seeds) {
            try {
                simulation.accept(seed);
            } catch (AssertionError found) {
                throw new AssertionError("with " + Seeds.replay(seed) + " " + found.getMessage(), found);
            }
        }
        return simulation.reached;
    }
}

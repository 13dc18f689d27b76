package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class BucketSimulationTest {
    /** These seeds together reach every situation. A change of the model or the core may need other ones. */
    private static final List<Long> QUICK_SEEDS = List.of(23L, 29L, 57L, 59L);

    private static final int SEEDS = 100;

    @Test
    void aFewSeedsReachEverySituationAndBreakNoPromise() {
        assertThat(run(QUICK_SEEDS)).containsExactlyInAnyOrder(Situation.values());
    }

    @Test
    void everyRestorePointRestoresAStateOfTheCluster() {
        Seeds.range(SEEDS).forEach(new BucketSimulation()::accept);
    }

    @Test
    void lostAndTruncatedObjectsAreReplacedOrNamed() {
        Seeds.range(SEEDS).forEach(seed -> new DamageSimulation(seed).run());
    }

    @Test
    void aFewSeedsReachEveryResultOfDamage() {
        Set<DamageSimulation.Result> reached = new HashSet<>();
        for (long seed = 0; seed < 18; seed++) {
            DamageSimulation simulation = new DamageSimulation(seed);
            simulation.run();
            reached.addAll(simulation.reached);
        }

        assertThat(reached).containsExactlyInAnyOrder(DamageSimulation.Result.values());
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

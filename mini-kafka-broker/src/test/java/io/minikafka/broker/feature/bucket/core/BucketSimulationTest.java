package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class BucketSimulationTest {
    private static final int SEEDS = 40;

    @Test
    void everyRestorePointRestoresAStateOfTheCluster() {
        BucketSimulation simulation = new BucketSimulation();

        Seeds.range(SEEDS).forEach(simulation::accept);

        if (Seeds.areDefault()) {
            assertThat(simulation.reached).containsExactlyInAnyOrder(Situation.values());
        }
    }

    @Test
    void lostAndTruncatedObjectsAreReplacedOrNamed() {
        Set<DamageSimulation.Result> reached = new HashSet<>();

        Seeds.range(SEEDS).forEach(seed -> {
            DamageSimulation simulation = new DamageSimulation(seed);
            simulation.run();
            reached.addAll(simulation.reached);
        });

        if (Seeds.areDefault()) {
            assertThat(reached).containsExactlyInAnyOrder(DamageSimulation.Result.values());
        }
    }
}

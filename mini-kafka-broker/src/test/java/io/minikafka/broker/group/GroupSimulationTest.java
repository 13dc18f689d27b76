package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class GroupSimulationTest {
    private static final int STEPS = 3_000;
    private static final int CLASSIC_STEPS = 10_000; // a rebalance takes many of them

    private int accepted;
    private int refused;
    private int refusedForTheirTopic;

    @Test
    void noPartitionEverHasTwoOwnersNoLateCommitCountsNorOneOfADeletedTopicAndWhenTheNetworkIsCalmAllIsOwned() {
        Simulation.run(STEPS, GroupSimulation::new, world -> {
            count(world);
            refusedForTheirTopic += world.refusedForTheirTopic;
        });

        if (Seeds.areDefault()) {
            assertThat(accepted).isPositive();
            assertThat(refused).isPositive();
            assertThat(refusedForTheirTopic).isPositive();
        }
    }

    @Test
    void noPartitionOfAClassicGroupHasTwoOwnersInAGenerationAndWhenTheNetworkIsCalmAllIsOwned() {
        Simulation.run(CLASSIC_STEPS, ClassicSimulation::new, this::count);

        if (Seeds.areDefault()) {
            assertThat(accepted).isPositive();
            assertThat(refused).isPositive();
        }
    }

    @Test
    void streamsTasksAreNeverOpenTwiceAndAllRunWhenTheNetworkIsCalm() {
        Simulation.run(STEPS, StreamsSimulation::new, this::count);

        if (Seeds.areDefault()) {
            assertThat(accepted).isPositive();
            assertThat(refused).isPositive();
        }
    }

    private void count(Simulation world) {
        accepted += world.acceptedCommits;
        refused += world.refusedCommits;
    }
}

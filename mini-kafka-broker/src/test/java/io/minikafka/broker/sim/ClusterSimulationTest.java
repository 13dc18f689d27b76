package io.minikafka.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each build runs the same seeds. {@code -Dcluster.simulation.seeds=1000000} runs as many others, {@code
 * -Dcluster.simulation.seed=N} runs one and traces it.
 */
@Tag("slow")
final class ClusterSimulationTest {
    private static final int SEEDS = 200;

    @Test
    void nothingCommittedIsLostAndAllIsWellOnceTheNetworkIs() {
        Long given = Long.getLong("cluster.simulation.seed");
        Long many = Long.getLong("cluster.simulation.seeds");
        long first = given != null ? given : many != null ? System.nanoTime() : 1;
        long last = first + (given != null ? 1 : many != null ? many : SEEDS) - 1;
        System.out.println("cluster simulation: seeds " + first + " to " + last);
        long committed = 0;
        for (long seed = first; seed <= last; seed++) {
            committed += ClusterSimulation.run(seed, given != null ? System.out::println : null);
        }
        System.out.println("committed " + committed + " records");
        assertThat(committed).isPositive();
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(trace(42)).isEqualTo(trace(42)).hasSizeGreaterThan(10);
    }

    private static List<String> trace(long seed) {
        List<String> lines = new ArrayList<>();
        ClusterSimulation.run(seed, lines::add);
        return lines;
    }
}

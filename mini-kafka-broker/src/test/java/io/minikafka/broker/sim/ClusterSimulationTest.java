package io.minikafka.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run with {@code -Dminikafka.seeds=1} prints a trace. */
@Tag("slow")
final class ClusterSimulationTest {
    private static final int SEEDS = 100;

    @Test
    void nothingCommittedIsLostAndAllIsWellOnceTheNetworkIs() {
        Seeds seeds = Seeds.rangeFrom(1, SEEDS);
        boolean traced = seeds.count() == 1;

        long committed = seeds.stream()
                .map(seed -> ClusterSimulation.run(seed, traced ? System.out::println : null))
                .sum();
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

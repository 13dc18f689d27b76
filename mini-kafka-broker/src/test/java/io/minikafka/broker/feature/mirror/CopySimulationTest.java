package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code -Dcopy.simulation.seeds=1000000} runs as many, {@code -Dcopy.simulation.seed=N} runs one. */
@Tag("slow")
final class CopySimulationTest {
    private static final int SEEDS = 300;

    @Test
    void allInvariantsHold() {
        Long given = Long.getLong("copy.simulation.seed");
        long first = given == null ? System.nanoTime() : given;
        long last = first + (given == null ? Long.getLong("copy.simulation.seeds", SEEDS) : 1) - 1;
        System.out.println("copy simulation: seeds " + first + " to " + last);
        long copied = 0;
        long stopped = 0;

        for (long seed = first; seed <= last; seed++) {
            CopySimulation simulation = new CopySimulation(seed, CopySimulation.Mutant.NONE);
            assertThat(simulation.run()).as("-Dcopy.simulation.seed=" + seed).isEmpty();
            copied += simulation.copied();
            stopped += simulation.isStopped() ? 1 : 0;
        }

        assertThat(copied).isGreaterThanOrEqualTo(10 * (last - first));
        assertThat(stopped).isGreaterThanOrEqualTo((last - first) / 20);
    }

    @ParameterizedTest
    @CsvSource({
        "TRUSTS_A_NEW_LEADER, ONE_PAST",
        "TRUSTS_A_NEW_CONNECTION, ONE_PAST",
        "FORGETS_THE_LAST_BATCH, ONE_PAST",
        "IGNORES_THE_EPOCHS, ONE_PAST",
        "STOP_IS_NOT_STORED, ONE_PAST",
        "LOW_HIGH_WATERMARK_STOPS, STOPS_FOR_A_REASON",
        "HAS_NO_PATIENCE, STOPS_FOR_A_REASON",
        "NEVER_STOPS_WAITING, CHANGE_IS_NOTICED",
        "BEGINS_AT_THE_END, NOTHING_DELETED",
        "SEARCHES_THE_TIME_FIRST, NOTHING_SKIPPED"
    })
    void aPlantedFaultIsFound(CopySimulation.Mutant mutant, CopySimulation.Invariant invariant) {
        assertThat(LongStream.range(0, 5_000)
                        .anyMatch(seed -> new CopySimulation(seed, mutant).run().containsKey(invariant)))
                .isTrue();
    }
}

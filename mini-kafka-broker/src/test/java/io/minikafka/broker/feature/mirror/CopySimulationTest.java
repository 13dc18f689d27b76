package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class CopySimulationTest {
    private static final int SEEDS = 300;

    @Test
    void allInvariantsHold() {
        AtomicLong copied = new AtomicLong();
        AtomicLong stopped = new AtomicLong();

        Seeds.range(SEEDS).forEach(seed -> {
            CopySimulation simulation = new CopySimulation(seed, CopySimulation.Mutant.NONE);
            assertThat(simulation.run()).isEmpty();
            copied.addAndGet(simulation.copied());
            stopped.addAndGet(simulation.isStopped() ? 1 : 0);
        });

        if (Seeds.areDefault()) {
            assertThat(copied).hasValueGreaterThanOrEqualTo(10 * (SEEDS - 1L));
            assertThat(stopped).hasValueGreaterThanOrEqualTo((SEEDS - 1L) / 20);
        }
    }

    @ParameterizedTest
    @Tag("mutant")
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

package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class SchemaSimulationTest {
    private static final int SEEDS = 50;

    @Test
    void allInvariantsHold() {
        AtomicLong registered = new AtomicLong();

        Seeds.range(SEEDS).forEach(seed -> {
            SchemaSimulation simulation = new SchemaSimulation(seed, SchemaSimulation.Mutant.NONE);
            assertThat(simulation.run()).isEmpty();
            registered.addAndGet(simulation.registered());
        });

        if (Seeds.areDefault()) {
            assertThat(registered).hasValueGreaterThan(SEEDS - 1L);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWERS_BEFORE_SETTLED, ANSWERED_IS_KEPT",
        "ANSWERS_BEFORE_SETTLED, ONE_SCHEMA_FOR_AN_ID",
        "LAST_ID_NOT_WRITTEN, IDS_NEVER_RETURN",
        "LAST_ID_NOT_WRITTEN, REPLAY_EQUALS_MEMORY",
        "DELETED_VERSION_COUNTS, ANSWERED_IS_KEPT",
        "HARD_DELETE_IGNORES_REFERENCES, REFERENCES_RESOLVE",
        "IDS_DO_NOT_JUMP, IDS_NEVER_RETURN"
    })
    void aPlantedFaultIsFound(SchemaSimulation.Mutant mutant, SchemaSimulation.Invariant invariant) {
        assertThat(LongStream.range(0, 2_000)
                        .anyMatch(
                                seed -> new SchemaSimulation(seed, mutant).run().containsKey(invariant)))
                .isTrue();
    }
}

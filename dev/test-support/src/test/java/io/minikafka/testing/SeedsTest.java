package io.minikafka.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeedsTest {
    private final Properties original = System.getProperties();

    @BeforeEach
    void clearProperties() {
        System.setProperties((Properties) original.clone());
        System.clearProperty("minikafka.seed");
        System.clearProperty("minikafka.seeds");
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(original);
    }

    @Test
    void seedsAreFixedByDefault() {
        assertThat(Seeds.one()).isZero();
        assertThat(Seeds.range(3).stream()).containsExactly(0L, 1L, 2L);
        assertThat(Seeds.rangeFrom(1, 2).stream()).containsExactly(1L, 2L);
        assertThat(Seeds.rounds(7)).isEqualTo(7);
        assertThat(Seeds.areDefault()).isTrue();
    }

    @Test
    void aSeedMovesARangeAndKeepsItsLength() {
        System.setProperty("minikafka.seed", "40");

        assertThat(Seeds.one()).isEqualTo(40);
        assertThat(Seeds.rangeFrom(1, 3).stream()).containsExactly(40L, 41L, 42L);
        assertThat(Seeds.areDefault()).isFalse();
    }

    @Test
    void aCountReplacesTheNumberOfSeedsAndOfRounds() {
        System.setProperty("minikafka.seeds", "2");

        assertThat(Seeds.range(100).stream()).containsExactly(0L, 1L);
        assertThat(Seeds.rounds(100)).isEqualTo(2);
        assertThat(Seeds.areDefault()).isFalse();
    }

    @Test
    void aFailedAssertionSaysHowToReplayItsSeed() {
        assertThatThrownBy(() -> Seeds.range(9).forEach(seed -> assertThat(seed).isLessThan(4)))
                .hasMessageStartingWith("with -Dminikafka.seed=4 -Dminikafka.seeds=1 ");
    }

    @Test
    void anExceptionSaysHowToReplayItsSeed() {
        IOException cause = new IOException("disk full");
        Seeds.Run failing = seed -> {
            throw cause;
        };

        assertThatThrownBy(() -> Seeds.range(9).forEach(failing))
                .hasMessageContainingAll("-Dminikafka.seed=0 -Dminikafka.seeds=1", "disk full")
                .hasCause(cause);
    }

    @Test
    void aPropertyIsTriedOnceForEachSeedAndASeedRepeatsItsInputs() {
        List<Long> all = new ArrayList<>();
        Seeds.range(50).forAll(inputs -> all.add(inputs.draw(Random::nextLong)));
        System.setProperty("minikafka.seed", "17");

        Seeds.range(1).forAll(inputs -> assertThat(all.get(17)).isEqualTo(inputs.<Long>draw(Random::nextLong)));

        assertThat(all).hasSize(50).doesNotHaveDuplicates();
    }

    @Test
    void aFailedPropertyNamesItsSeedAndItsInputs() {
        Seeds.Property failing = inputs -> {
            inputs.draw(random -> "key");
            inputs.draw(random -> new byte[] {1, 2});
            throw new StackOverflowError("too deep");
        };

        assertThatThrownBy(() -> Seeds.rangeFrom(4, 9).forAll(failing))
                .hasMessageContainingAll("-Dminikafka.seed=4 -Dminikafka.seeds=1", "too deep", "[key, [1, 2]]");
    }

    @ParameterizedTest
    @CsvSource({"minikafka.seed, 12x", "minikafka.seed, ''", "minikafka.seeds, 0", "minikafka.seeds, 2147483648"})
    void aBadValueIsRefused(String name, String value) {
        System.setProperty(name, value);

        assertThatThrownBy(() -> Seeds.range(1))
                .hasMessageStartingWith(name + " is '" + value + "', but must be a whole number from ");
    }
}

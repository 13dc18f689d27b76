package io.minikafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RandomValuesTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "0, 1", "-5, -3", "1, 80", "1000, 1003", "-9223372036854775808, 9223372036854775807"})
    void numbersStayInTheirRangeAndReachBothEnds(long min, long max) {
        assertThat(tries(random -> RandomValues.longBetween(random, min, max)))
                .contains(min, max)
                .allMatch(value -> value >= min && value <= max);
    }

    @Test
    void theBoundariesAreTheEndsAndTheNeighboursOfPowersOfTwo() {
        assertThat(RandomValues.boundaries(-2, 20)).containsExactly(-2, 20, -1, 0, 1, 2, 3, 4, 5, 7, 8, 9, 15, 16, 17);
    }

    @Test
    void stringsAreValidUnicodeWithCharactersOfEveryLength() {
        assertThat(tries(random -> RandomValues.string(random, 1)))
                .allMatch(StandardCharsets.UTF_8.newEncoder()::canEncode)
                .extracting(text -> text.getBytes(StandardCharsets.UTF_8).length)
                .containsOnly(0, 1, 2, 3, 4);
    }

    @Test
    void consecutiveSeedsDifferInTheirFirstValue() {
        assertThat(tries(Random::nextBoolean)).contains(true, false);
    }

    private static <T> List<T> tries(Function<Random, T> generator) {
        return LongStream.range(0, 300)
                .mapToObj(seed -> new Inputs(seed).draw(generator))
                .toList();
    }
}

package io.minikafka.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.benchmarks.result.Spread;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NumbersTest {
    @ParameterizedTest
    @CsvSource({
        "1640000, 1.6 M",
        "12345678, 12 M",
        "999000, 1 M",
        "682000, 680 k",
        "9999, 10 k",
        "1208, '1,200'",
        "24, 24",
        "1.06, 1.1",
        "0.0584, 0.058",
        "0, 0",
        "NaN, ''",
    })
    void twoDigitsCount(double value, String expected) {
        assertThat(Numbers.of(value)).isEqualTo(expected);
    }

    @Test
    void aSpreadIsItsMedianAndItsEnds() {
        assertThat(Numbers.of(Spread.of(List.of(3.0, 1.0, 2.0)))).isEqualTo("2 (1 to 3)");
        assertThat(Numbers.of(Spread.of(List.of(2.0, 2.01)))).isEqualTo("2");
        assertThat(Numbers.of(Spread.of(List.of()))).isEmpty();
    }
}

package io.minikafka.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class BenchTest {
    /** This module has no stored results, so there is nothing to resume. */
    @ParameterizedTest
    @CsvSource({
        "--runs 0, 2",
        "--warm-up -1, 2",
        "--resume start, 2",
        "no-such-benchmark, 2",
        "--resume, 1",
        "local-disk --loads receipt, 2",
        "start --loads one, 2",
        "--loads one, 2",
        "start --systems kafak, 2",
        "--systems kafka, 2"
    })
    void badArgumentsMeasureNothing(String arguments, int status) {
        assertThat(new CommandLine(new Bench()).execute(arguments.split(" ", -1)))
                .isEqualTo(status);
    }
}

package io.minikafka.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.failure.CliException;
import org.junit.jupiter.api.Test;

final class SentRecordsTest {
    @Test
    void aTimeoutAfterProgressNamesTheRemedyForASlowBroker() {
        CliException timeout = CliException.usage(
                "not acknowledged within 15000 ms (delivery.timeout.ms); no error came before", "run doctor");

        assertThat(SentRecords.next(timeout, 1)).contains("a longer --timeout", "run doctor");
        assertThat(SentRecords.next(timeout, 0)).isEqualTo("run doctor");
    }
}

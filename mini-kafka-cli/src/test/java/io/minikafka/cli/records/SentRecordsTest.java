package io.minikafka.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import org.junit.jupiter.api.Test;

final class SentRecordsTest {
    @Test
    void aTimeoutAfterProgressNamesTheRemedyForASlowBroker() {
        CliException timeout = new CliException(
                ExitCode.UNREACHABLE,
                "late",
                "run doctor",
                new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "late")
                        .with(ErrorDetail.SETTING, "delivery.timeout.ms"));

        assertThat(SentRecords.next(timeout, 1)).contains("a longer --timeout", "run doctor");
        assertThat(SentRecords.next(timeout, 0)).isEqualTo("run doctor");
    }
}

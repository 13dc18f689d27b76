package io.minikafka.broker.feature.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class FaultBackoffTest {
    @Test
    void thePauseGrowsToAMinuteAndBeginsAnewWithTheNextFault() {
        FaultBackoff backoff = new FaultBackoff();

        assertThat(backoff.pauseAt(0)).isZero();
        assertThat(backoff.pauseAt(Duration.ofMinutes(5).toNanos())).hasSeconds(30);
        assertThat(backoff.pauseAt(Duration.ofDays(1).toNanos())).hasMinutes(1);
        backoff.reset();
        assertThat(backoff.pauseAt(Duration.ofDays(2).toNanos())).isZero();
    }
}

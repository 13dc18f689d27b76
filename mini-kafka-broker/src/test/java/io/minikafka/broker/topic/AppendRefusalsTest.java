package io.minikafka.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class AppendRefusalsTest {
    private final IOException full = new IOException("No space left on device");

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1); // a clock of this kind may overflow
    private final AppendRefusals refusals = new AppendRefusals(now::get);

    private void wait(Duration time) {
        now.addAndGet(time.toNanos());
    }

    @Test
    void aRefusalIsToldUntilAnAppendIsTaken() {
        assertThat(refusals.isRecent()).isFalse();

        assertThat(refusals.refused(full)).isTrue();
        assertThat(refusals.refused(full)).isFalse();
        assertThat(refusals.isRecent()).isTrue();

        assertThat(refusals.taken()).isTrue();
        assertThat(refusals.taken()).isFalse();
        assertThat(refusals.isRecent()).isFalse();
    }

    @Test
    void aRefusalIsForgottenWhereNobodyTriesAgain() {
        refusals.refused(full);

        wait(AppendRefusals.RECENT.minusNanos(1));
        assertThat(refusals.isRecent()).isTrue();
        wait(Duration.ofNanos(1));
        assertThat(refusals.isRecent()).isFalse();
    }

    /** Otherwise brokers whose disks are all full would elect each other for ever. */
    @Test
    void aPartitionIsHandedOverOnceAMinute() {
        refusals.handedOver(); // for another reason
        assertThat(refusals.shouldHandOver()).isFalse();
        refusals.refused(full);
        assertThat(refusals.shouldHandOver()).isTrue();

        refusals.handedOver();
        wait(AppendRefusals.RECENT.minusNanos(1));
        refusals.refused(full);
        assertThat(refusals.shouldHandOver()).isFalse();
        wait(Duration.ofNanos(1));
        assertThat(refusals.shouldHandOver()).isTrue();
    }

    @Test
    void eachRefusalIsToldForItsTime() {
        refusals.refused(full);
        wait(AppendRefusals.RECENT.minusNanos(1));
        assertThat(refusals.refused(full)).isFalse();

        wait(AppendRefusals.RECENT.minusNanos(1));
        assertThat(refusals.isRecent()).isTrue();
    }

    @Test
    void thePauseBetweenHandOversDoublesUntilAnAppendIsTaken() {
        refusals.refused(full);
        for (int minutes : new int[] {1, 2, 4}) {
            refusals.handedOver();
            wait(Duration.ofMinutes(minutes).minusNanos(1));
            refusals.refused(full);
            assertThat(refusals.shouldHandOver()).isFalse();
            wait(Duration.ofNanos(1));
            assertThat(refusals.shouldHandOver()).isTrue();
        }

        refusals.handedOver();
        refusals.taken();
        wait(AppendRefusals.RECENT);
        refusals.refused(full);
        assertThat(refusals.shouldHandOver()).isTrue();
    }
}

package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CostTest {
    private final CostEstimate estimate = new CostEstimate();

    @Test
    void workIsInlineUpToItsThreshold() {
        assertThat(Cost.ofTopics(100).isInline()).isTrue();
        assertThat(Cost.ofTopics(101).isInline()).isFalse();
        assertThat(Cost.ofRequest(16_384).isInline()).isTrue();
        assertThat(Cost.ofRequest(16_385).isInline()).isFalse();
    }

    @Test
    void recordsAreNeverReadInline() {
        assertThat(Cost.ofRecords(1).isInline()).isFalse();
    }

    @Test
    void onlyLongWorkMovesItsClientToTheThreadForLongWork() {
        Cost.HIGH.announceTo(estimate);
        Cost.ofRecords(1 << 30).announceTo(estimate);
        estimate.begin();
        assertThat(estimate.isLong()).isFalse();

        Cost.LONG.announceTo(estimate);
        estimate.begin();

        assertThat(estimate.isLong()).isTrue();
    }
}

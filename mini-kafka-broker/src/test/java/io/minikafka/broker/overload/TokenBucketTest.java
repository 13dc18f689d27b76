package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;

    private long nowNanos = 42;

    @Test
    void aSecondsWorthIsFreeAndTheRestHasToWait() {
        TokenBucket bucket = new TokenBucket(1000, nowNanos);

        assertThat(bucket.take(600, nowNanos)).isZero();
        assertThat(bucket.take(400, nowNanos)).isZero();
        assertThat(bucket.take(500, nowNanos)).isEqualTo(SECOND / 2);
    }

    @Test
    void afterTheRequiredPauseWorkCanContinue() {
        TokenBucket bucket = new TokenBucket(1000, nowNanos);
        nowNanos += bucket.take(3000, nowNanos);

        assertThat(nowNanos).isEqualTo(42 + 2 * SECOND);
        assertThat(bucket.take(0, nowNanos)).isZero();
        assertThat(bucket.take(100, nowNanos)).isEqualTo(SECOND / 10);
    }

    @Test
    void anIdleHourSavesUpNoMoreThanASecond() {
        TokenBucket bucket = new TokenBucket(1000, nowNanos);
        nowNanos += 3600 * SECOND;

        assertThat(bucket.take(2000, nowNanos)).isEqualTo(SECOND);
    }

    @Test
    void withoutALimitNobodyWaits() {
        TokenBucket bucket = new TokenBucket(Long.MAX_VALUE, nowNanos);

        assertThat(bucket.take(1L << 50, nowNanos)).isZero();
        assertThat(bucket.take(1L << 50, nowNanos)).isZero();
    }

    @Test
    void withARateOfZeroTheFirstDebtIsNeverPaid() {
        TokenBucket bucket = new TokenBucket(0, nowNanos);
        assertThat(bucket.take(0, nowNanos)).isZero();

        for (int i = 0; i < 10; i++) {
            assertThat(bucket.take(1, nowNanos)).isPositive();
            nowNanos += 365 * 24 * 3600 * SECOND;
            assertThat(bucket.take(0, nowNanos)).isPositive();
        }
    }

    @Test
    void itIsFullAgainWhenAllThatWasTakenIsRefilled() {
        TokenBucket bucket = new TokenBucket(1000, nowNanos);
        bucket.take(500, nowNanos);

        assertThat(bucket.isFull(nowNanos + SECOND / 2 - 1)).isFalse();
        assertThat(bucket.isFull(nowNanos + SECOND / 2)).isTrue();
    }

    @Test
    void overAnHourNoMoreGoesThroughThanTheRateAllows() {
        Random random = new Random(7);
        TokenBucket bucket = new TokenBucket(1_000_000, nowNanos);
        long moved = 0;
        while (nowNanos < 3600 * SECOND) {
            long bytes = random.nextInt(3_000_000);
            moved += bytes;
            nowNanos += bucket.take(bytes, nowNanos) + random.nextInt(1000);
        }

        assertThat(moved).isBetween(3_590L * 1_000_000, 3_605L * 1_000_000);
    }
}

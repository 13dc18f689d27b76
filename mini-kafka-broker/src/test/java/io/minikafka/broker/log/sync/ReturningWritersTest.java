package io.minikafka.broker.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Time passes, and writers come, only while the class looks at its clock. */
final class ReturningWritersTest {
    private static final long MICROS = 1000;

    private long nowNanos;
    private int coming;
    private final ReturningWriters writers = new ReturningWriters(this::tick);

    private long tick() {
        if (coming > 0) {
            coming--;
            writers.added();
        }
        nowNanos += 50 * MICROS;
        return nowNanos;
    }

    @Test
    void aRoundWaitsForThoseWhomTheLastOneAnswered() {
        round(8, 3000);
        coming = 8;

        assertThat(microsOf(writers::await)).isLessThan(1000);
        assertThat(coming).isZero();
    }

    @Test
    void aSingleWriterNeverWaits() {
        round(1, 3000);
        writers.added();

        assertThat(microsOf(writers::await)).isZero();
    }

    @Test
    void aWaitIsShortEvenAfterAVeryLongFsync() {
        round(8, 5_000_000);

        assertThat(microsOf(writers::await)).isBetween(1900L, 2200L);
    }

    @Test
    void writersThatDoNotReturnDelayFewRounds() {
        int delayed = 0;
        for (int i = 0; i < 1000; i++) {
            round(8, 3000);
            delayed += microsOf(writers::await) > 100 ? 1 : 0;
        }

        assertThat(delayed).isBetween(1, 12);
    }

    private void round(int entries, long syncMicros) {
        for (int i = 0; i < entries; i++) {
            writers.added();
        }
        writers.taken();
        nowNanos += syncMicros * MICROS;
        writers.synced();
    }

    private long microsOf(Runnable step) {
        long before = nowNanos;
        step.run();
        return (nowNanos - before) / MICROS;
    }
}

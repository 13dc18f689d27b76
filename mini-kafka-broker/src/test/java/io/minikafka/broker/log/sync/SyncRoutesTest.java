package io.minikafka.broker.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SyncRoutesTest {
    private static final int FAST_MICROS = 200;
    private static final int CLOUD_MICROS = 2800;

    private long nowNanos;
    private final SyncRoutes routes = new SyncRoutes(nowNanos);

    @Test
    void aLoopSyncsOnlyAfterManyFastSyncsAndNotAfterAPause() {
        sync(100, FAST_MICROS);
        assertThat(usesLoop()).isFalse();

        sync(100, FAST_MICROS);
        assertThat(usesLoop()).isTrue();
        assertThat(routes.usesLoop(16 << 10, nowNanos)).isFalse();

        nowNanos += 3_000_000_000L;
        assertThat(usesLoop()).isFalse();
        sync(1, FAST_MICROS);
        assertThat(usesLoop()).isFalse();
    }

    @Test
    void oneSlowSyncHandsTheJournalBackToItsThread() {
        sync(1000, FAST_MICROS);

        sync(1, 20_000);
        assertThat(usesLoop()).isFalse();

        sync(100, FAST_MICROS);
        assertThat(usesLoop()).isTrue();
    }

    @Test
    void waitingForACoreNowAndThenDoesNotMakeTheDiskSlow() {
        for (int i = 0; i < 100; i++) {
            sync(4, FAST_MICROS);
            sync(1, 5000);
        }
        assertThat(usesLoop()).isTrue();

        sync(60, CLOUD_MICROS);
        assertThat(usesLoop()).isFalse();
    }

    @Test
    void noLoopSyncsOnACloudVolume() {
        sync(10_000, CLOUD_MICROS);

        assertThat(usesLoop()).isFalse();
    }

    @Test
    void aFloodOfASlowDiskLeavesTheJournalToSmallWrites() {
        stream(15, CLOUD_MICROS);
        assertThat(routes.usesJournal(100_000, 0, nowNanos)).isTrue();

        stream(60, CLOUD_MICROS);
        assertThat(routes.usesJournal(100_000, 0, nowNanos)).isFalse();
        assertThat(routes.usesJournal(1000, 0, nowNanos)).isTrue();

        stream(15, CLOUD_MICROS);
        assertThat(routes.usesJournal(100_000, 0, nowNanos)).isTrue();
    }

    @Test
    void onlyOnASlowDiskASegmentIsSyncedInSteps() {
        sync(1, CLOUD_MICROS);
        assertThat(routes.usesJournal(1000, 3 << 20, nowNanos)).isFalse();

        stream(60, FAST_MICROS);
        assertThat(routes.usesJournal(100_000, 300 << 20, nowNanos)).isTrue();
    }

    private boolean usesLoop() {
        return routes.usesLoop(100, nowNanos);
    }

    /** For one second. */
    private void stream(int megabytesPerSecond, int syncMicros) {
        for (int i = 0; i < 1_000_000 / syncMicros; i++) {
            routes.appended(megabytesPerSecond * syncMicros, nowNanos);
            sync(1, syncMicros);
        }
    }

    private void sync(int times, int micros) {
        for (int i = 0; i < times; i++) {
            long startNanos = nowNanos;
            nowNanos += micros * 1000L;
            routes.synced(100, startNanos, nowNanos);
        }
    }
}

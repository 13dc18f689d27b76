package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RecentAppendsTest {
    private static final int MEGABYTE = 1 << 20;

    private final WritePacing pacing = new WritePacing();
    private long nowNanos = System.nanoTime();
    private final RecentAppends log = new RecentAppends(pacing, true, nowNanos);
    private final RecentAppends other = new RecentAppends(pacing, true, nowNanos);
    private long offset;

    @Test
    void onlyTheLatestRecordsCountAsCached() {
        flood(40, 0);

        assertThat(log.hasAllFrom(15, nowNanos)).isFalse();
        assertThat(log.hasAllFrom(16, nowNanos)).isTrue();
        pass(20_000);
        assertThat(log.hasAllFrom(39, nowNanos)).isFalse();
    }

    @Test
    void appendsMayWaitAfterASlowOneAndAfterAnIdleTime() {
        assertThat(log.mayWait(nowNanos)).isFalse();

        long startNanos = nowNanos;
        pass(20);
        log.added(0, 100, true, startNanos, nowNanos);

        assertThat(log.mayWait(nowNanos)).isTrue();
        pass(4_000);
        assertThat(log.mayWait(nowNanos)).isFalse();
        pass(20_000);
        assertThat(log.mayWait(nowNanos)).isTrue();
    }

    @Test
    void aFloodIsSyncedInStepsBesideLightTrafficOnASlowDisk() {
        lightTraffic();

        assertThat(flood(116, 8)).isBetween(40, 50);
    }

    @Test
    void aFloodAloneIsNotPaced() {
        assertThat(flood(116, 8)).isZero();
    }

    @Test
    void oneSyncShowsThatADiskIsFast() {
        lightTraffic();

        assertThat(flood(116, 1)).isOne();
    }

    @Test
    void aFewStepsShowThatTheDiskHasBecomeFast() {
        lightTraffic();
        flood(40, 8);

        assertThat(flood(100, 1)).isBetween(1, 16);
    }

    @Test
    void replicasThatCatchUpAreSyncedInTurnWithoutLightTraffic() {
        List<CompletableFuture<Void>> syncs = new ArrayList<>();
        List<CompletableFuture<?>> pauses = new ArrayList<>();
        for (RecentAppends replica : List.of(log, other)) {
            replica.added(0, 2 * MEGABYTE, true, nowNanos, nowNanos);
            replica.copied(nowNanos);
            CompletableFuture<Void> sync = new CompletableFuture<>();
            pauses.add(replica.pause(
                            () -> {
                                syncs.add(sync);
                                return sync;
                            },
                            () -> nowNanos,
                            false)
                    .orElseThrow());
        }
        assertThat(syncs).hasSize(1);

        syncs.get(0).completeExceptionally(new IOException("the log is out of service"));

        assertThat(syncs).hasSize(2);
        assertThat(pauses.get(0)).isCompleted();
        assertThat(pauses.get(1)).isNotDone();
    }

    @Test
    void whatHasPiledUpDoesNotMakeASlowDiskSeemFast() {
        flood(1000, 8);
        other.added(0, 100, true, nowNanos, nowNanos);
        flood(2100, 8);
        other.added(1, 100, true, nowNanos, nowNanos);

        assertThat(flood(20, 8)).isGreaterThan(5);
    }

    @Test
    void aReplicaThatHasCaughtUpWaitsForNoStep() {
        log.added(0, 2 * MEGABYTE, true, nowNanos, nowNanos);
        log.copied(nowNanos);
        assertThat(log.pause(CompletableFuture::new, () -> nowNanos, false)).isPresent();

        log.caughtUp(nowNanos);

        assertThat(log.pause(CompletableFuture::new, () -> nowNanos, false)).isEmpty();
    }

    @Test
    void neitherAnInternalTopicNorAFirstRecordSlowsAFloodDown() {
        other.added(0, 100, false, nowNanos, nowNanos);
        pass(2_000);
        other.added(1, 100, false, nowNanos, nowNanos);

        assertThat(flood(116, 8)).isZero();
    }

    private void lightTraffic() {
        other.added(0, 100, true, nowNanos, nowNanos);
        pass(2_000);
        other.added(1, 100, true, nowNanos, nowNanos);
    }

    /** Appends a megabyte each millisecond, and returns how often it had to wait for a sync. */
    private int flood(int megabytes, int syncMsPerMegabyte) {
        int pauses = 0;
        int unsynced = 0;
        for (int i = 0; i < megabytes; i++) {
            CompletableFuture<Void> sync = new CompletableFuture<>();
            if (log.pause(() -> sync, () -> nowNanos, false).isPresent()) {
                pauses++;
                pass(Math.min(unsynced, 17) * syncMsPerMegabyte);
                unsynced = 0;
                sync.complete(null);
            }
            log.added(offset++, MEGABYTE, true, nowNanos, nowNanos);
            unsynced++;
            pass(1);
        }
        return pauses;
    }

    private void pass(int millis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }
}

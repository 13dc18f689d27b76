package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Orders of events that few seeds of the simulation reach. */
final class BucketRacesTest {
    private final QuietCluster quiet = new QuietCluster();
    private final SimCluster cluster = quiet.cluster;

    @Test
    void aLogIsComparedAgainIfARestorePointOfItsEarlierLeaderLandsLate() {
        SimPartition clicks = quiet.topic(SimCluster.CLICKS);
        clicks.elect(1);
        clicks.appendAndCommit(new SimBatch.Data(-1, 0));
        quiet.round();
        long commonEnd = clicks.highWatermark();
        clicks.inSync.remove(2);
        clicks.appendAndCommit(new SimBatch.Data(-1, 0));
        quiet.round();
        byte[] late = quiet.objects.remove(ObjectKeys.point(2));
        quiet.driver().resign();
        clicks.elect(2);
        assertThat(quiet.round().hasWritten()).isFalse();

        quiet.objects.put(ObjectKeys.point(2), late);
        quiet.driver().checkNewest();

        assertThat(quiet.round().cutBack()).containsOnlyKeys(SimCluster.CLICKS);
        assertThat(quiet.restore().topics.get(SimCluster.CLICKS).end).isEqualTo(commonEnd);
    }

    @Test
    void lostRecordsAreReportedAlthoughTheRoundThatDroppedThemHasFailed() {
        SimPartition clicks = quiet.topic(SimCluster.CLICKS);
        clicks.elect(1);
        clicks.appendAndCommit(new SimBatch.Data(-1, 0));
        clicks.inSync.remove(2);
        clicks.appendAndCommit(new SimBatch.Data(-1, 0));
        quiet.round();
        clicks.elect(2);
        AtomicBoolean isDown = new AtomicBoolean(true);
        Driver driver = driverOn(new Bucket("sim://bucket", new MemoryStore(quiet.objects) {
            @Override
            public boolean putIfAbsent(String key, byte[] content) throws IOException {
                if (isDown.get() && key.startsWith(ObjectKeys.POINTS)) {
                    throw new IOException("timed out");
                }
                return super.putIfAbsent(key, content);
            }
        }));
        assertThatThrownBy(driver::round).hasMessageContaining("timed out");
        long failedMs = quiet.world.nowMs;
        isDown.set(false);
        quiet.world.nowMs += 10;

        assertThat(driver.round().cutBack().get(SimCluster.CLICKS)).isLessThanOrEqualTo(failedMs);
        assertThat(driver.round().cutBack()).isEmpty();
    }

    @Test
    void aLeaderThatHasFetchedACompactedLogRevivesNoKey() {
        SimPartition table = quiet.topic(SimCluster.TABLE);
        table.elect(1);
        table.inSync.remove(2);
        table.appendAndCommit(new SimBatch.Keyed(7, false));
        table.log().roll();
        quiet.round();
        table.appendAndCommit(new SimBatch.Keyed(7, true));
        table.appendAndCommit(new SimBatch.Keyed(8, false));
        table.log().roll();
        table.log().compact(table.highWatermark(), true);
        table.catchUp(2);
        table.elect(2);

        quiet.round();

        assertThat(quiet.restore().topics.get(SimCluster.TABLE).batches)
                .extracting(batch -> batch.meaning)
                .containsExactly(new SimBatch.Keyed(8, false));
    }

    @Test
    void aLogWithoutABatchLeftKeepsItsEndAndIsNotTakenForLost() {
        SimPartition table = quiet.topic(SimCluster.TABLE);
        table.appendAndCommit(new SimBatch.Keyed(7, true));
        table.log().roll();
        table.log().compact(1, true);
        quiet.round();
        table.elect(table.leader);

        Driver.Outcome outcome = quiet.round();

        assertThat(outcome.cutBack()).isEmpty();
        assertThat(outcome.catalog().head().isComplete()).isTrue();
        assertThat(quiet.restore().topics.get(SimCluster.TABLE).end).isEqualTo(1);
    }

    @Test
    void aRoundIsRepeatedIfATopicIsCreatedAgainBetweenItsSteps() {
        Driver driver = driverWithEventBefore(Step.Kind.NOTE_RECORDS, cluster::createScratchAgain);

        assertThatThrownBy(driver::round).hasMessage("scratch was deleted and created again");
    }

    @Test
    void aRoundIsRepeatedIfALeaderChangesBeforeItsOffsetsAreNoted() {
        Driver driver = driverWithEventBefore(
                Step.Kind.NOTE_RECORDS, () -> quiet.topic(SimCluster.DECISIONS).elect(2));

        assertThatThrownBy(driver::round).hasMessage("decisions has a new leader");
    }

    @Test
    void aRoundIsRepeatedIfAHoldHasExpired() {
        Driver driver = driverWithEventBefore(Step.Kind.NOTE_RECORDS, () -> quiet.world.nowMs += 1_000);

        assertThatThrownBy(driver::round).hasMessageEndingWith("could not wait any longer");
    }

    @Test
    void aSweepStopsIfATakeOverComesBeforeItsNotice() {
        PointChoice oldest = expireFirstRestorePoint();
        Sweeper sweeper = sweeperOn(new MemoryStore(quiet.objects) {
            @Override
            public boolean putIfAbsent(String key, byte[] content) throws IOException {
                takeOver(quiet.bucket, oldest);
                return super.putIfAbsent(key, content);
            }
        });

        assertThatThrownBy(() -> sweep(sweeper)).hasMessageStartingWith("another driver has written");
        assertThat(quiet.restore().catalog.head().number()).isEqualTo(1);
    }

    @Test
    void aTakeOverFailsIfTheNoticeOfASweepComesBeforeItsRestorePoint() {
        PointChoice oldest = expireFirstRestorePoint();
        long newest = quiet.bucket.newestNumber();
        Bucket bucket = new Bucket("sim://bucket", new MemoryStore(quiet.objects) {
            @Override
            public boolean putIfAbsent(String key, byte[] content) throws IOException {
                if (key.startsWith(ObjectKeys.POINTS)) {
                    quiet.bucket.announceSweep(newest);
                }
                return super.putIfAbsent(key, content);
            }
        });

        assertThatThrownBy(() -> takeOver(bucket, oldest)).hasMessageContaining("has left the history");
    }

    @Test
    void aTakeOverOfAnAnnouncedRestorePointFencesNobody() {
        PointChoice oldest = expireFirstRestorePoint();
        long newest = quiet.bucket.newestNumber();
        quiet.bucket.announceSweep(newest);

        assertThatThrownBy(() -> takeOver(quiet.bucket, oldest)).hasMessageContaining("has left the history");
        assertThat(quiet.bucket.newestNumber()).isEqualTo(newest);
    }

    /** Returns the choice of the first restore point, after a later full one has become older than the history. */
    private PointChoice expireFirstRestorePoint() {
        PointChoice first = new PointChoice(quiet.round().timeMs(), false);
        for (int i = 0; i < 2; i++) {
            quiet.write(SimCluster.ORDERS);
            quiet.round();
            quiet.world.nowMs += SimWorld.HISTORY_MS;
        }
        return first;
    }

    private Sweeper sweeperOn(MemoryStore store) {
        return new Sweeper(new Bucket("sim://bucket", store), cluster.owners.get(1));
    }

    private void sweep(Sweeper sweeper) {
        sweeper.sweep(quiet.round().catalog(), quiet.world.nowMs, SimWorld.HISTORY_MS);
    }

    private void takeOver(Bucket bucket, PointChoice choice) {
        TakeOver.run(bucket, choice, new MemoryOwnerFile(), quiet.world.clock, quiet.world.random, followed -> {});
    }

    private Driver driverOn(Bucket bucket) {
        SimBroker first = cluster.brokers.get(1);
        SimWorld world = quiet.world;
        return new Driver(bucket, first, first.follower, world.limits, world.clock, world.random);
    }

    private Driver driverWithEventBefore(Step.Kind kind, Runnable event) {
        SimBroker first = cluster.brokers.get(1);
        Brokers brokers = new Brokers() {
            @Override
            public View view(long leastVersion) {
                return first.view(leastVersion);
            }

            @Override
            public CompletableFuture<StepResult> ask(int broker, Step step) {
                if (broker == 1 && step.kind() == kind) {
                    event.run();
                }
                return first.ask(broker, step);
            }
        };
        SimWorld world = quiet.world;
        return new Driver(quiet.bucket, brokers, first.follower, world.limits, world.clock, world.random);
    }
}

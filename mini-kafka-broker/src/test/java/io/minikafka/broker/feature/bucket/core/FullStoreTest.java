package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.feature.bucket.store.StoreFullException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FullStoreTest {
    private final QuietCluster quiet = new QuietCluster();
    private final SimWorld world = quiet.world;
    private final FullStore full = new FullStore(
            quiet.bucket, quiet.cluster.brokers.get(1), () -> SimWorld.HISTORY_MS, world.clock, world.random);
    private Catalog catalog;

    @BeforeEach
    void saveThreeTopics() {
        for (String topic : List.of(SimCluster.ORDERS, SimCluster.SCRATCH, SimCluster.CLICKS)) {
            quiet.write(topic);
            catalog = quiet.round().catalog();
        }
    }

    @Test
    void uploadsOfFailedRoundsAreDeletedUnlessTheirRestorePointMayStillAppear() {
        String failed = upload(SimCluster.ORDERS, 1);
        String claimed = upload(SimCluster.ORDERS, 2);
        quiet.cluster.owners.get(3).claim(catalog.head().id().tag(), 2);

        assertThat(full.free(catalog)).isFalse();

        assertThat(quiet.objects).containsKey(claimed).doesNotContainKey(failed);
    }

    @Test
    void deletedTopicsAndRecordsAreFreedAfterTheHistory() {
        full.free(catalog);
        world.nowMs += SimWorld.HISTORY_MS;
        quiet.cluster.createScratchAgain();
        SimPartition clicks = quiet.topic(SimCluster.CLICKS);
        clicks.trim(clicks.highWatermark());
        assertThat(full.free(catalog)).as("they were deleted just now").isFalse();
        world.nowMs += SimWorld.HISTORY_MS;

        assertThat(full.free(catalog)).isTrue();

        assertThat(quiet.store.content.keysBelow(ObjectKeys.SEGMENTS))
                .singleElement()
                .asString()
                .contains("orders");
        assertThat(quiet.store.content.keysBelow(ObjectKeys.TAILS)).hasSize(1);
        quiet.round();
        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(2);
    }

    @Test
    void aPartitionWithoutALeaderKeepsAllItsObjects() {
        upload(SimCluster.ORDERS, 1);
        SimPartition orders = quiet.topic(SimCluster.ORDERS);
        orders.lose(orders.leader);
        Set<String> before = Set.copyOf(quiet.objects.keySet());

        freeAfterHistory();

        assertThat(quiet.objects.keySet()).isEqualTo(before);
    }

    @Test
    void tieredRecordsThatHaveLeftTheDiskStay() {
        quiet.cluster.tiering.isEnabled = true;
        quiet.write(SimCluster.ARCHIVE);
        catalog = quiet.round().catalog();
        SimPartition archive = quiet.topic(SimCluster.ARCHIVE);
        archive.log().trim(catalog.partition(archive.id).range().segmentEnd());

        freeAfterHistory();

        assertThat(quiet.restore().topics.get(SimCluster.ARCHIVE).batches).hasSize(2);
    }

    @Test
    void nothingIsDeletedWhileAnAbsentBrokerMayRunItsOwnRound() {
        upload(SimCluster.ORDERS, 1);
        quiet.cluster.createScratchAgain();
        quiet.cluster.fence(2);
        Set<String> before = Set.copyOf(quiet.objects.keySet());

        freeAfterHistory();

        assertThat(quiet.objects.keySet()).isEqualTo(before);
    }

    @Test
    void aLongerHistoryStopsTheDeletionAtOnce() {
        quiet.cluster.createScratchAgain();
        int before = quiet.objects.size();
        LongSupplier pausedAfterOne = () -> quiet.objects.size() < before ? Long.MAX_VALUE : 0;

        new FullStore(quiet.bucket, quiet.cluster.brokers.get(1), pausedAfterOne, world.clock, world.random)
                .free(catalog);

        assertThat(quiet.objects).hasSize(before - 1);
    }

    @Test
    void nothingIsDeletedAfterATakeOver() {
        quiet.cluster.createScratchAgain();
        full.free(catalog);
        world.nowMs += SimWorld.HISTORY_MS;
        TakeOver.run(
                quiet.bucket,
                new PointChoice(Long.MAX_VALUE, false),
                new MemoryOwnerFile(),
                world.clock,
                world.random,
                followed -> {});
        Set<String> before = Set.copyOf(quiet.objects.keySet());

        assertThatThrownBy(() -> full.free(catalog)).hasMessageContaining("is no longer the newest");
        assertThat(quiet.objects.keySet()).isEqualTo(before);
    }

    @Test
    void aStoreWithoutRoomForANoticeIsOpenedAndSwept() {
        world.nowMs += SimWorld.HISTORY_MS;
        catalog = quiet.round().catalog();
        Bucket bucket = new Bucket("sim://bucket", new MemoryStore(quiet.objects) {
            @Override
            public boolean putIfAbsent(String key, byte[] content) throws IOException {
                throw new StoreFullException("No space left on device");
            }
        });

        bucket.prepareForWrites();
        new Sweeper(bucket, quiet.cluster.owners.get(1))
                .sweep(catalog, world.nowMs + SimWorld.HISTORY_MS, SimWorld.HISTORY_MS);

        assertThat(quiet.store.content.keysBelow(ObjectKeys.POINTS)).containsExactly(ObjectKeys.point(4));
    }

    private void freeAfterHistory() {
        full.free(catalog);
        world.nowMs += SimWorld.HISTORY_MS;
        full.free(catalog);
    }

    private String upload(String topic, long tag) {
        String key = ObjectKeys.segment(
                quiet.topic(topic).id, 9, new PointId(catalog.head().number() + 1, tag));
        quiet.objects.put(key, new byte[1]);
        return key;
    }
}

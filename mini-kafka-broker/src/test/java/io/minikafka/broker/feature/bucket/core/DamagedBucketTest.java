package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Single cases of a bucket that loses or changes objects, a later release, and a store without conditional writes. */
final class DamagedBucketTest {
    private final QuietCluster quiet = new QuietCluster();

    @BeforeEach
    void writeThreeRestorePoints() {
        for (int i = 0; i < 3; i++) {
            quiet.write(SimCluster.ORDERS);
            quiet.round();
        }
    }

    static Stream<String> directories() {
        return Stream.of(ObjectKeys.POINTS, ObjectKeys.SEGMENTS, ObjectKeys.TAILS);
    }

    @ParameterizedTest
    @MethodSource("directories")
    void aRestoreNamesAMissingObject(String directory) {
        String key = neededKey(directory);

        quiet.objects.remove(key);

        assertThatThrownBy(quiet::restore).hasMessage("sim://bucket/" + key + " is missing");
    }

    @ParameterizedTest
    @MethodSource("directories")
    void aRestoreNamesAnObjectWithAChangedByte(String directory) {
        String key = neededKey(directory);

        quiet.objects.get(key)[40] ^= 1;

        assertThatThrownBy(quiet::restore).hasMessageStartingWith("sim://bucket/" + key + " is damaged");
    }

    @ParameterizedTest
    @MethodSource("directories")
    void aRestoreNamesATruncatedObject(String directory) {
        String key = neededKey(directory);

        quiet.objects.put(key, Arrays.copyOf(quiet.objects.get(key), 30));

        assertThatThrownBy(quiet::restore).hasMessageStartingWith("sim://bucket/" + key + " is damaged");
    }

    private String neededKey(String directory) {
        return directory.equals(ObjectKeys.TAILS) ? quiet.objects.lastKey() : quiet.firstKey(directory);
    }

    @Test
    void aRestorePointUnderAnotherNumberIsRefused() {
        quiet.objects.put(ObjectKeys.point(4), quiet.objects.get(ObjectKeys.point(2)));

        assertThatThrownBy(quiet::restore)
                .hasMessageContaining(
                        "contains restore point 2. Put it back, or restore the state before it with --at ");
    }

    @Test
    void theSweepFindsAMissingRemoteSegmentAndTheNextRoundSavesItAgain() {
        String key = quiet.firstKey(ObjectKeys.SEGMENTS);
        quiet.objects.remove(key);

        Sweeper.Result result = quiet.sweep();
        quiet.driver().repair(result);
        quiet.round();

        assertThat(result.losses().segments())
                .singleElement()
                .matches(lost -> lost.partition().equals(quiet.topic(SimCluster.ORDERS).id))
                .extracting(Losses.Segment::cause)
                .isEqualTo("sim://bucket/" + key + " is missing");
        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    @Test
    void theSweepFindsAMissingTailObjectAndTheNextRestorePointIsFull() {
        assertThat(quiet.sweep().losses().chain()).isEmpty();
        quiet.objects.remove(neededKey(ObjectKeys.TAILS));

        quiet.driver().repair(quiet.sweep());

        assertThat(quiet.round().isAfterDamage()).isTrue();
        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    @Test
    void aDamagedLocalBatchKeepsItsTailObjectWhenAFullRestorePointIsDue() {
        damageLastLocalBatch();
        quiet.world.nowMs += SimWorld.HISTORY_MS;

        Catalog catalog = quiet.round().catalog();

        SimPartition orders = quiet.topic(SimCluster.ORDERS);
        assertThat(catalog.head().unsaved()).containsOnlyKeys(SimCluster.ORDERS);
        assertThat(catalog.head().isFull()).isFalse();
        assertThat(catalog.partition(orders.id).range().endOffset()).isEqualTo(orders.highWatermark());
        assertThat(quiet.round().hasWritten()).as("the partition stays unsaved").isFalse();
    }

    @Test
    void aNewChainWaitsForAPartitionWithoutALeader() {
        quiet.objects.remove(ObjectKeys.point(2));
        quiet.driver().resign();

        assertRoundsWaitForLeader();
    }

    @Test
    void theRestorePointAfterATakeOverWaitsForTheLeaderOfAPartitionWithATail() {
        takeOver();

        assertRoundsWaitForLeader();
    }

    @Test
    void theRestorePointAfterATakeOverWaitsForATailThatIsDamagedOnDisk() {
        takeOver();
        damageLastLocalBatch();

        assertThatThrownBy(quiet::round).hasMessageContainingAll("waits for orders", "damaged on disk");
        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    private void assertRoundsWaitForLeader() {
        SimPartition orders = quiet.topic(SimCluster.ORDERS);
        orders.commit();
        orders.lose(orders.leader);

        assertThatThrownBy(quiet::round).hasMessageStartingWith("partitions have no leader");
        assertThatThrownBy(quiet::round).hasMessageEndingWith("waits for orders: it has no leader");
        SimCluster.IDS.forEach(quiet.cluster::rejoin);
        quiet.round();

        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    private void takeOver() {
        PointChoice newest = new PointChoice(Long.MAX_VALUE, false);
        TakeOver.run(
                quiet.bucket,
                newest,
                quiet.cluster.owners.get(1),
                quiet.world.clock,
                quiet.world.random,
                followed -> {});
        quiet.driver().resign();
    }

    private void damageLastLocalBatch() {
        SimLog log = quiet.topic(SimCluster.ORDERS).log();
        log.damaged = log.batches.get(log.batches.size() - 1);
    }

    @Test
    void aDriverBeginsANewChainIfItsOwnLacksARestorePoint() {
        quiet.objects.remove(ObjectKeys.point(2));
        quiet.driver().resign();

        PointHead head = quiet.round().catalog().head();

        assertThat(head.full()).isEqualTo(4);
        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    @Test
    void aDriverBeginsANewChainInAnEmptiedBucketOnlyIfItIsAsked() {
        quiet.objects.clear();
        quiet.write(SimCluster.ORDERS);

        assertThatThrownBy(quiet::round).hasMessage("the predecessor of restore point 4 was deleted");
        assertThatThrownBy(quiet::round).hasMessageContainingAll("the bucket is empty", "--begin-anew");
        quiet.driver().mayBeginAnew(true);
        quiet.round();

        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(8);
    }

    @Test
    void aDamagedNewestRestorePointStopsTheBackupUntilItIsDeleted() {
        quiet.objects.get(ObjectKeys.point(3))[40] ^= 1;
        quiet.driver().resign();

        assertThatThrownBy(quiet::round).hasMessageContaining("cannot tell who owns the bucket");
        quiet.objects.remove(ObjectKeys.point(3));
        quiet.round();

        assertThat(quiet.restore().topics.get(SimCluster.ORDERS).batches).hasSize(6);
    }

    @Test
    void nothingIsWrittenToABucketOfALaterFormat() {
        quiet.objects.put(ObjectKeys.FORMAT, "{\"format\":2}".getBytes(StandardCharsets.UTF_8));
        Set<String> before = Set.copyOf(quiet.objects.keySet());
        quiet.driver().resign();
        quiet.write(SimCluster.ORDERS);

        assertThatThrownBy(quiet::round).hasMessageEndingWith("has format 2; this release reads up to 1");
        assertThat(quiet.objects.keySet()).isEqualTo(before);
    }

    @Test
    void aRestorePointOfALaterFormatIsNotTakenForDamage() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write("{\"format\":2}".getBytes(StandardCharsets.UTF_8));
        }
        quiet.objects.put(ObjectKeys.point(2), bytes.toByteArray());
        quiet.driver().resign();

        assertThatThrownBy(quiet::round).hasMessageEndingWith("has format 2; this release reads up to 1");
        assertThatThrownBy(quiet::restore).hasMessageEndingWith("has format 2; this release reads up to 1");
    }

    @Test
    void aStoreThatIgnoresIfNoneMatchIsRefused() {
        Bucket bucket = new Bucket("sim://bucket", new MemoryStore(quiet.objects) {
            @Override
            public boolean putIfAbsent(String key, byte[] content) {
                objects.put(key, content);
                return true;
            }
        });
        PointChoice newest = new PointChoice(Long.MAX_VALUE, false);
        SimBroker broker = quiet.cluster.brokers.get(1);
        SimWorld world = quiet.world;
        Driver driver = new Driver(bucket, broker, broker.follower, world.limits, world.clock, world.random);
        quiet.write(SimCluster.ORDERS);

        assertThatThrownBy(driver::round).hasMessageContaining("ignores If-None-Match");
        assertThatThrownBy(() ->
                        TakeOver.run(bucket, newest, new MemoryOwnerFile(), world.clock, world.random, followed -> {}))
                .hasMessageContaining("ignores If-None-Match");
        assertThat(bucket.newestNumber()).isEqualTo(3);
    }
}

package io.minikafka.broker.feature.bucket.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.feature.bucket.core.RemoteSegment;
import io.minikafka.broker.feature.bucket.store.FolderStore;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cache with room for one segment, whose time and downloads the test controls. */
final class SegmentCacheTest {
    private final Queue<Runnable> downloads = new ArrayDeque<>();
    private final FaultyDisk disk = new FaultyDisk();
    private long nowMs;
    private FolderStore store;
    private DataFolder folder;
    private SegmentCache cache;
    private SegmentId first;
    private SegmentId second;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        store = new FolderStore(directory.resolve("bucket"));
        folder = DataFolder.open(directory.resolve("data"), 1, disk);
        cache = new SegmentCache(
                new CacheFiles(new Bucket("file://bucket", store), folder),
                downloads::add,
                () -> {},
                1 << 20,
                () -> nowMs);
        first = upload(0);
        second = upload(1);
        assertThat(arrives(first)).isTrue();
    }

    @AfterEach
    void close() throws IOException {
        cache.close();
        folder.close();
    }

    @Test
    void aSegmentStaysUntilItsReaderHasFinishedAndItsRegionsAreSent() {
        assertThat(arrives(second)).isFalse();
        try (LogRegion region = read(first)) {
            cache.finish(first);
            assertThat(arrives(second)).isFalse();
            assertThat(region.readFully().remaining()).isEqualTo(first.segment().bytes());
        }

        assertThat(arrives(second)).isTrue();
        assertThat(cache.bytesOnDisk()).isEqualTo(second.segment().bytes());
        assertThat(folder.path().resolve("bucket-cache").toFile().list()).hasSize(1);
    }

    @Test
    void aSegmentWhoseReaderHasGoneMakesRoom() {
        nowMs += 3_001;

        assertThat(arrives(second)).isTrue();
    }

    @Test
    void aSlowReaderLetsOthersHaveTheirTurn() {
        for (; nowMs <= 10_000; nowMs += 1_000) {
            read(first).close();
            assertThat(arrives(second)).isFalse();
        }

        assertThat(arrives(second)).isTrue();
    }

    @Test
    void aPrefetchEvictsNothingThatIsBeingRead() {
        cache.prefetch(List.of(second));
        assertThat(downloads).isEmpty();

        cache.finish(first);
        cache.prefetch(List.of(second));
        assertThat(downloads).hasSize(1);
        downloads.remove().run(); // which closes its file
    }

    @Test
    void theFaultOfAMissingObjectEndsWithoutAReaderWhenItIsBack() throws IOException {
        cache.finish(first);
        store.delete(second.segment().object(second.partition()).key());
        assertThatThrownBy(() -> arrives(second)).hasMessageContaining("is missing");
        assertThat(cache.unreadable()).hasSize(1);

        upload(1);
        nowMs += 60_001;
        cache.recheckUnreadable();
        downloads.remove().run();

        assertThat(cache.unreadable()).isEmpty();
    }

    @Test
    void aDownloadThatHangsIsReportedUntilItEnds() {
        cache.finish(first);
        assertThatThrownBy(() -> read(second)).isInstanceOf(NotLocalException.class);
        assertThat(cache.unreadable()).isEmpty();

        nowMs += 30_001;
        assertThat(cache.unreadable()).singleElement().asString().contains("clicks-0 have not arrived");

        downloads.remove().run();
        assertThat(cache.unreadable()).isEmpty();
    }

    @Test
    void aLargeCacheKeepsOnlyWhatIsBeingReadWhileProducersNeedTheDisk() {
        cache.close();
        cache = new SegmentCache(
                new CacheFiles(new Bucket("file://bucket", store), folder),
                downloads::add,
                () -> {},
                1 << 30,
                () -> nowMs);
        assertThat(List.of(first, second)).allMatch(this::arrives);
        disk.resize(100 << 20);
        disk.leaveRoomFor(20 << 20);

        cache.fitToDisk();
        assertThat(cache.bytesOnDisk()).isEqualTo(second.segment().bytes());
        assertThat(arrives(first)).isFalse();
        cache.finish(second);
        assertThat(arrives(first)).isTrue();

        nowMs += 3_001;
        cache.fitToDisk();
        assertThat(folder.path().resolve("bucket-cache")).isEmptyDirectory();

        disk.leaveRoomFor(30 << 20);
        cache.fitToDisk();
        assertThat(List.of(first, second)).allMatch(this::arrives);
    }

    /** Reads until no download is left to run. */
    private boolean arrives(SegmentId id) {
        try {
            read(id).close();
            return true;
        } catch (NotLocalException e) {
            if (downloads.isEmpty()) {
                return false;
            }
            downloads.remove().run();
            return arrives(id);
        }
    }

    private LogRegion read(SegmentId id) {
        RemoteSegment remote = id.segment();
        return cache.read(
                id,
                why -> new NotLocalException(why, new CompletableFuture<>()),
                local -> local.read(remote.firstOffset(), remote.endOffset(), 1, IsolationLevel.READ_UNCOMMITTED));
    }

    private SegmentId upload(long offset) throws IOException {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[160], Compression.NONE);
        builder.append(0, null, new byte[1], null);
        ByteBuffer batch = builder.build(offset, 0, TimestampType.CREATE_TIME);
        byte[] content = new byte[batch.remaining()];
        batch.get(content);
        CRC32C crc = new CRC32C();
        crc.update(content);
        RemoteSegment segment = new RemoteSegment(
                offset, offset + 1, 0, 0, 0, content.length, new PointId(1, 1), content.length, (int) crc.getValue());
        PartitionId partition = new PartitionId("id", 0);
        store.putIfAbsent(segment.object(partition).key(), content);
        return new SegmentId(new TopicPartition("clicks", 0), partition, segment);
    }
}

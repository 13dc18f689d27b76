package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.feature.bucket.core.SavedRange;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRecords;
import io.minikafka.common.DiskHeadroom;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a restore from filling the disk of a leader. A tiered topic may be larger than the disk, so its copy pauses after each
 * window until the bucket has the records and local retention has run.
 *
 * <p>Threads: that of the copy.
 */
final class DiskRoom {
    private static final long MAX_WINDOW_BYTES = 256 << 20;
    private static final long MAX_WINDOW_SEGMENTS = 16;

    private final RestoreParts parts;
    private final Waiting waiting;
    private final Set<RestoredPartition> inWindow = new HashSet<>();
    private long windowBytes;

    DiskRoom(RestoreParts parts, Waiting waiting) {
        this.parts = parts;
        this.waiting = waiting;
    }

    /** Refuses a topic whose replicas on this broker do not fit. */
    void require(SavedTopic saved, List<Partition> replicas) {
        long needed = replicas.stream()
                .filter(replica -> !replica.records().hasLocalRetention())
                .mapToLong(replica -> missingBytes(saved, replica))
                .sum();
        require(needed);
    }

    /** Also before each append, because producers, other restores and recent tiered records take space meanwhile. */
    void require(long needed) {
        long usable = usableBytes();
        if (needed > usable) {
            throw Failures.lasting("the records take " + needed + " more bytes on broker "
                    + parts.broker.config().brokerId() + ", but its disk has only " + usable
                    + " to spare beside the room for producers");
        }
    }

    private static long missingBytes(SavedTopic saved, Partition replica) {
        SavedPartition all = saved.partition(replica.id().partition());
        if (replica.log().logEndOffset() >= all.range().endOffset()) {
            return 0;
        }
        int first = all.indexAfter(replica.log().logEndOffset());
        return new SavedPartition(
                        all.range(),
                        all.segments().subList(first, all.segments().size()),
                        List.of())
                .bytes();
    }

    void appended(RestoredPartition log, int bytes) {
        if (!log.partition.records().hasLocalRetention()) {
            return;
        }
        inWindow.add(log);
        windowBytes += bytes;
        long limit = Math.min(
                MAX_WINDOW_BYTES,
                MAX_WINDOW_SEGMENTS * log.partition.log().config().segmentBytes());
        if (windowBytes >= Math.min(limit, usableBytes() / 4)) {
            waiting.until("the old records cannot leave the disk yet; see mini-kafka bucket describe", () -> {
                parts.backup.startRound();
                inWindow.removeIf(this::hasLeftDisk);
                return inWindow.isEmpty();
            });
            windowBytes = 0;
        }
    }

    private boolean hasLeftDisk(RestoredPartition log) {
        log.requireLed();
        PartitionRecords records = log.partition.records();
        Failures.await(CompletableFuture.runAsync(records::applyLocalRetention, parts.broker.cleanerThread()));
        SavedRange uploaded = parts.backup.savedRange(log.partition);
        return uploaded.endOffset() >= log.endOffset() && !records.isLocalRetentionDue(uploaded.segmentEnd());
    }

    /** Producers are refused at one {@link DiskHeadroom}, and the cache of tiered topics shrinks at two. */
    private long usableBytes() {
        DataFolder folder = parts.broker.folder();
        try {
            FileSystem.DiskSpace space = folder.files().diskSpace(folder.path());
            return space.totalBytes() > 0
                    ? Math.max(0, space.usableBytes() - DiskHeadroom.of(space.totalBytes()) * 3 / 2)
                    : Long.MAX_VALUE;
        } catch (IOException e) {
            throw Failures.lasting("the free space of " + folder.path() + " cannot be read: " + e.getMessage());
        }
    }
}

package io.minikafka.broker.feature.bucket.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The remote segments that a listing or a download has found to be lost. Their partitions are uploaded again once. If the catalog names such a segment after
 * that, no disk has its records, and it remains a fault until the object is back or the records are deleted.
 *
 * <p>Threads: that of the driver.
 */
public final class LostSegments {
    private static final int MAX_RECHECKED = 10;
    private static final int MAX_READ = 1_000;
    /** A damaged object is asked for less often than a missing one, because the store sends all of it. */
    private static final long RECHECK_DAMAGED_MS = 600_000;

    private final Bucket bucket;
    private final Consumer<String> notices;
    private final Map<String, Losses.Segment> byKey = new TreeMap<>();
    private final Set<String> read =
            new HashSet<>(); // keys that a verification has reported; no listing proves them intact
    private final Map<String, Long> nextRecheckMs = new HashMap<>();
    private final Set<PartitionId> toResave = new HashSet<>();
    private Set<PartitionId> inUpload = Set.of();

    LostSegments(Bucket bucket, Consumer<String> notices) {
        this.bucket = bucket;
        this.notices = notices;
    }

    /** Describes a remote segment that cannot be read, with the remedy. {@code cause} names the object. */
    public static String fault(String partition, RemoteSegment segment, String cause) {
        return "offsets " + segment.firstOffset() + " to " + (segment.endOffset() - 1) + " of " + partition
                + " cannot be read: " + cause + ". Put the object back, or delete all records before "
                + segment.endOffset() + " with \"mini-kafka topics trim\"";
    }

    /** Takes the result of a listing, and returns whether it has a loss that was not known. */
    boolean update(List<Losses.Segment> listed) {
        Set<String> keys = listed.stream().map(lost -> lost.object().key()).collect(Collectors.toSet());
        byKey.keySet().removeIf(key -> !keys.contains(key) && !read.contains(key));
        int known = byKey.size();
        listed.forEach(this::add);
        nextRecheckMs.clear();
        return byKey.size() > known;
    }

    /** Takes a finding of a verification. */
    void addVerified(Losses.Segment lost) {
        if (read.size() < MAX_READ) {
            read.add(lost.object().key());
            add(lost);
        }
    }

    private void add(Losses.Segment lost) {
        if (byKey.put(lost.object().key(), lost) == null) {
            toResave.add(lost.partition());
            notices.accept(lost.cause() + ", so the restore points that name it cannot be restored."
                    + " The local records of its partition are uploaded again");
        }
    }

    /** Forgets the losses that the catalog no longer names, and returns whether there were any. */
    boolean forgetReplaced(Catalog catalog) {
        return byKey.values().removeIf(lost -> !lost.isIn(catalog));
    }

    /** Asks the store for some of the objects, because an operator may have put them back. Returns whether any is back. */
    boolean forgetReturned(long nowMs) {
        int known = byKey.size();
        int stillLost = 0;
        for (Iterator<Losses.Segment> all = byKey.values().iterator(); all.hasNext() && stillLost < MAX_RECHECKED; ) {
            if (isBack(all.next().object(), nowMs)) {
                all.remove();
            } else {
                stillLost++;
            }
        }
        read.retainAll(byKey.keySet());
        nextRecheckMs.keySet().retainAll(byKey.keySet());
        return byKey.size() < known;
    }

    private boolean isBack(StoredObject object, long nowMs) {
        if (nowMs < nextRecheckMs.getOrDefault(object.key(), nowMs)) {
            return false;
        }
        Optional<byte[]> content = bucket.find(object.key());
        content.ifPresent(bytes -> nextRecheckMs.put(object.key(), nowMs + RECHECK_DAMAGED_MS));
        return content.filter(bytes -> StoredObject.of(object.key(), bytes).equals(object))
                .isPresent();
    }

    /** The keys that a listing may take for intact. */
    Set<String> damagedKeys() {
        return toResave.isEmpty() ? Set.of() : Set.copyOf(read);
    }

    /** Returns the partitions that this round has to upload again. A loss before the start of its log needs no upload. */
    Set<PartitionId> beginUpload(Map<PartitionId, Long> startOffsets) {
        toResave.retainAll(
                byKey.values().stream().map(Losses.Segment::partition).collect(Collectors.toSet()));
        inUpload = byKey.values().stream()
                .filter(lost -> lost.remote().endOffset() > startOffsets.getOrDefault(lost.partition(), 0L))
                .map(Losses.Segment::partition)
                .filter(toResave::contains)
                .collect(Collectors.toSet());
        return inUpload;
    }

    /** The restore point of that round is in the bucket. A tiered partition that is behind may have further missing segments. */
    void written(RestorePoint point, Catalog catalog) {
        point.changes().stream()
                .filter(change -> !(change.range().isTiered() && change.range().isBehind()))
                .map(PartitionChange::id)
                .filter(inUpload::contains)
                .forEach(toResave::remove);
        toResave.retainAll(catalog.partitions().keySet());
    }

    /** Describes the losses that an upload has not repaired. */
    List<String> faults(Function<PartitionId, String> names) {
        return byKey.values().stream()
                .filter(lost -> !toResave.contains(lost.partition()))
                .map(lost -> fault(names.apply(lost.partition()), lost.remote(), lost.cause()))
                .toList();
    }
}

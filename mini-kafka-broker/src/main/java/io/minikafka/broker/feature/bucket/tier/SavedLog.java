package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.feature.bucket.core.RemoteSegment;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.log.BackedUpLog;
import io.minikafka.broker.log.DetachedSegment;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.RemoteLog;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** The records from {@code startOffset} up to {@code localStart}, in the remote segments that a restore point names. */
record SavedLog(
        Partition partition,
        SavedPartition saved,
        long startOffset,
        long localStart,
        SegmentCache cache,
        Function<String, BrokerException> later)
        implements RemoteLog {
    static BrokerException outOfRange(Partition partition, long offset, long startOffset) {
        return new BrokerException(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                "read of " + partition.id() + " at offset " + offset + ": the log has offsets " + startOffset + " to "
                        + partition.log().logEndOffset());
    }

    @Override
    public void requireKnown() {}

    @Override
    public OptionalLong endOfSegments() {
        return saved.hasTieredRecordsFrom(startOffset)
                ? OptionalLong.of(saved.range().segmentEnd())
                : OptionalLong.empty();
    }

    @Override
    public Optional<LogRegion> read(long offset, int maxBytes, IsolationLevel isolation) {
        if (offset < startOffset) {
            throw outOfRange(partition, offset, startOffset);
        }
        int first = saved.indexAfter(offset);
        if (first > 0 && saved.segments().get(first - 1).endOffset() == offset) {
            cache.finish(idOf(saved.segments().get(first - 1)));
        }
        List<RemoteSegment> segments = segmentsFrom(offset);
        for (int i = 0; i < segments.size(); i++) {
            RemoteSegment segment = segments.get(i);
            long from = Math.max(offset, segment.firstOffset());
            LogRegion region = read(segment, local -> local.read(from, endOf(segment), maxBytes, isolation));
            if (!region.isEmpty()) {
                if (maxBytes > 1) { // whoever asks for a single batch does not read on
                    cache.prefetch(
                            segments
                                    .subList(i + 1, Math.min(segments.size(), i + 1 + BackupLimits.PARALLEL_REQUESTS))
                                    .stream()
                                    .map(this::idOf)
                                    .toList());
                }
                return Optional.of(region);
            }
        }
        requireNoGap();
        return Optional.empty();
    }

    @Override
    public Optional<TimestampOffset> offsetForTimestamp(long timestamp, InflateBudget budget) {
        for (RemoteSegment segment : segmentsFrom(startOffset)) {
            if (segment.maxTimestamp() >= timestamp) {
                Optional<TimestampOffset> found = search(
                        segment, local -> local.offsetForTimestamp(startOffset, endOf(segment), timestamp, budget));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        requireNoGap();
        return Optional.empty();
    }

    /** The timestamp of a segment is only an upper bound if some of its records are deleted, so the next best may have to be read too. */
    @Override
    public Optional<TimestampOffset> latestRecord(long leastTimestamp, InflateBudget budget) {
        requireNoGap();
        List<RemoteSegment> candidates = segmentsFrom(startOffset).stream()
                .filter(segment -> segment.maxTimestamp() >= leastTimestamp)
                .sorted(Comparator.comparingLong(RemoteSegment::maxTimestamp).reversed())
                .toList();
        Comparator<TimestampOffset> better =
                Comparator.comparingLong(TimestampOffset::timestamp).thenComparingLong(one -> -one.offset());
        TimestampOffset best = new TimestampOffset(leastTimestamp, localStart);
        for (RemoteSegment segment : candidates) {
            if (better.compare(new TimestampOffset(segment.maxTimestamp(), segment.firstOffset()), best) > 0) {
                TimestampOffset found = search(
                                segment, local -> local.latestRecord(startOffset, endOf(segment), budget))
                        .orElse(best);
                best = better.compare(found, best) > 0 ? found : best;
            }
        }
        return Optional.of(best).filter(found -> found.offset() < localStart);
    }

    /** Only segments that end before the local log count, so no byte counts twice. Local retention comes first for the others. */
    @Override
    public long expiredBefore(RetentionConfig limits) {
        List<RemoteSegment> remoteOnly =
                saved.segments().subList(saved.indexAfter(startOffset), saved.indexAfter(localStart));
        BackedUpLog log = new BackedUpLog(partition.log());
        long maxBytes = limits.retentionBytes();
        long bytes = maxBytes < 0
                ? 0
                : log.bytesFromStart()
                        + remoteOnly.stream()
                                .mapToLong(RemoteSegment::batchBytes)
                                .sum();
        long expired = 0;
        for (RemoteSegment segment : remoteOnly) {
            bytes -= segment.batchBytes();
            if ((maxBytes < 0 || bytes < maxBytes) && !log.isExpired(segment.newestMs(), limits.retentionMs())) {
                break;
            }
            expired = segment.endOffset();
        }
        return expired;
    }

    /** A segment from before all leader epochs that the log knows is trusted only if the segments after it lead to this log. */
    private <T> T read(RemoteSegment segment, Function<DetachedSegment, T> reader) {
        requireSameHistory(segment);
        if (partition.log().epochs().at(endOf(segment) - 1) == RecordBatch.NO_LEADER_EPOCH) {
            requireNoGap();
            List<RemoteSegment> rest = segmentsFrom(segment.firstOffset());
            requireSameHistory(rest.getLast());
        }
        return cache.read(idOf(segment), later, reader);
    }

    /** Refuses a segment that the leader epochs of the local log contradict. A round cuts it if only records after the local start differ. */
    private void requireSameHistory(RemoteSegment segment) {
        EpochEnd known = partition.log().epochs().endOf(segment.lastEpoch());
        if (known.epoch() != segment.lastEpoch() || known.endOffset() < endOf(segment)) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the remote segment at offset " + segment.firstOffset() + " of " + partition.id()
                            + " has records that an unclean election has dropped; see \"mini-kafka bucket describe\"");
        }
    }

    private Optional<TimestampOffset> search(
            RemoteSegment segment, Function<DetachedSegment, Optional<TimestampOffset>> search) {
        Optional<TimestampOffset> found = read(segment, search);
        found.ifPresent(
                result -> cache.finish(idOf(segment))); // otherwise the next attempt of the search needs it again
        return found;
    }

    /** The segments that have offsets between {@code offset} and the local log. */
    private List<RemoteSegment> segmentsFrom(long offset) {
        if (offset >= localStart) {
            return List.of();
        }
        List<RemoteSegment> all = saved.segments();
        int last = saved.indexAfter(localStart);
        boolean overlaps = last < all.size() && all.get(last).firstOffset() < localStart;
        return all.subList(saved.indexAfter(offset), overlaps ? last + 1 : last);
    }

    private void requireNoGap() {
        long segmentEnd = saved.range().segmentEnd();
        if (Math.max(startOffset, segmentEnd) < localStart) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "offsets " + segmentEnd + " to " + (localStart - 1) + " of " + partition.id()
                            + " are neither in its local log nor in a known remote segment; see \"mini-kafka bucket describe\"");
        }
    }

    private long endOf(RemoteSegment segment) {
        return Math.min(segment.endOffset(), localStart);
    }

    private SegmentId idOf(RemoteSegment segment) {
        return new SegmentId(partition.id(), TieredPartitions.idOf(partition), segment);
    }
}

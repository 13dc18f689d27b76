package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.BatchComparison.Difference;
import io.minikafka.broker.feature.mirror.BatchComparison.Outcome;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.LeftOut;
import io.minikafka.common.rpc.JsonObject;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Compares the next part of one partition with the source, at the leader of the copy. Used once, on the {@link Verifier}'s thread. */
final class VerifyStep {
    /** The most bytes that a step reads on each side. A larger batch is still read whole. */
    static final int MAX_BYTES = 4 << 20;

    private static final int MIN_FETCH_BYTES = 64 << 10;

    private final Partition partition;
    private final TopicPartition id;
    private final VerifyMirror.Range range;
    private final Source source;
    private final Source.Topic original;
    private final int maxBytes;
    private final boolean isCompacted;
    private final boolean mayBeginLater;
    private final Map<LeftOut, Long> leftOut = new EnumMap<>(LeftOut.class);
    private int fetchedBytes;

    VerifyStep(
            Partition partition, VerifyMirror.Range range, Source source, Source.Topic original, MirrorImage mirror) {
        this.partition = partition;
        this.id = partition.id();
        this.range = range;
        this.source = source;
        this.original = original;
        this.maxBytes = mirror.bytesPerSecond() == 0 ? MAX_BYTES : (int) Math.min(MAX_BYTES, mirror.bytesPerSecond());
        this.isCompacted = partition.log().config().compaction().isPresent();
        // A copy has no retention of its own, and a compacted topic is copied whole.
        this.mayBeginLater = mirror.sinceMs() >= 0 && !isCompacted;
    }

    /** Reads our offsets before those of the source, which is then never behind unless it has lost records. */
    CompletableFuture<JsonObject> run() {
        long start = partition.records().earliestOffset();
        long end = Math.max(start, partition.highWatermark());
        return offsetAtSource(Source.EARLIEST)
                .thenCompose(sourceStart -> offsetAtSource(Source.LATEST)
                        .thenCompose(sourceEnd -> compare(start, end, sourceStart, sourceEnd)));
    }

    private CompletableFuture<Long> offsetAtSource(long timestamp) {
        return source.offsets(List.of(id), timestamp)
                .thenApply(found -> found.get(id).orThrow());
    }

    private CompletableFuture<JsonObject> compare(long start, long end, long sourceStart, long sourceEnd) {
        if (sourceStart < start && !mayBeginLater) {
            Outcome late = differs(sourceStart, "the source begins at this offset, and the copy at " + start);
            return CompletableFuture.completedFuture(result(late, true));
        }
        leaveOut(LeftOut.BEFORE_COPY, sourceStart, start);
        leaveOut(LeftOut.DELETED_AT_SOURCE, start, Math.min(end, sourceStart));
        long from = Math.max(range.offset, Math.max(start, sourceStart));
        long upTo = Math.min(range.endOffset, Math.min(end, sourceEnd));
        if (from < upTo) {
            return compareBatches(from, upTo).thenApply(outcome -> result(outcome, false));
        }
        leaveOut(LeftOut.LAG, Math.max(end, sourceStart), range.endOffset);
        Outcome last = sourceEnd < end
                ? differs(sourceEnd, "the source ends at this offset, and the copy at " + end)
                : new Outcome(range.endOffset, 0, Map.of(), Optional.empty());
        return CompletableFuture.completedFuture(result(last, true));
    }

    private static Outcome differs(long offset, String reason) {
        return new Outcome(offset, 0, Map.of(), Optional.of(new Difference(offset, reason)));
    }

    private void leaveOut(LeftOut reason, long from, long upTo) {
        long offsets = Math.min(upTo, range.endOffset) - Math.max(from, range.offset);
        if (offsets > 0) {
            leftOut.put(reason, offsets);
        }
    }

    private CompletableFuture<Outcome> compareBatches(long from, long upTo) {
        ByteBuffer ours;
        try (LogRegion region = partition.read(from, maxBytes)) {
            ours = region.readFully();
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.KAFKA_STORAGE_ERROR) {
                throw e;
            }
            return CompletableFuture.completedFuture(differs(from, "the log here cannot be read: " + e.getMessage()));
        }
        // What the source sends beyond our batches would be fetched again.
        int bytes = ours.hasRemaining() ? Math.min(maxBytes, Math.max(MIN_FETCH_BYTES, ours.remaining())) : maxBytes;
        Source.Leader leader = original.leaders().get(id.partition());
        Source.Wanted wanted = new Source.Wanted(id, original.id(), leader.epoch(), from, bytes);
        return source.fetch(leader.id(), List.of(wanted), bytes, 0).thenApply(fetched -> {
            try (fetched) {
                ByteBuffer theirs = batchesOf(fetched, from, upTo, isCompacted || !ours.hasRemaining());
                fetchedBytes = theirs.remaining();
                return new BatchComparison(from, upTo, isCompacted)
                        .compare(ours, partition.log().logEndOffset(), theirs);
            }
        });
    }

    /** A source that throttles, or whose leader is new, may send nothing although it has records. */
    private ByteBuffer batchesOf(Source.Fetched fetched, long from, long upTo, boolean mayHaveGap) {
        for (Source.Part part : fetched.parts()) {
            if (part.partition().equals(id)) {
                Source.throwIf(part.error());
                if (part.batches().hasRemaining() || (mayHaveGap && part.highWatermark() >= upTo)) {
                    return part.batches();
                }
            }
        }
        throw new BrokerException(
                ErrorCode.OFFSET_NOT_AVAILABLE, "the source has sent no records of " + id + " at offset " + from);
    }

    private JsonObject result(Outcome outcome, boolean isLast) {
        leftOut.putAll(outcome.leftOut());
        JsonObject result = JsonObject.EMPTY
                .with("done", isLast || outcome.difference().isPresent())
                .with("nextOffset", outcome.nextOffset())
                .with("equalRecords", outcome.equalRecords())
                .with("fetchedBytes", (long) fetchedBytes)
                .with(
                        "leftOut",
                        leftOut.entrySet().stream()
                                .map(one -> JsonObject.EMPTY
                                        .with("reason", one.getKey().name())
                                        .with("count", one.getValue()))
                                .toList());
        return outcome.difference()
                .map(found -> result.with(
                        "difference",
                        JsonObject.EMPTY.with("offset", found.offset()).with("reason", found.reason())))
                .orElse(result);
    }
}

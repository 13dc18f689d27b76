package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.NeededObjects.Needed;
import io.minikafka.broker.feature.bucket.core.NeededObjects.Piece;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Copies the records of a restore point into logs: first the remote segments, and then the tail ranges in the order of their restore
 * points. The target decides whether a missing or damaged object ends it.
 *
 * <p>Threads: one; the executor downloads a few objects ahead.
 */
public final class Download {
    private final Bucket bucket;
    private final Chain chain;
    private final Executor requests;
    private final Target target;

    /** For each wanted partition, the offset up to which the target has all records. */
    private final Map<PartitionId, Long> positions = new TreeMap<>();

    /** For each partition whose log has begun, its end offset. */
    private final Map<PartitionId, Long> ends = new HashMap<>();

    /** The logs that a restore fills. */
    public interface Target {
        /** Lets the empty log of a partition begin at {@code offset}. It is called once for each partition, before the others. */
        void begin(PartitionId partition, long offset);

        void append(PartitionId partition, ByteBuffer batches);

        /** Lets the log continue after these offsets, or throws. */
        default void skip(LostRange lost) {
            throw Failures.damaged(lost.cause());
        }

        /** Moves the log start offset, after the last append. */
        void finish(PartitionId partition, long startOffset);
    }

    private record Fetched(Needed needed, ByteBuffer content, Optional<String> damage) {}

    public Download(Bucket bucket, Chain chain, Executor requests, Target target) {
        this.bucket = bucket;
        this.chain = chain;
        this.requests = requests;
        this.target = target;
    }

    /** Before {@link #run}: an earlier download of this restore point has begun that log, and has filled it up to {@code endOffset}. */
    public void resume(PartitionId partition, long endOffset) {
        ends.put(partition, endOffset);
    }

    public void run(Set<PartitionId> partitions) {
        partitions.forEach(
                id -> positions.put(id, ends.getOrDefault(id, rangeOf(id).startOffset())));
        NeededObjects needed = new NeededObjects(chain.catalog(), positions);
        new Prefetch<>(needed.segments(), this::fetch, requests)
                .forEachRemaining(segment -> take(segment.needed.pieces().get(0), segment));
        positions.replaceAll((id, position) -> Math.max(position, rangeOf(id).segmentEnd()));
        new Prefetch<>(needed.tails(chain.points(bucket, requests)), this::fetch, requests)
                .forEachRemaining(this::takeTails);
        positions.keySet().forEach(this::finish);
    }

    private Fetched fetch(Needed needed) {
        try {
            return new Fetched(needed, ByteBuffer.wrap(bucket.download(needed.object())), Optional.empty());
        } catch (BrokerException e) {
            return new Fetched(needed, ByteBuffer.allocate(0), Optional.of(Failures.damageOf(e)));
        }
    }

    private void takeTails(Fetched object) {
        for (Piece piece : object.needed.pieces()) {
            skipUnnamed(piece.partition(), piece.fromOffset());
            take(piece, object);
        }
    }

    private void take(Piece piece, Fetched object) {
        if (object.damage.isPresent()) {
            piece.lostFrom(positions.get(piece.partition()), object.damage.get())
                    .ifPresent(this::skip);
        } else {
            append(piece.partition(), object.content.slice(piece.position(), piece.bytes()), piece.endOffset());
        }
    }

    /** Passes over the batches that the target has already, those before the log start offset, and those after {@code upTo}. */
    private void append(PartitionId id, ByteBuffer batches, long upTo) {
        long position = positions.get(id);
        RecordBatch first = null;
        long end = position;
        int limit = 0;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (batch.nextOffset() > position && batch.nextOffset() <= upTo) {
                limit = batch.position() + batch.sizeInBytes();
                first = first == null ? batch : first;
                end = batch.nextOffset();
            }
        }
        if (first != null) {
            advance(id, first.baseOffset(), end);
            target.append(id, batches.duplicate().position(first.position()).limit(limit));
        }
    }

    private void skipUnnamed(PartitionId id, long upTo) {
        chain.unnamed(bucket, id, positions.get(id), upTo).ifPresent(this::skip);
    }

    private void skip(LostRange lost) {
        advance(lost.partition(), lost.firstOffset(), lost.endOffset());
        target.skip(lost);
    }

    private void advance(PartitionId id, long from, long end) {
        if (ends.put(id, end) == null) {
            target.begin(id, Math.min(from, rangeOf(id).startOffset()));
        }
        positions.put(id, end);
    }

    private void finish(PartitionId id) {
        SavedRange range = rangeOf(id);
        skipUnnamed(id, range.endOffset());
        if (!ends.containsKey(id)) {
            target.begin(id, range.startOffset());
        }
        long end = ends.getOrDefault(id, range.startOffset());
        if (end > range.endOffset()) {
            throw Failures.damaged(
                    bucket.url() + " has records of partition " + id + " beyond its end offset " + range.endOffset());
        }
        if (end < range.endOffset()) {
            // Compaction has removed the last records. The log has to end after them, as groups may have read them.
            target.append(id, emptyBatch(range.endOffset() - 1, range.endOffset(), Math.max(0, range.lastEpoch())));
        }
        target.finish(id, range.startOffset());
    }

    /** Returns a batch without records that has these offsets, or as many of the last ones as a batch can. */
    public static ByteBuffer emptyBatch(long firstOffset, long endOffset, int leaderEpoch) {
        int count = (int) Math.min(endOffset - firstOffset, Integer.MAX_VALUE);
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[RecordBatch.HEADER_BYTES], Compression.NONE);
        builder.skipOffsets(count);
        return builder.build(endOffset - count, leaderEpoch, TimestampType.CREATE_TIME);
    }

    private SavedRange rangeOf(PartitionId id) {
        return chain.catalog().range(id);
    }
}

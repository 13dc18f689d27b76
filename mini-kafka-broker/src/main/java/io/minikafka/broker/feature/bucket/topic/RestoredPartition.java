package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.feature.bucket.core.SavedRange;
import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.topic.MirroredPartition;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Writes saved batches into the log of a leader, during one leader epoch. The log is always a beginning of the saved one, so the next
 * leader continues at its end.
 *
 * <p>Threads: that of the copy. Any thread may call {@link #isLed} and {@link #copiedOffsets}.
 */
final class RestoredPartition {
    /** A log rolls only between appends, so larger ones would make segments that exceed {@code segment.bytes}. */
    private static final int APPEND_BYTES = 256 << 10;

    private static final String REPLICAS =
            "the replicas have not copied the records yet; start any broker that is down";

    final Partition partition;
    private final TopicRegistry registry;
    private final SavedRange saved;
    private final Waiting waiting;
    private final int leaderEpoch;
    private final MirroredPartition log;

    RestoredPartition(Partition partition, TopicRegistry registry, SavedRange saved, Waiting waiting) {
        this.partition = partition;
        this.registry = registry;
        this.saved = saved;
        this.waiting = waiting;
        this.leaderEpoch = partition.leaderEpoch();
        this.log = partition.mirror();
    }

    boolean isLed() {
        return registry.leads(partition)
                && partition.leaderEpoch() == leaderEpoch
                && !partition.log().isClosed();
    }

    void requireLed() {
        if (!isLed()) {
            throw Failures.repeat(partition.id() + " has a new leader");
        }
        partition.requireInService();
    }

    long endOffset() {
        return partition.log().logEndOffset();
    }

    long copiedOffsets() {
        return Math.max(0, Math.min(endOffset(), saved.endOffset()) - saved.startOffset());
    }

    void begin(long offset) {
        if (endOffset() < offset) {
            log.restartAt(offset);
        }
    }

    /** It first waits for the replicas, so that they stay in sync. */
    void append(ByteBuffer batches) {
        awaitReplicas();
        int maxBytes = Math.min(APPEND_BYTES, partition.log().config().segmentBytes());
        int from = batches.position();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            int next = batch.position() + batch.sizeInBytes();
            if (batch.position() > from && next - from > maxBytes) {
                log.append(batches.slice(from, batch.position() - from));
                from = batch.position();
            }
            forgetProducer(batch);
        }
        log.append(batches.slice(from, batches.limit() - from));
    }

    /** Continues after lost offsets. They may have had the abort of an open transaction, so all of those are aborted. */
    void skip(LostRange lost) {
        List<ActiveProducer> open = partition.transactions().inTransaction();
        if (open.size() > lost.endOffset() - endOffset()) {
            throw Failures.lasting(
                    partition.id() + " has more open transactions than lost offsets for their markers, where "
                            + lost.cause() + "; use mini-kafka broker restore --copy --accept-incomplete");
        }
        open.forEach(producer -> appendMarker(producer, false));
        if (endOffset() < lost.endOffset()) {
            log.append(Download.emptyBatch(endOffset(), lost.endOffset(), leaderEpoch));
        }
    }

    private void appendMarker(ActiveProducer producer, boolean isCommit) {
        ByteBuffer marker = new EndTransactionMarker(isCommit, Math.max(0, producer.coordinatorEpoch()))
                .toBatch(producer.producerId(), producer.producerEpoch(), producer.lastBatchTimestamp());
        RecordBatch.at(marker, marker.position()).assign(endOffset(), leaderEpoch);
        log.append(marker);
    }

    /**
     * A producer that still runs begins the new topic with sequence 0, and its batches would pass for duplicates. Transactions need
     * their producer ids, so their logs get a producer reset instead, which takes an offset.
     */
    private static void forgetProducer(RecordBatch batch) {
        if (batch.hasProducerId() && !batch.isTransactional() && !batch.isControl() && batch.isCrcValid()) {
            batch.setProducer(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        }
    }

    /** Also moves the log start offset, which may be inside the first batch and cannot pass the high watermark. */
    private void awaitReplicas() {
        waiting.until(REPLICAS, () -> {
            requireLed();
            return partition.highWatermark() >= endOffset();
        });
        log.followStart(saved.startOffset());
    }

    /** Ends the open transactions, and returns when the log is committed and on the disk. */
    void seal(Predicate<ActiveProducer> isCommitted) {
        awaitReplicas();
        partition.transactions().inTransaction().stream()
                .filter(isCommitted)
                .forEach(producer -> appendMarker(producer, true));
        CompletableFuture<Void> sealed = log.seal(true);
        waiting.until(REPLICAS, () -> {
            requireLed();
            return sealed.isDone();
        });
        Failures.await(sealed);
    }

    /** The timestamp of the first record on the disk, or {@link Long#MAX_VALUE} if there is none. */
    long oldestMs() {
        return partition
                .log()
                .offsetForTimestamp(0, endOffset())
                .map(TimestampOffset::timestamp)
                .orElse(Long.MAX_VALUE);
    }
}

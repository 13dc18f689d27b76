package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * One log that a restore fills. It gets its batches as that of a follower does, which builds its indexes, leader epochs and producer
 * states.
 *
 * <p>Lost offsets may have had the marker of any open transaction, and a later commit of the same producer would then expose aborted
 * records. So they get an abort marker for each open transaction, and an empty batch for the rest.
 *
 * <p>Threads: that of the command.
 */
final class RestoredLog {
    /** A log rolls only between appends, so larger ones would make segments that exceed {@code segment.bytes}. */
    private static final int APPEND_BYTES = 256 << 10;

    /** After an append of this size, the disk writes the log while the next objects are downloaded. */
    private static final int EARLY_SYNC_BYTES = 1 << 20;

    private final PartitionLog log;
    private final LossReport losses;
    private CompletableFuture<Void> earlySync = CompletableFuture.completedFuture(null);
    private LostRange tooShort; // null unless the markers need the offsets of the next batches too

    RestoredLog(PartitionLog log, LossReport losses) {
        this.log = log;
        this.losses = losses;
    }

    long endOffset() {
        return log.logEndOffset();
    }

    int lastEpoch() {
        return log.epochs().latest();
    }

    void append(ByteBuffer batches) {
        int maxBytes = Math.min(APPEND_BYTES, log.config().segmentBytes());
        int from = batches.position();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (tooShort != null) {
                drop(batch);
                from = batch.position() + batch.sizeInBytes();
            } else if (batch.position() > from && batch.position() + batch.sizeInBytes() - from > maxBytes) {
                log.replica().append(batches.slice(from, batch.position() - from));
                from = batch.position();
            }
        }
        if (from < batches.limit()) {
            log.replica().append(batches.slice(from, batches.limit() - from));
        }
        if (batches.remaining() >= EARLY_SYNC_BYTES) {
            earlySync = log.durability().syncNow(); // it covers the earlier ones
        }
    }

    private void drop(RecordBatch batch) {
        LostRange more = new LostRange(
                tooShort.partition(),
                tooShort.endOffset(),
                batch.nextOffset(),
                batch.partitionLeaderEpoch(),
                tooShort.cause());
        losses.add(log.partition(), more);
        skip(more);
    }

    void skip(LostRange lost) {
        if (log.config().compaction().isPresent()) {
            losses.note(
                    log.partition() + " is compacted, so keys may have earlier values, and deleted ones may be back.");
        }
        if (log.transactions().inTransaction().size() > lost.endOffset() - endOffset()) {
            tooShort = lost;
        } else {
            fill(lost);
        }
    }

    private void fill(LostRange lost) {
        int epoch = Math.max(0, lastEpoch());
        for (ActiveProducer producer : log.transactions().inTransaction()) {
            ByteBuffer marker = new EndTransactionMarker(false, Math.max(0, producer.coordinatorEpoch()))
                    .toBatch(producer.producerId(), producer.producerEpoch(), producer.lastBatchTimestamp());
            RecordBatch.at(marker, marker.position()).assign(endOffset(), epoch);
            log.replica().append(marker);
            losses.note("The transaction from offset " + producer.openFrom() + " of " + log.partition()
                    + " is aborted where the lost offsets begin, because they may have had its outcome.");
        }
        if (endOffset() < lost.endOffset()) {
            log.replica().append(Download.emptyBatch(endOffset(), lost.endOffset(), Math.max(epoch, lost.lastEpoch())));
        }
        tooShort = null;
    }

    void finish(long startOffset) {
        if (tooShort != null) {
            fill(tooShort);
        }
        log.moveStart(startOffset);
        Failures.await(earlySync);
    }
}

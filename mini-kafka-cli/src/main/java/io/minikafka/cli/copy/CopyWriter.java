package io.minikafka.cli.copy;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.consumer.ConsumerRecord;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes each record to the target once, with write-ahead logging: before it sends a batch, it stores the batch's source range,
 * producer id and sequence in the checkpoint. The next run either finds that batch in the target or sends it again under the same
 * numbers, so that the broker recognizes a duplicate. A fenced run cannot store a checkpoint, and therefore sends no further batch.
 *
 * <p>The records are not in transactions, because consumers by default also receive those of an aborted one.
 */
final class CopyWriter {
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final short PRODUCER_EPOCH = 0;

    private final Checkpoints checkpoints;
    private final TargetLog log;
    private final int maxMessageBytes;
    private final long producerId;
    private final byte[] buffer = new byte[MAX_BATCH_BYTES];
    private final Map<Integer, Integer> sequences = new HashMap<>();
    private RecordBatchBuilder batch; // null while no record waits
    private ConsumerRecord<byte[], byte[]> last; // of that batch
    private long written;

    CopyWriter(Checkpoints checkpoints, TargetLog log, int maxMessageBytes, long producerId) {
        this.checkpoints = checkpoints;
        this.log = log;
        this.maxMessageBytes = maxMessageBytes;
        this.producerId = producerId;
    }

    long written() {
        return written;
    }

    /** Sends the pending batch of an earlier run, whose records are in {@code range}. */
    void repeat(SourceReader reader, Range range) {
        Checkpoint at = checkpoints.get(range.partition());
        reader.read(List.of(range), this::append);
        if (batch == null) {
            checkpoints.set(range.partition(), new Checkpoint(at.readOffset(), at.targetOffset()));
        } else {
            send(at.pending().orElseThrow());
        }
    }

    void write(ConsumerRecord<byte[], byte[]> record) {
        if (batch != null
                && (record.partition() != last.partition()
                        || !batch.hasRoomFor(
                                record.key(), record.value(), record.headers().toList(), record.timestamp()))) {
            flush();
        }
        append(record);
    }

    void flush() {
        if (batch != null) {
            int sequence = sequences.getOrDefault(last.partition(), 0);
            sequences.put(last.partition(), (sequence + batch.recordCount()) & Integer.MAX_VALUE);
            send(new Checkpoint.Pending(last.offset() + 1, producerId, sequence));
        }
    }

    private void append(ConsumerRecord<byte[], byte[]> record) {
        List<Header> headers = record.headers().toList();
        if (batch == null) {
            // The source may have such a record because it was compressed. All clients can read gzip.
            boolean isLarge =
                    RecordBatchBuilder.sizeUpperBound(record.key(), record.value(), headers) > maxMessageBytes;
            batch = new RecordBatchBuilder(
                    buffer, Math.min(MAX_BATCH_BYTES, maxMessageBytes), isLarge ? Compression.GZIP : Compression.NONE);
        }
        batch.append(record.timestamp(), record.key(), record.value(), headers);
        last = record;
    }

    private void send(Checkpoint.Pending pending) {
        int partition = last.partition();
        checkpoints.set(partition, checkpoints.get(partition).with(pending));
        checkpoints.save();
        ByteBuffer built = batch.build(pending.producerId(), PRODUCER_EPOCH, pending.baseSequence());
        // An attempt that has timed out may still hold its bytes when the buffer is reused.
        ByteBuffer own = ByteBuffer.allocate(built.remaining()).put(built).flip();
        long end = log.append(partition, own);
        checkpoints.set(partition, new Checkpoint(pending.sourceEnd(), end));
        written += batch.recordCount();
        batch = null;
    }
}

package io.minikafka.broker.feature.queue;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A verified, uncompressed batch with the position of each record. Immutable. */
final class IndexedBatch {
    private final ByteBuffer bytes;
    private final long baseOffset;
    private final int[] offsetDeltas;
    private final int[] positions; // the last one is the end of the batch

    private IndexedBatch(ByteBuffer bytes, long baseOffset, int[] offsetDeltas, int[] positions) {
        this.bytes = bytes;
        this.baseOffset = baseOffset;
        this.offsetDeltas = offsetDeltas;
        this.positions = positions;
    }

    /** Takes over the bytes. Empty for a compressed batch, and for a damaged one: the new CRC of an excerpt would hide the damage. */
    static Optional<IndexedBatch> of(ByteBuffer bytes) {
        try {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            return batch.compression() == Compression.NONE && batch.isCrcValid()
                    ? index(bytes, batch)
                    : Optional.empty();
        } catch (BrokerException damage) {
            return Optional.empty();
        }
    }

    private static Optional<IndexedBatch> index(ByteBuffer bytes, RecordBatch batch) {
        int count = batch.recordCount();
        int[] offsetDeltas = new int[count];
        int[] positions = new int[count + 1];
        positions[0] = RecordBatch.HEADER_BYTES;
        try (RecordCursor cursor = batch.records()) {
            for (int i = 0; cursor.next(); i++) {
                offsetDeltas[i] = (int) (cursor.offset() - batch.baseOffset());
                positions[i + 1] = positions[i] + cursor.sizeInBytes();
            }
        }
        // The sizes do not add up if a producer has padded the length field of a record.
        return positions[count] == batch.sizeInBytes()
                ? Optional.of(new IndexedBatch(bytes, batch.baseOffset(), offsetDeltas, positions))
                : Optional.empty();
    }

    long heapBytes() {
        return bytes.capacity() + 2L * Integer.BYTES * positions.length;
    }

    /** The batch as if compaction had left only these offsets. Empty if that has no records, or more than {@code maxBytes}. */
    Optional<ByteBuffer> excerpt(long first, long last, int maxBytes) {
        int from = indexFrom(first);
        int to = indexFrom(last + 1);
        int size = RecordBatch.HEADER_BYTES + positions[to] - positions[from];
        if (from == to || size > maxBytes) {
            return Optional.empty();
        }
        ByteBuffer excerpt = ByteBuffer.allocate(size)
                .put(0, bytes, 0, RecordBatch.HEADER_BYTES)
                .put(RecordBatch.HEADER_BYTES, bytes, positions[from], size - RecordBatch.HEADER_BYTES)
                .putInt(RecordBatch.LENGTH_AT, size - RecordBatch.LOG_OVERHEAD)
                .putInt(RecordBatch.RECORD_COUNT_AT, to - from);
        CRC32C crc = new CRC32C();
        crc.update(excerpt.slice(RecordBatch.ATTRIBUTES_AT, size - RecordBatch.ATTRIBUTES_AT));
        return Optional.of(excerpt.putInt(RecordBatch.CRC_AT, (int) crc.getValue()));
    }

    private int indexFrom(long offset) {
        int index = Arrays.binarySearch(offsetDeltas, (int) (offset - baseOffset));
        return index < 0 ? -index - 1 : index;
    }
}

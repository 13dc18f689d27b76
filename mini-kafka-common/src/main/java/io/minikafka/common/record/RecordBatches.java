package io.minikafka.common.record;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Iterates over the batches between a buffer's position and limit. It does not move the buffer's position. It throws
 * CORRUPT_MESSAGE if the next batch is incomplete or invalid.
 */
public final class RecordBatches implements Iterable<RecordBatch> {
    private final ByteBuffer buffer;

    private RecordBatches(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    public static RecordBatches in(ByteBuffer buffer) {
        return new RecordBatches(buffer);
    }

    @Override
    public Iterator<RecordBatch> iterator() {
        return new Iterator<>() {
            private int position = buffer.position();

            @Override
            public boolean hasNext() {
                return position < buffer.limit();
            }

            @Override
            public RecordBatch next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the buffer ends at " + position);
                }
                RecordBatch batch = RecordBatch.at(buffer, position);
                position += batch.sizeInBytes();
                return batch;
            }
        };
    }
}

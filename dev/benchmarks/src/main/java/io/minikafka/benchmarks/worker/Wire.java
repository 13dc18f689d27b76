package io.minikafka.benchmarks.worker;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Prepares produce requests of one protocol. Both protocols contain the same record batches (format 2). In both, the
 * length of a frame comes first, as four bytes, in requests and in responses.
 */
interface Wire {
    /** Returns a complete request with acks=1. It can be sent any number of times. */
    ByteBuffer produce(String topic, int partition, ByteBuffer batch);

    /** Returns a batch with this many records of this size, without keys. */
    static ByteBuffer batch(int records, int size) {
        Values values = Values.of(Integer.toString(size));
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[records * (size + 50) + 100], Compression.NONE);
        long now = System.currentTimeMillis();
        for (int i = 0; i < records; i++) {
            builder.append(now, null, values.get(i), List.of());
        }
        return builder.build(-1, (short) -1, -1);
    }
}

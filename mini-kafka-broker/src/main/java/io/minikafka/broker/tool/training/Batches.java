package io.minikafka.broker.tool.training;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;

/** The batches of an idempotent producer that has its topic to itself, so that sequences are also offsets. */
final class Batches {
    private static final byte[] KEY = new byte[8];
    private static final byte[] VALUE = new byte[100];

    private final long producerId;
    private final int[] written = new int[Round.PARTITIONS.size()];

    Batches(long producerId) {
        this.producerId = producerId;
    }

    long endOffset(int partition) {
        return written[partition];
    }

    byte[] next(int partition, Round round) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[0], Compression.NONE);
        for (int i = 0; i < round.records(); i++) {
            builder.append(System.currentTimeMillis(), round.number() % 4 == 0 ? KEY : null, VALUE, List.of());
        }
        ByteBuffer batch = builder.build(producerId, (short) 0, written[partition]);
        written[partition] += round.records();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        return bytes;
    }
}

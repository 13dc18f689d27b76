package io.minikafka.producer;

import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import java.time.Clock;
import java.util.List;

/**
 * Chooses by the hash of the key, as Kafka's clients do. Records without a key go to each partition in turn.
 *
 * <p>If a topic has more than {@link #WINDOW} partitions, records without a key first fill one batch in each of {@link
 * #WINDOW} partitions, then in the next ones. In turn over all partitions, batches would be sent almost empty after
 * {@code linger.ms}: with 1,000 partitions that reduced 4.6 million records a second to 1.5 million. Kafka's clients
 * fill the batch of one partition after the other for the same reason (KIP-480, KIP-794).
 */
final class DefaultPartitioner implements Partitioner {
    static final int WINDOW = 32;

    /** What counts as a full batch here if {@code batch.size} is not set. A request has room for those of a window. */
    static final int BATCH_BYTES = 32 << 10;

    private final RoundRobin roundRobin;
    private final int recordBytesInBatch;

    DefaultPartitioner(Clock clock, int batchSize) {
        this.roundRobin = new RoundRobin(clock);
        this.recordBytesInBatch = batchSize - RecordBatch.HEADER_BYTES;
    }

    @Override
    public int partition(
            String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, int partitionCount) {
        if (keyBytes != null) {
            return KeyHash.partitionFor(keyBytes, partitionCount);
        }
        RoundRobin.Counter counter = roundRobin.of(topic, partitionCount);
        if (partitionCount <= WINDOW) {
            return counter.next(partitionCount);
        }
        // Headers are ignored. One more byte, because the record's number in the batch may need two.
        long bytes = RecordBatchBuilder.sizeUpperBound(null, valueBytes, List.of()) - RecordBatch.HEADER_BYTES + 1L;
        return counter.next(partitionCount, WINDOW, bytes, recordBytesInBatch);
    }
}

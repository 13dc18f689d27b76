package io.minikafka.broker.kafka;

import io.minikafka.wire.message.ProduceRequest;
import io.minikafka.wire.message.ProduceRequest.PartitionProduceData;
import io.minikafka.wire.message.ProduceRequest.TopicProduceData;

/**
 * Asks a producer that is running out of buffers to pause, so that its batches fill.
 *
 * <p>Kafka's Java producer reserves a whole buffer for each batch, and has 2,048 of them by default. If those in flight leave fewer than
 * one for each partition, the application blocks after a record or two for each. These are sent at once, so the batches stay small. During
 * a throttle time (KIP-219) the producer sends nothing, but gets its buffers back. The broker does not enforce this time.
 */
public final class BatchingPause {
    /** With fewer, the five requests that a producer has in flight cannot use up its buffers. */
    private static final int MANY_PARTITIONS = 128;

    private static final int SMALL_BATCH_BYTES = 4 << 10;
    private static final int MAX_SMALL_BATCHES = 1024;

    private BatchingPause() {}

    /** The number of the request's batches if they are many, and small on average; otherwise 0. */
    public static int smallBatches(ProduceRequest request) {
        int batches = 0;
        long bytes = 0;
        for (TopicProduceData topic : request.topicData) {
            for (PartitionProduceData data : topic.partitionData) {
                batches++;
                bytes += data.records == null ? 0 : data.records.readableBytes();
            }
        }
        return batches >= MANY_PARTITIONS && bytes < (long) batches * SMALL_BATCH_BYTES ? batches : 0;
    }

    /**
     * Whether the broker lags, which is only possible while writes are offloaded, or wait for replicas or the disk. The request's own
     * batches are left out, or the wide request that follows a pause would cause the next one. On the event loop.
     */
    public static boolean isDue(AnswerQueue.Turn turn) {
        int own = turn.smallBatches();
        return own > 0 && turn.unansweredSmallBatches() - own > MAX_SMALL_BATCHES;
    }
}

package io.minikafka.cli.copy;

import io.minikafka.common.record.KeyHash;
import io.minikafka.consumer.ConsumerRecord;

/** How a copy chooses the target partition of a record. Its first run decides this for all later ones. */
enum Placement {
    SAME_PARTITION,
    /** As Kafka's Java producer does. A record without a key stays in its partition, which keeps its order. */
    BY_KEY;

    static Placement ofNew(CopyJob job) {
        return job.targetPartitions() > job.sourcePartitions() ? BY_KEY : SAME_PARTITION;
    }

    int partitionOf(ConsumerRecord<byte[], byte[]> record, int partitions) {
        return this == SAME_PARTITION || record.key() == null
                ? record.partition()
                : KeyHash.partitionFor(record.key(), partitions);
    }
}

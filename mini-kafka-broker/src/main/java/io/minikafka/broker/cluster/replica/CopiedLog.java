package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.topic.Partition;

/** The log of a replica on this broker's disk. Threads: any. */
record CopiedLog(Partition partition) implements ReplicaLog {
    @Override
    public long startOffset() {
        return partition.log().logStartOffset();
    }

    @Override
    public long endOffset() {
        return partition.log().logEndOffset();
    }

    @Override
    public long storedOffset() {
        return partition.log().durability().storedOffset();
    }

    @Override
    public int lastEpoch() {
        PartitionLog log = partition.log();
        return log.logEndOffset() == log.logStartOffset() ? -1 : log.epochs().latest();
    }

    @Override
    public int epochBeforeStart() {
        PartitionLog log = partition.log();
        return log.epochs().at(log.logStartOffset() - 1);
    }

    @Override
    public EpochEnd endOf(int epoch) {
        return partition.log().epochs().endOf(epoch);
    }
}

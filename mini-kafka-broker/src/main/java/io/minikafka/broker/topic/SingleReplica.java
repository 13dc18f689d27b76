package io.minikafka.broker.topic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The only replica of a partition, on a broker without a cluster. It commits what it has written. Threads: any. */
final class SingleReplica implements PartitionRole {
    private final Partition partition;
    private final ReadWaiters readers;
    private final Runnable wakeReaders; // one object, so that a set has it once

    SingleReplica(Partition partition, ReadWaiters readers) {
        this.partition = partition;
        this.readers = readers;
        this.wakeReaders = readers::wake;
    }

    @Override
    public long highWatermark() {
        return partition.log().durability().storedOffset();
    }

    @Override
    public long latestOffset() {
        return highWatermark();
    }

    @Override
    public void requireWritable(boolean acksAll) {}

    @Override
    public void appended(Executor waker) {
        if (!readers.isEmpty() && !partition.log().config().flush().syncsEachCommit()) {
            waker.execute(wakeReaders);
        }
    }

    @Override
    public void synced() {}

    @Override
    public CompletableFuture<Void> whenCommitted(long offset, Safety safety) {
        return partition.whenSafe(this, offset, Safety.POLICY);
    }
}

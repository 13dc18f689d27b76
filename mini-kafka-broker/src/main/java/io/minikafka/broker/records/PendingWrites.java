package io.minikafka.broker.records;

import io.minikafka.broker.log.AppendResult;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The writes of one request that must be on the disk, or on all replicas in sync, before it is answered. Threads: the one that
 * writes, until {@link #whenSafe}.
 */
public final class PendingWrites {
    private List<Write> writes = List.of(); // most requests of a single broker have none, and make no list
    private boolean replicated;

    private record Write(int index, CompletableFuture<Void> safe) {}

    /** Gets the writes that may be lost. */
    @FunctionalInterface
    public interface Failures {
        /** Called with the index that {@link #add} got for the write. */
        void failed(int index, BrokerException failure);
    }

    /**
     * Adds a write if it has to wait.
     *
     * @param role of the partition before the write
     */
    public void add(int index, Partition partition, PartitionRole role, AppendResult appended, boolean acksAll) {
        boolean waitsForReplicas = acksAll && partition.isReplicated();
        if (!waitsForReplicas && !partition.syncsCommits()) {
            return;
        }
        if (writes.isEmpty()) {
            writes = new ArrayList<>();
        }
        long endOffset = appended.lastOffset() + 1;
        replicated |= waitsForReplicas;
        writes.add(
                new Write(index, waitsForReplicas ? role.whenCommitted(endOffset) : partition.whenStored(endOffset)));
    }

    public boolean isEmpty() {
        return writes.isEmpty();
    }

    /**
     * Reports the failed writes when all are safe or have failed, and then runs {@code then}. On any thread.
     *
     * @param timeoutMs how long to wait for replicas. Writes that are not safe then fail with REQUEST_TIMED_OUT
     */
    public void whenSafe(Client client, int timeoutMs, Failures failures, Runnable then) {
        CompletableFuture<?>[] all = writes.stream().map(Write::safe).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> done = CompletableFuture.allOf(all);
        if (replicated && !done.isDone()) {
            Future<?> timer = client.later(() -> timeOut(timeoutMs), TimeUnit.MILLISECONDS.toNanos(timeoutMs));
            done.whenComplete((safe, failure) -> timer.cancel(false));
        }
        done.whenComplete((safe, anyFailure) -> {
            for (Write write : writes) {
                write.safe().whenComplete((one, failure) -> {
                    if (failure != null) {
                        failures.failed(write.index(), BrokerException.of(failure));
                    }
                });
            }
            then.run();
        });
    }

    private void timeOut(int timeoutMs) {
        for (Write write : writes) {
            write.safe()
                    .completeExceptionally(BrokerException.ofElement(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "not all replicas in sync have the records after " + timeoutMs + " ms"));
        }
    }
}

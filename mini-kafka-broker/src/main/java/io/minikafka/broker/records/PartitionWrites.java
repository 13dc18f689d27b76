package io.minikafka.broker.records;

import io.minikafka.broker.filter.RecordCheck;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.network.UnblockedLoops;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future.State;
import java.util.concurrent.TimeUnit;

/**
 * The step for one partition of a produce request, in every protocol: checks that this broker may write, appends the batches, and
 * remembers the writes that must be on the disk, or on all replicas in sync, before the response. One for each request.
 *
 * <p>Threads: the one that writes, until {@link #whenSafe}.
 */
public final class PartitionWrites {
    private final BatchWriter writer;
    private final Client client;
    private final TransactionalWrites transaction;
    private final int acks;
    private final FormatCheck format;
    private final int partitions;
    private PartitionLog gathering; // null unless syncs wait for the end of the request
    private List<Write> pending = List.of(); // most requests of a single broker have none, and make no list
    private boolean replicated;
    private int pausedIndex = -1;
    private RecordCheck interrupted; // of the write that is to be repeated; null if there is none

    private HandedOff handedOff; // the last write on an appender thread; null if there was none

    private record Write(int index, CompletableFuture<Void> safe) {}

    private record HandedOff(int index, Partition partition, CompletableFuture<BatchWriter.Written> written) {
        BatchWriter.Written result() {
            try {
                return written.join(); // it is done
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }
    }

    /** What a protocol demands of batches, before they are validated. */
    @FunctionalInterface
    public interface FormatCheck {
        FormatCheck NONE = (partition, batches) -> {};

        /** Throws a {@link BrokerException} that names what is wrong. */
        void check(Partition partition, ByteBuffer batches);
    }

    /** Gets the writes that may be lost. */
    @FunctionalInterface
    public interface Failures {
        /** Called with the index that {@link #append} got for the write. */
        void failed(int index, BrokerException failure);
    }

    /** {@code transaction} has the response of the coordinator before the first append, or is NONE */
    public PartitionWrites(
            BatchWriter writer,
            Client client,
            TransactionalWrites transaction,
            int acks,
            FormatCheck format,
            int partitions) {
        this.writer = writer;
        this.client = client;
        this.transaction = transaction;
        this.acks = acks;
        this.format = format;
        this.partitions = partitions;
    }

    /**
     * The partition to which an appender thread has written for this index. A repeated call has to use it: a new lookup could fail, and the
     * client would be told that nothing was written.
     */
    public Optional<Partition> handedOff(int index) {
        return handedOff != null && handedOff.index == index ? Optional.of(handedOff.partition) : Optional.empty();
    }

    /**
     * Appends all batches, or none. Waiting fetches get them when all requests are served that were read together with this one. An
     * append that may have to wait for the disk runs on an appender thread, so that only this client waits.
     *
     * @param index of the partition in the response
     * @throws BrokerException that names what is wrong with the batches or with the partition
     * @throws SlowWriteException if the call has to be repeated
     */
    public BatchWriter.Written append(int index, Partition partition, ByteBuffer batches, WorkBudget budget)
            throws SlowWriteException {
        try {
            return tryAppend(index, partition, batches, budget);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.LEADER_NOT_AVAILABLE) { // from the state of the producers itself
                partition.transactions().expectRetries();
            }
            throw e;
        }
    }

    private BatchWriter.Written tryAppend(int index, Partition partition, ByteBuffer batches, WorkBudget budget)
            throws SlowWriteException {
        if (handedOff != null && handedOff.index == index) {
            return handedOff.result();
        }
        PartitionLog log = partition.log();
        Optional<CompletableFuture<?>> pause = log.appends.pause(client.loop());
        if (pause.isPresent() && pausedIndex != index) { // once, or other producers could always come first
            pausedIndex = index;
            throw SlowWriteException.forDisk(pause.get());
        }
        PartitionRole role = partition.role();
        role.requireWritable(waitsForAll(partition));
        format.check(partition, batches);
        RecordCheck schemas = interrupted != null && interrupted.isOf(partition)
                ? interrupted
                : writer.schemaCheck(client.access(), partition);
        interrupted = null;
        if (log.durability().gatherSyncs(partitions)) {
            gathering = log;
        }
        BatchWriter.Checked checked;
        try {
            checked = writer.check(partition, batches, budget, transaction, schemas);
        } catch (SlowWriteException e) {
            interrupted = schemas;
            throw e;
        }
        if (!log.appends.mayWait(checked.stored()) && !UnblockedLoops.isOnSpareLoop(client.channel())) {
            return append(index, checked, role, budget.isOnLoop() ? client.inFlight()::afterRead : client::onLoop);
        }
        BatchWriter.Checked detached = checked.detached(batches);
        handedOff = new HandedOff(
                index,
                partition,
                CompletableFuture.supplyAsync(() -> appendLater(index, detached), log.appends.appenders()));
        throw SlowWriteException.forDisk(handedOff.written);
    }

    /** The broker may have lost the partition or its lease while this waited for a thread. */
    private BatchWriter.Written appendLater(int index, BatchWriter.Checked checked) {
        PartitionRole role = checked.partition().role();
        role.requireWritable(waitsForAll(checked.partition()));
        return append(index, checked, role, Runnable::run);
    }

    private BatchWriter.Written append(int index, BatchWriter.Checked checked, PartitionRole role, Executor waker) {
        BatchWriter.Written written = checked.append(waker);
        if (!written.appended().duplicate()) {
            Access access = client.access();
            writer.writers()
                    .wrote(
                            checked.partition().id().topic(),
                            client.name().orElse(""),
                            access.principal(),
                            access.host(),
                            written.count());
        }
        addIfPending(index, checked.partition(), role, written.appended());
        return written;
    }

    /** Several clients send {@code acks=1} by default, so it risks records only where the flush policy already does. */
    private boolean waitsForAll(Partition partition) {
        return acks == Produce.ACKS_ALL
                || (acks == 1 && partition.log().config().flush().syncsEachCommit());
    }

    /** @param role of the partition before the write */
    private void addIfPending(int index, Partition partition, PartitionRole role, AppendResult appended) {
        boolean waitsForReplicas = waitsForAll(partition) && partition.isReplicated();
        Safety safety = transaction.needSync() ? Safety.SYNC : waitsForReplicas ? Safety.REPLICAS_WHILE_LEASED : Safety.POLICY;
        CompletableFuture<Void> safe = partition.whenSafe(role, appended.lastOffset() + 1, safety);
        if (safe.state() != State.SUCCESS) {
            pending = pending.isEmpty() ? new ArrayList<>() : pending;
            pending.add(new Write(index, safe));
            replicated |= waitsForReplicas;
        }
    }

    /** To be called after the last {@link #append}. */
    public void end() {
        if (gathering != null) {
            gathering.durability().startGatheredSyncs();
        }
    }

    /** Whether the response has to wait, with {@link #whenSafe}. */
    public boolean arePending() {
        return !pending.isEmpty();
    }

    /**
     * Reports the failed writes when all are safe or have failed, and then runs {@code then}. On any thread.
     *
     * @param timeoutMs how long to wait for replicas. Writes that are not safe then fail with REQUEST_TIMED_OUT
     */
    public void whenSafe(int timeoutMs, Failures failures, Runnable then) {
        CompletableFuture<?>[] all = pending.stream().map(Write::safe).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> done = CompletableFuture.allOf(all);
        if (replicated && !done.isDone()) {
            Future<?> timer = client.later(() -> timeOut(timeoutMs), TimeUnit.MILLISECONDS.toNanos(timeoutMs));
            done.whenComplete((safe, failure) -> timer.cancel(false));
        }
        done.whenComplete((safe, anyFailure) -> {
            for (Write write : pending) {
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
        for (Write write : pending) {
            write.safe()
                    .completeExceptionally(BrokerException.ofElement(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "not all replicas in sync have the records after " + timeoutMs + " ms"));
        }
    }
}

package io.minikafka.producer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The steps of a transaction: to commit, it sends all records, waits for their answers, and tells the coordinator. {@link
 * TransactionState} says which step may follow which.
 *
 * <p>Threads: any thread may call the methods that return a future; the state belongs to the event loop.
 */
final class Transactions {
    private final TransactionManager manager;
    private final TransactionRequests requests;
    private final Accumulator accumulator;
    private final DeferredRecords deferred;
    private final Sender sender;
    private final EventLoop loop;
    private final AtomicInteger waitingThreads = new AtomicInteger(); // written by the threads that wait for a step

    private CompletableFuture<Void> step = CompletableFuture.completedFuture(null); // the latest one
    private CompletableFuture<Void> last = step; // the abort of a producer that closes
    private boolean closing;
    private boolean closed;

    Transactions(
            TransactionManager manager,
            TransactionRequests requests,
            Accumulator accumulator,
            DeferredRecords deferred,
            Sender sender,
            EventLoop loop) {
        this.manager = manager;
        this.requests = requests;
        this.accumulator = accumulator;
        this.deferred = deferred;
        this.sender = sender;
        this.loop = loop;
    }

    TransactionManager manager() {
        return manager;
    }

    /** Runs a call that waits for a step. Meanwhile, closing lets a commit or abort finish. Any thread may call it. */
    void whileWaiting(Runnable call) {
        waitingThreads.incrementAndGet();
        try {
            call.run();
        } finally {
            waitingThreads.decrementAndGet();
            accumulator.wakeSender();
        }
    }

    CompletableFuture<Void> init() {
        return onLoop(() -> {
            if (manager.state() != TransactionState.UNINITIALIZED) {
                throw manager.refusal("initTransactions");
            }
            return step.isDone()
                    ? start(requests.initProducerId(ProducerIdAndEpoch.NONE).thenAccept(manager::ready))
                    : step;
        });
    }

    /** After {@code deadlineNanos} this fails, and the transaction with it. */
    CompletableFuture<Void> sendOffsets(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group, long deadlineNanos) {
        return onLoop(() -> {
            manager.checkInTransaction("sendOffsetsToTransaction");
            if (offsets.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            manager.use();
            return start(afterStep()
                    .thenCompose(none -> requests.commitOffsets(manager.epoch(), offsets, group, deadlineNanos)));
        });
    }

    CompletableFuture<Void> commit() {
        return onLoop(() -> {
            if (manager.state() == TransactionState.COMMITTING) {
                return step;
            }
            manager.beginCommit();
            accumulator.awaitAppends();
            return start(afterStep()
                    .thenCompose(none -> deferred.flush(sender::flush))
                    .thenCompose(none -> endCommit()));
        });
    }

    private CompletableFuture<Void> endCommit() {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        if (manager.state() != TransactionState.COMMITTING) {
            throw manager.refusal("commitTransaction");
        }
        return end(() -> requests.endTxn(manager.epoch(), true, Retrier.FOREVER));
    }

    CompletableFuture<Void> abort() {
        return onLoop(() -> manager.state() == TransactionState.ABORTING ? step : abort(this::abortOrInit));
    }

    private CompletableFuture<Void> abort(Supplier<CompletableFuture<ProducerIdAndEpoch>> request) {
        manager.beginAbort();
        accumulator.awaitAppends();
        failQueued(new BrokerException(
                ErrorCode.TRANSACTION_ABORTABLE, "the transaction was aborted before the records were sent"));
        return start(
                afterStep().thenCompose(none -> deferred.flush(sender::flush)).thenCompose(none -> end(request)));
    }

    /** If the coordinator refuses to abort, the producer gets a new epoch as after a start, which also aborts. */
    private CompletableFuture<ProducerIdAndEpoch> abortOrInit() {
        return requests.endTxn(manager.epoch(), false, Retrier.FOREVER)
                .handle((next, thrown) -> {
                    if (thrown == null) {
                        return CompletableFuture.completedFuture(next);
                    }
                    BrokerException failure = BrokerException.of(thrown);
                    return TransactionManager.isFinal(failure)
                            ? CompletableFuture.<ProducerIdAndEpoch>failedFuture(failure)
                            : requests.initProducerId(manager.epoch());
                })
                .thenCompose(next -> next);
    }

    private CompletableFuture<Void> end(Supplier<CompletableFuture<ProducerIdAndEpoch>> request) {
        if (!manager.isUsed()) { // the broker knows no transaction
            manager.ready(manager.epoch());
            return CompletableFuture.completedFuture(null);
        }
        return request.get().thenAccept(manager::ready);
    }

    /** Completes with the latest step. If that has failed, the transaction has, too. */
    private CompletableFuture<Void> afterStep() {
        return step.exceptionally(failure -> null);
    }

    private CompletableFuture<Void> start(CompletableFuture<Void> newStep) {
        step = newStep.handle((none, failure) -> {
            if (failure != null) {
                throw manager.failed(BrokerException.of(failure));
            }
            return null;
        });
        return step;
    }

    /** Fails what is queued if the transaction has failed. Called in each turn of the event loop. */
    void turn() {
        if (manager.state() == TransactionState.FAILED || manager.state() == TransactionState.FENCED) {
            failQueued(BrokerException.of(manager.refusal("send")));
        }
    }

    private void failQueued(BrokerException cause) {
        sender.failQueued(cause);
        deferred.failAll(cause);
    }

    /**
     * Tries once to abort the open transaction of a producer that closes, unless a thread waits for its commit or abort. Returns
     * whether the answer has come.
     */
    boolean abortToClose() {
        boolean isEnding =
                manager.state() == TransactionState.COMMITTING || manager.state() == TransactionState.ABORTING;
        if (isEnding && waitingThreads.get() > 0) {
            return false;
        }
        if (!closing) {
            closing = true;
            if (manager.state() == TransactionState.IN_TRANSACTION || manager.state() == TransactionState.FAILED) {
                last = abort(() -> requests.endTxn(manager.epoch(), false, Retrier.ONCE));
                last.whenComplete((none, failure) -> accumulator.wakeSender());
            }
        }
        return last.isDone();
    }

    /** Ends the waiting of other threads. */
    void close() {
        closed = true;
        step.completeExceptionally(new IllegalStateException("the producer is closed"));
    }

    private CompletableFuture<Void> onLoop(Supplier<CompletableFuture<Void>> action) {
        try {
            return CompletableFuture.supplyAsync(action, loop).thenCompose(result -> result);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new IllegalStateException("the producer is closed", e));
        }
    }
}

package io.minikafka.broker.records;

import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.OffloadQueue;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.InflateBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests that write records, in order for each client. They write on the client's event loop, because a
 * copy into the page cache costs less than a hand-off to another thread. If much has to be compressed or decompressed,
 * a thread for slow writes does it, and the clients take turns there.
 *
 * <p>Threads: the methods are for the client's event loop.
 */
public final class WriteOrder {
    private static final Logger LOG = LoggerFactory.getLogger(WriteOrder.class);

    /** The best compression makes about a megabyte a second. */
    private static final int MAX_NANOS_PER_BYTE = 1000;

    private final OffloadQueue slowWriter;
    private final Budget slowBytes; // of the requests that wait for the thread for slow writes
    private final Supplier<InflateBudget> budgets;

    /** The writes of one request. */
    public interface Writes {
        /** Whether they are done even if the client has gone: with {@code acks=0}, it does not wait for the answer. */
        boolean outliveClient();

        /** Begins what has to be done before the writes. Later writes of the client wait until the future completes. */
        CompletableFuture<?> prepare();

        /**
         * Writes everything that is not written yet. Returns a task that answers the request on the event loop.
         *
         * @throws SlowWriteException if it must be called again on the thread for slow writes
         */
        Runnable write(WorkBudget turn) throws SlowWriteException;
    }

    /**
     * @param slowWriter has one thread
     * @param longWriter has another one, for clients whose writes take very long
     * @param maxSlowBytes of the requests that may wait for it. Others need the rest of the memory
     * @param budgets limit what the batches of one request may inflate to
     */
    WriteOrder(Executor slowWriter, Executor longWriter, long maxSlowBytes, Supplier<InflateBudget> budgets) {
        this.slowWriter = new OffloadQueue(slowWriter, longWriter, LoopShare::slowWrites);
        this.slowBytes = new Budget(maxSlowBytes);
        this.budgets = budgets;
    }

    /** Writes after all that the client has sent before. */
    public void add(Exchange<?> exchange, Writes writes) {
        Client client = exchange.client();
        long bytes = client.requestBytes() + exchange.attachment().readableBytes();
        client.writes().run(() -> prepareThenWrite(exchange, writes, bytes), client::later);
    }

    /** The future completes when the next writes of the client may follow. */
    private CompletableFuture<?> prepareThenWrite(Exchange<?> exchange, Writes writes, long bytes) {
        if (isUnwanted(exchange, writes)) {
            exchange.abandon();
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<?> prepared;
        try {
            prepared = writes.prepare();
        } catch (Throwable t) { // errors too: those behind it go on
            failure(exchange, t).run();
            return CompletableFuture.completedFuture(null);
        }
        return prepared.isDone()
                ? write(exchange, writes, bytes)
                : prepared.handle((done, failure) -> done)
                        .thenComposeAsync(done -> write(exchange, writes, bytes), exchange.client()::onLoop);
    }

    private static boolean isUnwanted(Exchange<?> exchange, Writes writes) {
        return !exchange.client().isOpen() && !writes.outliveClient();
    }

    private CompletableFuture<?> write(Exchange<?> exchange, Writes writes, long bytes) {
        WorkBudget turn = WorkBudget.onLoop(budgets.get());
        try {
            writes.write(turn).run();
        } catch (SlowWriteException e) {
            return writeSlowly(exchange, writes, turn.elsewhere(), bytes);
        } catch (Throwable t) { // errors too: those behind it go on
            failure(exchange, t).run();
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<?> writeSlowly(Exchange<?> exchange, Writes writes, WorkBudget turn, long bytes) {
        long counted = Math.min(bytes, slowBytes.limit() / 2); // very large ones have memory of their own
        long before = slowBytes.add(counted) - counted;
        CompletableFuture<Void> written = new CompletableFuture<>();
        if (before > 0 && before + 2 * counted > slowBytes.limit()) { // large ones leave room for small ones
            refuse(
                    exchange,
                    "writes of " + before + " bytes wait already until batches are compressed, and this one has "
                            + bytes + "; allowed: " + slowBytes.limit()
                            + ", an eighth of queued.max.request.bytes; try again later",
                    null);
            written.complete(null);
        } else {
            exchange.client().loopShare().slowWrites().expect(bytes * MAX_NANOS_PER_BYTE);
            goOnLater(exchange, writes, turn, written);
        }
        return written.thenRun(() -> slowBytes.add(-counted));
    }

    private static void refuse(Exchange<?> exchange, String reason, Throwable cause) {
        exchange.fail(new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, reason, cause));
    }

    private static Runnable failure(Exchange<?> exchange, Throwable t) {
        LOG.error("A write failed", t);
        return () -> exchange.fail(BrokerException.of(t));
    }

    private void goOnLater(Exchange<?> exchange, Writes writes, WorkBudget turn, CompletableFuture<Void> written) {
        exchange.beginWaiting();
        try {
            slowWriter.of(exchange.client().loopShare()).execute(() -> goOn(exchange, writes, turn, written));
        } catch (RejectedExecutionException e) {
            refuse(exchange, "100,000 writes wait already until batches are compressed, or the broker stops", e);
            written.complete(null);
        }
    }

    private void goOn(Exchange<?> exchange, Writes writes, WorkBudget turn, CompletableFuture<Void> written) {
        Runnable answer;
        try {
            turn.begin();
            answer = writes.outliveClient() || exchange.endWaiting() ? writes.write(turn) : () -> {};
        } catch (SlowWriteException e) {
            goOnLater(exchange, writes, turn, written);
            return;
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            answer = failure(exchange, t);
        }
        Runnable last = answer;
        exchange.client().onLoop(() -> {
            try {
                last.run();
            } finally {
                written.complete(null);
            }
        });
    }
}

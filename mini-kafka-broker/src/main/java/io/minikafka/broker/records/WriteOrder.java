package io.minikafka.broker.records;

import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.OffloadQueue;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offload: serves the requests that write records, in order for each client. They write inline, on the client's event loop, because a
 * copy into the page cache costs less than a hand-off to another thread. A request that exceeds its {@link WorkBudget}, as when much has
 * to be compressed or decompressed, yields and resumes in an {@link OffloadQueue}.
 *
 * <p>Threads: the methods are for the client's event loop.
 */
public final class WriteOrder {
    private static final Logger LOG = LoggerFactory.getLogger(WriteOrder.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** The best compression makes about a megabyte a second. */
    private static final int MAX_NANOS_PER_BYTE = 1000;

    private final OffloadQueue writer;
    private final Budget queuedBytes; // of the requests that wait for the thread for offloaded writes

    /** Where writes run. After an offloaded slice, a request has no inline one. */
    public enum Slice {
        INLINE,
        OFFLOADED
    }

    /** The writes of one request. */
    public interface Writes {
        /** Whether they are done even if the client has disconnected: with {@code acks=0}, it does not wait for the response. */
        boolean outliveClient();

        /** Begins what has to be done before the writes. Later writes of the client wait until the future completes. */
        CompletableFuture<?> prepare();

        /**
         * Writes everything that is not written yet. Returns a task that answers the request on the event loop.
         *
         * @throws SlowWriteException if it must be called again: on the thread for offloaded writes, or after what it awaits
         */
        Runnable write(Slice slice) throws SlowWriteException;
    }

    /**
     * @param writers have one thread each
     * @param longWriter has another one, for clients whose writes take very long
     * @param maxQueuedBytes of the requests that may wait for them. Others need the rest of the memory
     */
    WriteOrder(List<? extends Executor> writers, Executor longWriter, long maxQueuedBytes) {
        this.writer = new OffloadQueue(writers, longWriter, LoopShare::writeCost);
        this.queuedBytes = new Budget(maxQueuedBytes);
    }

    /** Writes after all that the client has sent before. */
    public void add(Exchange<?> exchange, Writes writes) {
        Client client = exchange.client();
        long bytes = client.requestBytes() + exchange.attachment().readableBytes();
        client.inFlight().writes().run(() -> prepareThenWrite(exchange, writes, bytes), client::later);
    }

    /** The future completes when the next writes of the client may follow. */
    private CompletableFuture<?> prepareThenWrite(Exchange<?> exchange, Writes writes, long bytes) {
        if (!exchange.client().isOpen() && !writes.outliveClient()) {
            exchange.abandon();
            return DONE;
        }
        CompletableFuture<?> prepared;
        try {
            prepared = writes.prepare();
        } catch (Throwable t) { // errors too: those behind it continue
            failure(exchange, t).run();
            return DONE;
        }
        return prepared.isDone() ? write(exchange, writes, bytes) : writeAfter(prepared, exchange, writes, bytes);
    }

    private CompletableFuture<?> writeAfter(
            CompletableFuture<?> awaited, Exchange<?> exchange, Writes writes, long bytes) {
        return awaited.handle((done, failure) -> done)
                .thenComposeAsync(done -> write(exchange, writes, bytes), exchange.client()::later);
    }

    private CompletableFuture<?> write(Exchange<?> exchange, Writes writes, long bytes) {
        try {
            writes.write(Slice.INLINE).run();
        } catch (SlowWriteException e) {
            if (e.isForDisk() && !exchange.client().isBroker()) { // another broker writes for many clients
                exchange.client().inFlight().holdUntilWritten();
            }
            return e.awaited().isPresent()
                    ? writeAfter(e.awaited().get(), exchange, writes, bytes)
                    : offload(exchange, writes, bytes);
        } catch (Throwable t) { // errors too: those behind it continue
            failure(exchange, t).run();
        }
        return DONE;
    }

    private CompletableFuture<?> offload(Exchange<?> exchange, Writes writes, long bytes) {
        long counted = Math.min(bytes, queuedBytes.limit() / 2); // very large ones have memory of their own
        long before = queuedBytes.add(counted) - counted;
        CompletableFuture<Void> written = new CompletableFuture<>();
        if (before > 0 && before + 2 * counted > queuedBytes.limit()) { // large ones leave capacity for small ones
            refuse(
                    exchange,
                    "writes of " + before + " bytes wait already until batches are compressed, and this one has "
                            + bytes + "; allowed: " + queuedBytes.limit()
                            + ", an eighth of queued.max.request.bytes; try again later",
                    null);
            written.complete(null);
        } else {
            exchange.client().loopShare().writeCost().expect(bytes * MAX_NANOS_PER_BYTE);
            resumeLater(exchange, writes, written);
        }
        return written.thenRun(() -> queuedBytes.add(-counted));
    }

    private static void refuse(Exchange<?> exchange, String reason, Throwable cause) {
        exchange.fail(new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, reason, cause));
    }

    private static Runnable failure(Exchange<?> exchange, Throwable t) {
        LOG.error("A write failed", t);
        return () -> exchange.fail(BrokerException.of(t));
    }

    private void resumeLater(Exchange<?> exchange, Writes writes, CompletableFuture<Void> written) {
        exchange.beginWaiting();
        try {
            writer.of(exchange.client().loopShare()).execute(() -> resume(exchange, writes, written));
        } catch (RejectedExecutionException e) {
            refuse(exchange, "100,000 writes wait already until batches are compressed, or the broker stops", e);
            written.complete(null);
        }
    }

    private void resume(Exchange<?> exchange, Writes writes, CompletableFuture<Void> written) {
        Runnable response;
        try {
            response = writes.outliveClient() || exchange.endWaiting() ? writes.write(Slice.OFFLOADED) : () -> {};
        } catch (SlowWriteException e) {
            e.awaited().orElse(DONE).whenComplete((done, failure) -> resumeLater(exchange, writes, written));
            return;
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            response = failure(exchange, t);
        }
        Runnable last = response;
        exchange.client().onLoop(() -> {
            try {
                last.run();
            } finally {
                written.complete(null);
            }
        });
    }
}

package io.minikafka.broker.request;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.OffloadQueue;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.overload.LargeRequestLimiter;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * Offload: a worker's thread does what would hold up an event loop, and with it other clients: searches by time, records in JSON and
 * in streams, large requests and large responses. Work for disconnected clients is dropped.
 *
 * <p>How much work it is to read records shows only when they are decompressed. So scheduling is cooperative: that begins on the
 * worker's thread, and work that proves long yields and starts again on a second thread ({@link YieldException}).
 *
 * <p>Threads: the client's event loop; the methods that look for it are also for the worker's thread.
 */
public final class Offload {
    /** The smallest element of a list is a name of one letter. */
    private static final int BYTES_PER_ELEMENT = 3;

    /** What an element, its error and its part of the response take in the heap. */
    private static final int HEAP_BYTES_PER_ELEMENT = 300;

    /** What all lists of an ordinary request may have. */
    public static final int MAX_ELEMENTS = 25_000;

    /** The same for one that may name all groups. With the default budgets, that is more than a broker keeps of idle ones. */
    public static final int MAX_GROUPS =
            Math.clamp(HeapBudgets.LARGE_REQUESTS.bytes() / HEAP_BYTES_PER_ELEMENT, MAX_ELEMENTS, Integer.MAX_VALUE);

    private final OffloadQueue worker;
    private final LargeResponses largeResponses;
    private final LargeRequestLimiter largeReads = new LargeRequestLimiter(HeapBudgets.LARGE_REQUESTS.bytes());
    private final HandlerFailures failures = new HandlerFailures();

    /**
     * @param workers have one thread each
     * @param longWorker has another one, for clients whose work takes very long
     */
    public Offload(List<? extends Executor> workers, Executor longWorker) {
        this.worker = new OffloadQueue(workers, longWorker, LoopShare::readCost);
        this.largeResponses = new LargeResponses(this.worker);
    }

    /** Writes responses in JSON. */
    public LargeResponses largeResponses() {
        return largeResponses;
    }

    /**
     * Runs {@code work} on the worker's thread; at once if that is the calling one, or if the cost is low. The work answers the request.
     * If it throws, the exception is the response; but after a {@link YieldException}, offloaded work is called again.
     */
    public void run(Exchange<?> exchange, Cost cost, Runnable work) {
        Client client = exchange.client();
        cost.announceTo(client.loopShare().readCost());
        if (cost.isInline() || !client.loop().inEventLoop()) {
            work.run();
        } else {
            submit(exchange, work);
        }
    }

    /**
     * Has {@code handler} serve its requests with {@link #run}.
     *
     * @param topics how many topics a request is for
     */
    public <Q extends ApiRequest<R>, R extends ApiMessage> Handler<Q, R> ifMany(
            ToIntFunction<Q> topics, Handler<Q, R> handler) {
        return (request, exchange) ->
                run(exchange, Cost.ofTopics(topics.applyAsInt(request)), () -> handler.handle(request, exchange));
    }

    /** Reads the next part of a stream on the worker's thread. Calls {@code part} even if the client has disconnected. */
    public void readRecords(Client client, Runnable part) {
        Cost.FEW_RECORDS.announceTo(client.loopShare().readCost());
        worker.orInline(client.loopShare()).execute(() -> runOrYield(client, part, () -> readRecords(client, part)));
    }

    /** Runs {@code work}, and later {@code again} if it has yielded. */
    private static void runOrYield(Client client, Runnable work, Runnable again) {
        try {
            work.run();
        } catch (YieldException e) {
            if (e.isLong()) {
                client.loopShare().readCost().becameLong();
            }
            e.resume(again);
        }
    }

    private void submit(Exchange<?> exchange, Runnable work) {
        exchange.beginWaiting();
        try {
            worker.of(exchange.client().loopShare()).execute(() -> serve(exchange, work));
        } catch (RejectedExecutionException e) {
            exchange.fail(new BrokerException(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "too many slow requests wait already, or the broker stops",
                    e));
        }
    }

    private void serve(Exchange<?> exchange, Runnable work) {
        if (!exchange.endWaiting()) {
            return;
        }
        exchange.servedElsewhere();
        try {
            runOrYield(exchange.client(), work, () -> submit(exchange, work));
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            failures.answer(exchange, t);
        }
    }

    /** Answers with what {@code making} makes of the result, on the worker's thread. */
    public <T, R> void replyWith(Exchange<R> exchange, CompletableFuture<T> result, Function<T, R> making) {
        Client client = exchange.client();
        exchange.replyWith(result.thenApplyAsync(
                found -> {
                    if (!client.isOpen()) {
                        throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "the client has gone");
                    }
                    return making.apply(found);
                },
                worker.orInline(client.loopShare())));
    }

    /**
     * Takes over the regions, and answers with what {@code conversion} makes of them on the worker's thread. Until then, the client gets
     * no other response.
     */
    public <R> void replyConverted(
            Exchange<R> exchange,
            Cost cost,
            R result,
            List<LogRegion> regions,
            UnaryOperator<List<LogRegion>> conversion) {
        LoopShare share = exchange.client().loopShare();
        cost.announceTo(share.readCost());
        exchange.holdResponses();
        exchange.beginWaiting();
        worker.orInline(share).execute(() -> {
            try {
                if (exchange.endWaiting()) {
                    exchange.reply(result, conversion.apply(regions));
                } else {
                    regions.forEach(LogRegion::close);
                }
            } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
                regions.forEach(LogRegion::close);
                failures.answer(exchange, t);
            }
        });
    }

    /**
     * Reads a large request on the worker's thread, and then runs what {@code reading} returns, on the client's event loop. Until
     * then, the next request of the client is not served.
     *
     * @param bytes as it came
     * @param reading does not throw: what is wrong with a request is answered by what it returns
     */
    public void read(Client client, int bytes, int maxElements, Supplier<Runnable> reading) {
        // The clients of another broker have waited there. Waiting here, too, two brokers could wait for each other.
        long heapBytes = client.isBroker() ? 0 : heapBytesOf(bytes, maxElements);
        client.loopShare().readCost().expectJson(bytes);
        client.inFlight().beginRequest();
        AtomicLong startNanos = new AtomicLong();
        LargeRequestLimiter.Permit read = largeReads.acquire(
                client.loopShare().address(), heapBytes, client.loopShare().isSlowWithLargeRequests());
        read.granted()
                .thenApplyAsync(
                        begun -> {
                            startNanos.set(System.nanoTime());
                            return reading.get();
                        },
                        worker.orInline(client.loopShare()))
                .thenAccept(request -> client.onLoop(() -> {
                    try {
                        client.inFlight().beginLarge(request);
                    } finally {
                        CompletableFuture<Void> end = client.inFlight().end();
                        client.inFlight().endRequest();
                        end.thenRun(
                                () -> { // when the response is written
                                    client.loopShare().largeRequestTook(System.nanoTime() - startNanos.get());
                                    largeReads.release(read);
                                });
                    }
                }));
    }

    private static long heapBytesOf(int bytes, int maxElements) {
        long elements = Math.min(bytes / BYTES_PER_ELEMENT, maxElements);
        return WaitingRequests.heapBytesOf(bytes) + elements * HEAP_BYTES_PER_ELEMENT;
    }
}

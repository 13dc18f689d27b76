package io.minikafka.broker.request;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.security.Quotas;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * One request and its answer, in whatever protocol it came. Every answer of the broker passes here. Owns the request's
 * attachment until the request is answered.
 *
 * <p>Threads: {@link #reply}, {@link #replyWith} and {@link #fail} are for any thread, and the first answer counts;
 * everything else is for the client's event loop.
 */
public final class Exchange<R> {
    /** A limit for a response that does not even allow the first batch. */
    public static final int NO_BATCHES = -1;

    /** For how long a request may be queued if nobody knows whether its client is still there. */
    private static final int MAX_WAIT_SECONDS = 5;

    private static final int UNWRITABLE_PAUSE_MS = 20;

    private final Client client;
    private final Responder<R> responder;
    private final RequestStats.OfMethod stats;
    private long startNanos;
    private final int attachmentBytes;
    private ByteBuf attachment;
    private boolean elsewhere; // written before another thread serves the request
    private boolean isTranslated;
    private boolean holdsRequests;
    private boolean holdsResponses;
    private boolean mayReleaseEarly; // its answer takes the same way, whether or not it still holds requests
    private boolean isForwarded;
    private boolean isOverQuota; // its client gets no batches now
    private boolean completed;
    private boolean hasScriptedFailure;
    private WaitingRequests waiting; // null unless the request waits for its answer
    private long heapBytes;
    private long queuedSinceNanos; // since when it is queued
    private long waitedNanos; // in all queues until then
    private ToIntFunction<List<LogRegion>> quotas; // null unless there are some; counts the answer

    /**
     * Takes over {@code attachment}.
     *
     * @param startNanos when the broker began to serve the request, by the clock of the statistics
     */
    public Exchange(
            Client client, Responder<R> responder, ByteBuf attachment, RequestStats.OfMethod stats, long startNanos) {
        this.client = client;
        this.responder = responder;
        this.attachment = attachment;
        this.attachmentBytes = attachment.readableBytes();
        this.stats = stats;
        this.startNanos = startNanos;
    }

    /** Excludes the time until now, in which the request waited for records, from its latency. */
    public void waitedUntil(long nowNanos) {
        client.assertOnLoop();
        startNanos = nowNanos;
    }

    /** Another thread serves the request. There, or where the answer is found, it is also {@link #translated}. */
    void servedElsewhere() {
        elsewhere = true;
    }

    /** Other brokers serve the request. */
    void forwarded() {
        isForwarded = true;
    }

    boolean isForwarded() {
        return isForwarded;
    }

    /** The request is queued behind those of other clients. On the thread that has served it until now. */
    public void beginWaiting() {
        queuedSinceNanos = client.loop().ticker().nanoTime();
    }

    /**
     * The request leaves the queue. Returns false, and ends the request, if it is not to be served. On the thread that would serve it.
     *
     * <p>If a client has sent more than the broker reads, the broker does not see when it disconnects. So after a long wait it closes the
     * connection. Otherwise it would work for minutes after hundreds of clients have gone. It sends no error, for two
     * reasons: some answers of Kafka's protocol cannot carry one, and later writes would overtake the one that has failed.
     */
    public boolean endWaiting() {
        if (!client.isOpen()) {
            client.onLoop(this::abandon);
            return false;
        }
        waitedNanos += client.loop().ticker().nanoTime() - queuedSinceNanos;
        if (waitedNanos > TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS) && client.mayHaveGone()) {
            client.onLoop(() -> {
                client.disconnect("its " + method() + " has waited for " + TimeUnit.NANOSECONDS.toMillis(waitedNanos)
                        + " ms behind slow requests; allowed for a client that sends more than the broker reads: "
                        + MAX_WAIT_SECONDS + " s");
                abandon();
            });
            return false;
        }
        return true;
    }

    /** The next request of the client has to wait until this one is answered. Another broker asks for many clients together. */
    void holdRequests() {
        if (!client.isBroker()) {
            client.inFlight().beginRequest();
            holdsRequests = true;
        }
    }

    /**
     * Returns what any thread runs once the request has taken effect. From then on, the next request need not wait for the answer, and can
     * share its sync. The event loop is woken for that only if there is a next request. A large request holds its reserved memory, and
     * the connection, until the answer.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the answer ends the hold in any case
    public Runnable earlyRelease() {
        CompletableFuture<Void> applied = new CompletableFuture<>();
        if (holdsRequests && !client.inFlight().hasLargeRequest()) {
            mayReleaseEarly = true;
            client.inFlight().onNextRequest(() -> applied.thenRun(() -> client.onLoop(this::releaseRequests)));
        }
        return () -> applied.complete(null);
    }

    /** Another thread makes a large response: until it is there, the client gets no others. */
    public void holdResponses() {
        client.inFlight().beginLargeResponse();
        holdsResponses = true;
    }

    /** Lets other responses pass until {@code ready} has completed, and then holds them again and runs {@code work}. On any thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // the work reports its own failures
    public void releaseResponsesUntil(CompletableFuture<Void> ready, Runnable work) {
        client.onLoopNow(() -> {
            endHolds();
            ready.thenRun(() -> client.later(() -> holdWhenWritable(work)));
        });
    }

    private void holdWhenWritable(Runnable work) {
        if (!client.isOpen()) {
            abandon();
        } else if (client.inFlight().isWritable()) {
            holdResponses();
            work.run();
        } else {
            client.later(() -> holdWhenWritable(work), TimeUnit.MILLISECONDS.toNanos(UNWRITABLE_PAUSE_MS));
        }
    }

    /** The method of the request, by its name in the statistics: {@code produce}, in whatever protocol it came. */
    public String method() {
        return stats.name();
    }

    /** Serves the request with {@code serving} when the quotas of its client allow it, and counts it. */
    void throttledBy(Quotas current, String clientId, Throttling throttling, Runnable serving) {
        Throttle throttle = client.throttle(current);
        long bytes = attachmentBytes > 0 ? attachmentBytes : client.requestBytes();
        quotas = regions -> Math.max(isOverQuota ? 1 : 0, throttle.answered(clientId, throttling, regions));
        throttle.serve(clientId, throttling, bytes, () -> {
            isOverQuota = throttling == Throttling.BATCHES_OUT && throttle.sent(clientId, 0) > 0;
            serving.run();
        });
    }

    /** How much of the {@code asked} bytes the client's quota and the broker's buffers allow now, or {@link #NO_BATCHES}. */
    public int maxFetchBytes(int asked) {
        int allowed = Math.min(client.maxReadBytes(), ConnectionMemory.maxFetchBytes(client.channel()));
        return isOverQuota ? NO_BATCHES : Math.max(0, Math.min(asked, allowed));
    }

    private void count(List<LogRegion> regions) {
        client.throttleMs(quotas == null ? 0 : quotas.applyAsInt(regions));
    }

    /** Counts the request there if it is not answered yet. */
    void waitsIn(WaitingRequests all) {
        if (!completed) {
            waiting = all;
            heapBytes = WaitingRequests.heapBytesOf(client.requestBytes());
            all.add(client, heapBytes);
        }
    }

    /** Who sent the request. */
    public Client client() {
        return client;
    }

    /** A borrow, until the request is answered or {@link #releaseAttachment} is called. */
    public ByteBuf attachment() {
        return attachment;
    }

    /** Frees the memory of the attachment before an answer that has to wait. */
    public void releaseAttachment() {
        client.assertOnLoop();
        if (!completed) {
            attachment.release();
            attachment = Unpooled.EMPTY_BUFFER;
        }
    }

    public void reply(R result) {
        reply(result, List.of());
    }

    /** Takes over the regions, whose bytes follow the result in their order. */
    public void reply(R result, List<LogRegion> regions) {
        if (elsewhere && isTranslated) {
            responder.result(result, regions); // makes the answer of the whole exchange, which may be large
            return;
        }
        // These answers may be long. They come no faster than another thread, or another broker, makes them.
        if (holdsRequests || holdsResponses || isForwarded || mayReleaseEarly) {
            client.onLoopNow(() -> send(result, regions));
        } else {
            client.onLoop(() -> send(result, regions));
        }
    }

    private void send(R result, List<LogRegion> regions) {
        if (complete()) {
            try {
                count(regions);
                stats.answered(responder.result(result, regions), startNanos);
            } finally {
                endHolds();
            }
        } else {
            regions.forEach(LogRegion::close);
        }
    }

    /** Answers with the result, or the failure, of {@code future}. */
    public void replyWith(CompletableFuture<? extends R> future) {
        future.whenComplete((result, failure) -> {
            if (failure == null) {
                reply(result);
            } else {
                fail(BrokerException.of(failure));
            }
        });
    }

    public void fail(BrokerException failure) {
        client.onLoop(() -> {
            if (complete()) {
                try {
                    count(List.of());
                    responder.error(failure);
                    stats.answered(Optional.of(failure.code()), startNanos);
                } finally {
                    endHolds();
                }
            }
        });
    }

    /**
     * An exchange for a handler with another type of result. {@code translation} converts that result into one of this
     * exchange. Only this exchange has the attachment, and only it is counted.
     */
    public <T> Exchange<T> translated(Function<? super T, ? extends R> translation) {
        Responder<T> inner = new Responder<>() {
            @Override
            public Optional<ErrorCode> result(T result, List<LogRegion> regions) {
                R translated;
                try {
                    translated = translation.apply(result);
                } catch (Throwable t) { // the dispatcher may have returned, and would not catch it
                    regions.forEach(LogRegion::close);
                    fail(BrokerException.of(t));
                    return Optional.empty();
                }
                reply(translated, regions);
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                fail(failure);
            }

            @Override
            public void none() {
                abandon();
            }
        };
        Exchange<T> part = new Exchange<>(client, inner, Unpooled.EMPTY_BUFFER, stats.ofAPart(), startNanos);
        part.elsewhere = elsewhere;
        part.isTranslated = true;
        part.isOverQuota = isOverQuota;
        return part;
    }

    /**
     * A second exchange for the same request, whose answer goes to {@code other}. This exchange still needs an answer.
     */
    public Exchange<R> answeredTo(Responder<R> other) {
        Exchange<R> second = new Exchange<>(client, other, attachment.retainedDuplicate(), stats.ofAPart(), startNanos);
        second.isOverQuota = isOverQuota;
        return second;
    }

    /** Fails with exactly this error, also if clients do not handle it in this method. For a {@link RequestHook}, on the event loop. */
    public void failAsScripted(BrokerException failure) {
        hasScriptedFailure = true;
        fail(failure);
    }

    public boolean hasScriptedFailure() {
        return hasScriptedFailure;
    }

    /** Ends the request of a client that has gone. */
    public void abandon() {
        client.assertOnLoop();
        if (complete()) {
            try {
                responder.none();
            } finally {
                endHolds();
            }
        }
    }

    /** Lets the next request be served. Call it after the answer is sent if the next answer must not overtake this one. */
    public void endHolds() {
        try {
            if (holdsResponses) {
                holdsResponses = false;
                client.inFlight().endLargeResponse();
            }
        } finally {
            releaseRequests();
        }
    }

    private void releaseRequests() {
        if (holdsRequests) {
            holdsRequests = false;
            client.inFlight().endRequest();
        }
    }

    private boolean complete() {
        if (completed) {
            return false;
        }
        completed = true;
        attachment.release();
        if (waiting != null) {
            waiting.remove(client, heapBytes);
        }
        return true;
    }
}

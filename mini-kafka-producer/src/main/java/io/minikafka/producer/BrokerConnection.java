package io.minikafka.producer;

import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Connection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The sender's connection to one broker, and the number of requests in flight on it. After a failure it connects again,
 * with growing waits.
 *
 * <p>Threads: the event loop.
 */
final class BrokerConnection {
    /** If requests take this long, the number in flight limits the throughput, and the CPU does not. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final int brokerId;
    private final ClusterClient cluster;
    private final RetryState retry;
    private final int maxInFlight;
    private final LongSupplier nanoClock;
    private final Runnable onChange;

    private Connection connection; // null before the first
    private boolean connecting;
    private long retryAtNanos; // after a failure
    private int inFlight;
    private IntSupplier blockedOnLast = () -> 0; // the threads that wait for the last request, while any is in flight
    private long sentNanos; // of the last request
    private long latencyNanos; // of the last response
    /**
     * Whether to wait until half of the requests are answered. This begins when the limit is reached with a small request.
     * If each answer made room for one request, client and broker would read and write each request by itself. Together
     * with fewer flushes and wake-ups this reduced the CPU time of a record with batch.size=0 from 27 to 17 µs, broker and
     * client together. Large requests do not need it, and it would delay slow ones.
     */
    private boolean saturated;

    /** {@code onChange} is called when the broker is connected, or an attempt has failed. */
    BrokerConnection(
            int brokerId,
            ClusterClient cluster,
            RetryState retry,
            int maxInFlight,
            LongSupplier nanoClock,
            Runnable onChange) {
        this.brokerId = brokerId;
        this.cluster = cluster;
        this.retry = retry;
        this.maxInFlight = maxInFlight;
        this.nanoClock = nanoClock;
        this.onChange = onChange;
    }

    /** The open connection. If there is none, this begins to connect, unless it has to wait after a failure. */
    Optional<Connection> connection(long nowNanos) {
        if (!isOpen() && !connecting && delayNanos(nowNanos) == 0) {
            connecting = true;
            cluster.connection(brokerId).whenComplete(this::connected);
        }
        return isOpen() ? Optional.of(connection) : Optional.empty();
    }

    private boolean isOpen() {
        return connection != null && connection.isOpen();
    }

    /** The time until the next attempt to connect; 0 without a failure. */
    long delayNanos(long nowNanos) {
        return lastError().isEmpty() ? 0 : Math.max(0, retryAtNanos - nowNanos);
    }

    /** Why there is no connection; empty if the last attempt succeeded. */
    Optional<BrokerException> lastError() {
        return retry.lastError();
    }

    /** Whether one more request may be sent now. */
    boolean canSendMore() {
        return inFlight < maxInFlight && !saturated;
    }

    /** {@code bytes} is the size of all batches in the request. */
    void requestSent(int bytes, IntSupplier blockedThreads, long nowNanos) {
        blockedOnLast = blockedThreads;
        sentNanos = nowNanos;
        inFlight++;
        saturated = inFlight >= maxInFlight && bytes < Connection.FLUSH_AFTER_BYTES;
    }

    void requestCompleted(long latencyNanos) {
        inFlight--;
        this.latencyNanos = latencyNanos;
        blockedOnLast = inFlight == 0 ? () -> 0 : blockedOnLast;
        saturated &= inFlight > maxInFlight / 2 && latencyNanos < SLOW_NANOS;
    }

    /**
     * How much longer new batches may wait for a response, to share the next request. On a long way, the requests are spread evenly
     * over the round trip instead.
     */
    long sharingNanos(long nowNanos) {
        long gapNanos = Math.max(Linger.MAX_SHARING_NANOS, latencyNanos / maxInFlight);
        return inFlight == 0 ? 0 : Math.max(0, sentNanos + gapNanos - nowNanos);
    }

    /** Whether the batch has already missed a request, for example because that was full. */
    boolean hasPassed(ProducerBatch batch) {
        return batch.createdNanos - sentNanos < 0;
    }

    /** Whether threads wait for the last request. They are likely to send again when it is answered. */
    boolean hasBlockedThreads() {
        return blockedOnLast.getAsInt() > 0;
    }

    private void connected(Connection made, Throwable failure) {
        connecting = false;
        if (failure == null) {
            connection = made;
            retry.succeeded();
        } else {
            retryAtNanos = nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(retry.failed(failure));
        }
        onChange.run();
    }
}

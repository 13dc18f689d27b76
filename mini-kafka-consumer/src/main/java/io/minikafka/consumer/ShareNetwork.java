package io.minikafka.consumer;

import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.client.Backoff;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.rpc.Connection;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The network side of a share consumer: thread, connections, membership, fetches and metrics.
 *
 * <p>Threads: the polling thread calls the methods, whose requests are sent in that order. Futures complete on the event loop.
 */
final class ShareNetwork implements AutoCloseable {
    final ShareMetrics metrics;
    private final ClientLoop thread;
    private final ClusterClient client;
    private final ShareMembership membership;
    private final ShareFetcher fetcher;

    /** Takes ownership of {@code thread}. */
    ShareNetwork(ClientLoop thread, ShareConsumerConfig config, PollActivity activity) {
        EventLoop loop = thread.eventLoop();
        Backoff backoff = new Backoff(config.client.retryBackoffMs, config.client.retryBackoffMaxMs, new Random());
        this.thread = thread;
        this.client = new ClusterClient(config.client, loop, (method, params) -> {});
        this.metrics = new ShareMetrics(new ClientMetrics(config.client.metrics, "kafka.consumer", config.metricsId));
        Coordinator coordinator = new Coordinator(client, config.groupId, loop);
        this.membership = new ShareMembership(config, coordinator, loop, backoff, activity, metrics);
        this.fetcher = new ShareFetcher(config, client, loop, backoff, metrics);
    }

    /** Joins the group if necessary; then as {@link ShareFetcher#fetch}. Sends the accepts alone if no request can carry them at once. */
    CompletableFuture<Optional<ShareResponse>> fetch(
            List<String> topics, int maxRecords, Optional<DeferredAccepts> accepts) {
        return onLoop(accepts.isPresent() ? this::runDirectly : thread, () -> {
            try {
                return membership.join(topics).thenCompose(joined -> fetcher.fetch(topics, maxRecords, accepts));
            } finally {
                accepts.ifPresent(DeferredAccepts::sendUnlessCarried);
            }
        });
    }

    /** Sends the request once: the locks belong to this connection, and end with it. */
    CompletableFuture<Acknowledge.Result> acknowledge(
            Connection connection, Acknowledge.Request request, ErrorCode ifEnded) {
        if (!connection.isOpen()) {
            return CompletableFuture.failedFuture(new BrokerException(
                    ifEnded, "the locks have ended with the connection to " + connection.remoteAddress()));
        }
        return client.call(connection, request);
    }

    /** Fails a fetch that still waits to join. */
    CompletableFuture<Void> leave() {
        return onLoop(thread, membership::leave);
    }

    private void runDirectly(Runnable task) {
        if (!thread.tryRun(task)) {
            thread.execute(task);
        }
    }

    private static <T> CompletableFuture<T> onLoop(Executor loop, Supplier<CompletableFuture<T>> action) {
        return CompletableFuture.supplyAsync(action, loop).thenCompose(future -> future);
    }

    void addClusterListeners(List<?> plugins) {
        client.addListeners(plugins);
    }

    /** Closes the connections and waits for the end of the thread. Calls in flight fail. */
    @Override
    public void close() {
        // The loop flushes the last requests in a task of its own, which has to come before the close.
        thread.eventLoop().submit(() -> {}).awaitUninterruptibly(1, TimeUnit.SECONDS);
        client.close();
        thread.stop();
        metrics.close();
    }
}

package io.minikafka.producer;

import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Asks the broker when a thread or a queue needs a topic, and retries with growing waits.
 *
 * <p>Threads: the event loop, unless a method says otherwise.
 */
final class TopicMetadata {
    private static final long REPETITION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterClient cluster;
    private final KnownTopics known;
    private final EventLoop loop;
    private final RetryState retry;
    private final Runnable onChange;

    private final Set<String> requested = new HashSet<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private boolean asking;
    private int pauses; // waits between requests that have not ended; meanwhile only a new waiter causes a request
    private long askedNanos = System.nanoTime() - REPETITION_NANOS;
    private boolean repeated; // whether the last request came soon after another one
    private boolean closed;
    private BiConsumer<String, BrokerException> onRefused = (topic, cause) -> {};

    /** {@code onChange} is called after each answer. */
    TopicMetadata(ClusterClient cluster, KnownTopics known, EventLoop loop, RetryState retry, Runnable onChange) {
        this.cluster = cluster;
        this.known = known;
        this.loop = loop;
        this.retry = retry;
        this.onChange = onChange;
    }

    /** A thread that waits for a topic, or records that do. */
    private static final class Waiter {
        final String topic;
        final int partition; // which the topic must have
        final CompletableFuture<Cluster.Topic> future = new CompletableFuture<>();
        boolean asked; // whether a request has included it
        boolean survivesClose;

        Waiter(String topic, int partition) {
            this.topic = topic;
            this.partition = partition;
        }
    }

    /** {@code listener} gets a topic that this producer cannot use, for example because it may not, and the reason. */
    void onRefused(BiConsumer<String, BrokerException> listener) {
        onRefused = listener;
    }

    /**
     * Asks the broker for a topic until it has the partition or the caller completes the future. The broker creates the
     * topic if it does not exist and automatic creation is on. Any thread may call it.
     *
     * @return fails with a {@link BrokerException} that is not retriable, or with an {@link IllegalStateException} if
     *     the producer is closed
     */
    CompletableFuture<Cluster.Topic> await(String topic, int partition) {
        Waiter waiter = new Waiter(topic, partition);
        try {
            loop.execute(() -> {
                if (closed) {
                    waiter.future.completeExceptionally(closedException());
                } else {
                    requested.add(topic); // for the next call, if this one has given up before the request is sent
                    waiters.add(waiter);
                    ask();
                }
            });
        } catch (RejectedExecutionException e) {
            waiter.future.completeExceptionally(closedException());
        }
        return waiter.future;
    }

    /** As {@link #await}, for records that were accepted: it goes on while the producer closes. */
    CompletableFuture<Cluster.Topic> awaitForRecords(String topic) {
        Waiter waiter = new Waiter(topic, 0);
        waiter.survivesClose = true;
        waiters.add(waiter);
        ask();
        return waiter.future;
    }

    /** The last metadata of a topic, if it had partitions. Any thread may call it. */
    Optional<Cluster.Topic> cached(String name) {
        return cluster.cluster().topic(name).filter(topic -> topic.partitionCount() > 0);
    }

    /** The error for a wait that has reached its {@code limit}. Any thread may call it. */
    BrokerException timedOut(String topic, String limit) {
        Optional<BrokerException> last = lastError();
        return new BrokerException(
                ErrorCode.REQUEST_TIMED_OUT,
                "no metadata of topic " + topic + " within " + limit + "; last error: "
                        + last.map(e -> e.code() + ": " + e.getMessage()).orElse("no answer yet"),
                last.orElse(null));
    }

    /** A partition with records has no leader, or not the right one, or a callback needs the topic. */
    void requestUpdate(String topic) {
        assert loop.inEventLoop();
        if (requested.add(topic)) {
            ask();
        }
    }

    /** Why the last request failed; empty if it succeeded. Any thread may call it. */
    Optional<BrokerException> lastError() {
        return retry.lastError();
    }

    /** Fails all waiting threads. Queued records can still request metadata. */
    void close() {
        assert loop.inEventLoop();
        closed = true;
        known.close();
        waiters.stream()
                .filter(waiter -> !waiter.survivesClose)
                .forEach(waiter -> waiter.future.completeExceptionally(closedException()));
    }

    private static IllegalStateException closedException() {
        return new IllegalStateException("the producer is closed");
    }

    private void ask() {
        waiters.removeIf(waiter -> waiter.future.isDone());
        boolean somebodyNew = waiters.stream().anyMatch(waiter -> !waiter.asked);
        boolean somebody = !requested.isEmpty() || !waiters.isEmpty();
        if (asking || !(somebodyNew || (somebody && pauses == 0))) {
            return;
        }
        asking = true;
        repeated = System.nanoTime() - askedNanos < REPETITION_NANOS;
        askedNanos = System.nanoTime();
        Set<String> topics = new HashSet<>(requested);
        requested.clear();
        waiters.forEach(waiter -> {
            waiter.asked = true;
            topics.add(waiter.topic);
        });
        cluster.refresh(topics, true).whenComplete((view, failure) -> answered(topics, view, failure));
    }

    private void answered(Set<String> topics, Cluster view, Throwable failure) {
        assert loop.inEventLoop();
        BrokerException error = failure == null ? null : BrokerException.of(failure);
        if (failure == null) {
            for (String topic : topics) {
                error = learn(topic, view).orElse(error);
            }
        } else if (!error.retriable()) { // a refused login, for example; another broker may still take queued records
            BrokerException cause = error;
            topics.forEach(topic -> fail(topic, cause));
        }
        long pauseMs;
        if (error == null) {
            retry.succeeded();
            pauseMs = retry.beforeRepetitionMs(!repeated);
        } else {
            pauseMs = retry.failed(error);
        }
        asking = false;
        pauses++;
        loop.schedule(this::pauseOver, pauseMs, TimeUnit.MILLISECONDS);
        onChange.run();
        ask();
    }

    private void pauseOver() {
        pauses--;
        ask();
        onChange.run();
    }

    /** Stores what the broker told of the topic. Returns what is still wrong with it. */
    private Optional<BrokerException> learn(String name, Cluster view) {
        known.update(name, view);
        Optional<Cluster.Topic> topic = view.topic(name);
        Optional<RpcError> error = topic.flatMap(Cluster.Topic::error);
        if (error.isPresent() || topic.isEmpty() || topic.get().partitionCount() == 0) {
            BrokerException cause = error.map(RpcError::exception)
                    .orElseGet(() -> new BrokerException(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name + " is not in the metadata"));
            if (!cause.retriable()) {
                refuse(name, cause);
            }
            return Optional.of(cause);
        }
        answeredWaiters(name)
                .filter(waiter -> waiter.partition < topic.get().partitionCount())
                .forEach(waiter -> waiter.future.complete(topic.get()));
        return missingLeader(topic.get());
    }

    private void refuse(String topic, BrokerException cause) {
        fail(topic, cause);
        onRefused.accept(topic, cause);
    }

    private static Optional<BrokerException> missingLeader(Cluster.Topic topic) {
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            if (topic.leader(partition).isEmpty()) {
                return Optional.of(new BrokerException(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        "partition " + partition + " of topic " + topic.name() + " has no leader"));
            }
        }
        return Optional.empty();
    }

    private void fail(String topic, BrokerException cause) {
        answeredWaiters(topic).forEach(waiter -> waiter.future.completeExceptionally(cause));
    }

    private Stream<Waiter> answeredWaiters(String topic) {
        return waiters.stream().filter(waiter -> waiter.asked && waiter.topic.equals(topic));
    }
}

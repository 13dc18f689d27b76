package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls a handler for each record of a consumer group or a queue. It owns the poll loop, the commits and the shutdown.
 *
 * <pre>{@code
 * try (Listener listener = Listener.<String, String>forGroup(properties, "orders")
 *         .concurrency(100)
 *         .start(record -> ship(record.value()))) {
 *     listener.await();
 * }
 * }</pre>
 *
 * <p>Each record is handled at least once. Records of a partition that have the same key are handled one at a time, in order.
 * A handler that turns records into other records can have them written {@linkplain ListenerBuilder#startExactlyOnce exactly once}.
 *
 * <p>Threads: any thread may call the methods. The listener polls on a thread of its own, which runs no record handler and keeps
 * the virtual machine alive until the listener has stopped.
 */
public final class Listener implements AutoCloseable {
    private final Source source;
    private final Buffer<?, ?> buffer;
    private final Shutdown shutdown;
    private final ListenerMetrics metrics;
    private final Duration stallTimeout;
    private final Thread poller;
    private final Thread hook;
    private final Awaiters awaiters = new Awaiters();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>(); // never fails
    private volatile boolean failureThrown; // written by the callers of await and close
    private volatile long polledNanos = System.nanoTime(); // written by the polling thread
    private Runnable onEnd = () -> {}; // written before the start

    Listener(
            String name,
            Source source,
            Buffer<?, ?> buffer,
            Shutdown shutdown,
            ListenerMetrics metrics,
            Duration stallTimeout) {
        this.metrics = metrics;
        this.stallTimeout = stallTimeout;
        this.source = source;
        this.buffer = buffer;
        this.shutdown = shutdown;
        this.poller = new Thread(this::run, name);
        this.hook = new Thread(this::stopBeforeExit, name + "-shutdown");
    }

    /**
     * Begins a listener for a consumer group. Every {@code auto.commit.interval.ms}, it commits the offsets below which all
     * records are finished, and in their metadata the finished records above them. It ignores {@code enable.auto.commit}, with a warning if that is true.
     *
     * @param settings the {@code Properties} or the map of a consumer, with a {@code group.id}
     */
    public static <K extends @Nullable Object, V extends @Nullable Object> ListenerBuilder<K, V> forGroup(
            Map<?, ?> settings, String... topics) {
        return new ListenerBuilder<>(ListenerBuilder.Kind.GROUP, settings, List.of(topics));
    }

    /**
     * Begins a listener for a queue. It renews the lock of each record until the record is finished, and then accepts it. It
     * ignores {@code share.acknowledgement.mode} and {@code share.acquire.mode}, with a warning if they differ from its own.
     *
     * @param settings the {@code Properties} or the map of a share consumer
     */
    public static <K extends @Nullable Object, V extends @Nullable Object> ListenerBuilder<K, V> forQueue(
            Map<?, ?> settings, String... topics) {
        return new ListenerBuilder<>(ListenerBuilder.Kind.QUEUE, settings, List.of(topics));
    }

    /**
     * Waits until the listener has stopped. If Ctrl-C or SIGTERM has stopped it, the virtual machine then gives the calling thread
     * the {@linkplain ListenerBuilder#closeTimeout close timeout} to end, so that it can close its resources.
     *
     * @throws ListenerException if a failure has stopped it
     * @throws IllegalStateException in one of its handlers, which would wait for itself
     */
    public void await() throws InterruptedException {
        if (isOwnThread()) {
            throw new IllegalStateException("a handler cannot wait for its own listener; allowed: close()");
        }
        awaiters.join(poller);
        throwFailure();
    }

    /**
     * A future that completes when the listener has stopped, or fails with its {@link ListenerException}. Completing or
     * cancelling the future does not affect the listener.
     */
    public CompletableFuture<@Nullable Void> stopped() {
        return ended.thenRun(shutdown::throwFailure);
    }

    /** The metrics of the listener and of its consumer. The lag of a group includes the unfinished records in the buffer. */
    public Map<MetricName, ? extends Metric> metrics() {
        return metrics.view();
    }

    /** For health checks. It asks no broker, and returns at once. */
    public ListenerState state() {
        if (shutdown.hasFailed()) {
            return ListenerState.FAILED;
        } else if (shutdown.hasBegun()) {
            return ended.isDone() ? ListenerState.STOPPED : ListenerState.STOPPING;
        } else if (!metrics.reachesGroup()) {
            return ListenerState.CONNECTING;
        } else if (buffer.isPaused()) {
            return ListenerState.PAUSED;
        }
        long longestNanos =
                Math.max(buffer.longestInProgress().toNanos(), System.nanoTime() - polledNanos - Source.TICK.toNanos());
        long transactionNanos = Math.max(metrics.transactionWaitNanos(), source.commitWaitNanos());
        return Math.max(longestNanos, transactionNanos) > stallTimeout.toNanos()
                ? ListenerState.STALLED
                : ListenerState.RUNNING;
    }

    /**
     * Starts no further handler or retry until {@link #resume}, and returns at once. Handlers that were started go on. The
     * listener keeps its partitions and commits. It gives the jobs that it has not begun back to their queue.
     */
    public void pause() {
        buffer.pause(true);
    }

    /** Ends a {@link #pause}, however often that was called. */
    public void resume() {
        buffer.pause(false);
    }

    /**
     * Stops the listener: waits for running handlers up to the {@linkplain ListenerBuilder#closeTimeout close timeout}, commits
     * what is finished, and leaves the group. In a handler, it begins all this and returns at once. May be called again.
     *
     * @throws ListenerException if a failure has stopped the listener, unless this method or {@link #await} has thrown it before
     */
    @Override
    public void close() {
        shutdown.begin();
        if (!isOwnThread()) {
            ended.join();
            if (!failureThrown) {
                throwFailure();
            }
        }
    }

    void onEnd(Runnable action) {
        onEnd = action;
    }

    void addShutdownHook() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    void start() {
        poller.setDaemon(false);
        poller.start();
    }

    /** Releases everything, also after a start that has failed. */
    void end() {
        try (metrics) {
            try {
                buffer.close();
                source.close();
            } finally {
                onEnd.run();
            }
        } catch (Throwable thrown) {
            shutdown.fail("closing its clients", thrown);
        } finally {
            removeShutdownHook();
            ended.complete(null);
        }
    }

    /** Polls during the shutdown too, which keeps the partitions and the locks of running handlers. */
    private void run() {
        try {
            while (!shutdown.isOver()) {
                try {
                    polledNanos = System.nanoTime();
                    source.poll();
                } catch (Throwable thrown) {
                    shutdown.fail("the consumer", thrown);
                    buffer.awaitIdle(task -> true, Source.TICK);
                }
            }
        } finally {
            end();
        }
    }

    /** The wait is limited because the polling thread may be the one that waits in {@code System.exit}. */
    private void stopBeforeExit() {
        shutdown.begin();
        Duration limit = shutdown.timeout().plus(Source.BROKER_TIMEOUT.multipliedBy(2));
        ended.copy()
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (ended.isDone()) {
            awaiters.letFinish(shutdown.timeout());
        }
    }

    private void removeShutdownHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the virtual machine is shutting down
        }
    }

    private boolean isOwnThread() {
        return Thread.currentThread().equals(poller) || buffer.runsHandler(Thread.currentThread());
    }

    private void throwFailure() {
        failureThrown = true;
        shutdown.throwFailure();
    }
}

package io.minikafka.consumer;

import io.minikafka.common.client.Backoff;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.rpc.JsonObject;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The consumer's network side: thread, connections, fetches, offsets, membership.
 *
 * <p>Threads: see the parts. {@link #run} runs a task on the event loop.
 */
final class Network implements AutoCloseable {
    /** Only for the event loop. */
    final Fetcher fetcher;
    /** For any thread. */
    final OffsetClient offsets;
    /** Empty without a group id. */
    final Optional<Group> group;

    private final ClientLoop thread;
    private final ClusterClient client;
    private final Retrier retrier;

    /** {@code onGroupChange} is told about the membership, on the event loop. Takes ownership of {@code thread}. */
    Network(
            ClientLoop thread,
            ConsumerConfig config,
            PollActivity activity,
            FetchInbox inbox,
            GroupMetrics metrics,
            Runnable onGroupChange) {
        EventLoop loop = thread.eventLoop();
        Backoff backoff = new Backoff(config.client.retryBackoffMs, config.client.retryBackoffMaxMs, new Random());
        this.thread = thread;
        // Nothing connects before the constructor ends, so no notification finds the group unset.
        this.client = new ClusterClient(config.client, loop, this::onNotification);
        this.retrier = new Retrier(loop, backoff, activity.nanoClock);
        this.group = config.groupId.map(groupId -> {
            Coordinator coordinator = new Coordinator(client, groupId, loop);
            GroupMembership membership = new GroupMembership(config, coordinator, loop, backoff, activity, metrics);
            membership.start(onGroupChange);
            return new Group(
                    coordinator,
                    membership,
                    new SubscriptionResolver(client, loop, retrier, membership, config),
                    metrics);
        });
        Leaders leaders = new Leaders(client);
        this.fetcher = new Fetcher(client, leaders, loop, backoff, config, inbox);
        this.offsets = new OffsetClient(
                client, leaders, retrier, group.map(g -> g.coordinator), group.map(g -> g.membership), config);
    }

    static ClientLoop startLoop(ConsumerConfig config) {
        return ClientLoop.shared(
                "mini-kafka-consumer" + config.groupId.map(id -> "-" + id).orElse(""));
    }

    /** Runs tasks on the event loop, in the order of the calls. Does nothing after its end. */
    void run(Runnable task) {
        if (!thread.eventLoop().isShuttingDown()) {
            thread.execute(task);
        }
    }

    /** Waits for the result, even on an interrupted thread. That is quick, because the event loop never blocks. */
    <T> T call(Callable<T> task) {
        thread.endStandby();
        return thread.eventLoop().submit(task).syncUninterruptibly().getNow();
    }

    /** The last known metadata. For any thread. */
    Cluster cluster() {
        return client.cluster();
    }

    /** As {@link #run}, but on the polling thread if possible. For {@code mayDefer}, see {@link ClientLoop#tryDefer}. */
    void runDirectly(Runnable task, boolean mayDefer) {
        boolean deferred = mayDefer && thread.tryDefer(task);
        if (!deferred && !thread.tryRun(task)) {
            run(task);
        }
    }

    /** Requests the metadata of these topics until the deadline. For any thread. */
    CompletableFuture<Cluster> describe(List<String> topics, boolean autoCreate, long deadlineNanos) {
        return retried("asking for topics " + topics, () -> client.refresh(topics, autoCreate), deadlineNanos);
    }

    /** As {@link #describe}, for all topics. */
    CompletableFuture<Cluster> describeAll(long deadlineNanos) {
        return retried("asking for all topics", client::refreshAll, deadlineNanos);
    }

    private CompletableFuture<Cluster> retried(
            String what, Supplier<CompletableFuture<Cluster>> attempt, long deadlineNanos) {
        return retrier.run(what, attempt, failure -> {}, deadlineNanos);
    }

    void addClusterListeners(List<?> plugins) {
        client.addListeners(plugins);
    }

    /** Closes the connections and waits for the end of the thread. Calls in flight fail. */
    @Override
    public void close() {
        thread.eventLoop()
                .submit(fetcher::stop)
                .awaitUninterruptibly(); // first, or it would log that the failing fetches are repeated
        client.close();
        thread.stop();
    }

    private void onNotification(String method, JsonObject params) {
        group.ifPresent(member -> member.onNotification(method, params));
    }

    /** The parts that exist only with a group id. */
    static final class Group {
        final Coordinator coordinator;
        final GroupMembership membership;
        final SubscriptionResolver topics;
        final GroupMetrics metrics;

        Group(Coordinator coordinator, GroupMembership membership, SubscriptionResolver topics, GroupMetrics metrics) {
            this.coordinator = coordinator;
            this.membership = membership;
            this.topics = topics;
            this.metrics = metrics;
        }

        private void onNotification(String method, JsonObject params) {
            if (method.equals("groupChanged")
                    && coordinator.groupId().equals(params.string("groupId", ""))
                    && membership.memberId().equals(params.string("memberId", ""))) {
                membership.heartbeatNow();
            }
        }
    }
}

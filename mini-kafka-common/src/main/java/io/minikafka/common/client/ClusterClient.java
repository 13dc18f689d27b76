package io.minikafka.common.client;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcCall;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Connects a client with the cluster: bootstrap, metadata, a connection to each broker, and the coordinators of groups and transactions.
 * Each call is one attempt; callers decide about retries.
 *
 * <p>Threads: the event loop owns everything. Any thread may call the methods; futures complete on the event loop and
 * fail with a {@link BrokerException}.
 */
public final class ClusterClient implements AutoCloseable {
    /** How long to wait for a connection before the next broker is tried, too. */
    private static final long CONNECTION_PATIENCE_MS = 250;
    /** As {@link #CONNECTION_PATIENCE_MS}, for an answer. */
    private static final long ANSWER_PATIENCE_MS = 1000;

    /** When a broker is silent for so long, the others take turns in being asked about it: one of them may be cut off. */
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final Set<ErrorCode> COORDINATOR_MOVED = Set.of(
            ErrorCode.NETWORK_EXCEPTION,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private final ClientConfig config;
    private final EventLoop loop;
    private final Connections connections;
    private final Informant informant;
    private final Map<CoordinatorKey, InetSocketAddress> coordinators = new HashMap<>();
    private final ClusterListeners listeners = new ClusterListeners();
    private final ReplacedBrokers replaced = new ReplacedBrokers();
    private final Set<InetSocketAddress> questioned = new HashSet<>(); // silent brokers that others are asked about
    private volatile Cluster cluster = Cluster.EMPTY; // written by the event loop only
    private boolean closed;

    /** {@code onNotification} gets the method and params of a broker's notifications, on the event loop. */
    public ClusterClient(ClientConfig config, EventLoop loop, BiConsumer<String, JsonObject> onNotification) {
        this.config = config;
        this.loop = loop;
        this.connections = new Connections(config, loop, onNotification, this::silent);
        this.informant = new Informant(connections::doubt);
    }

    /** Registers those plugins that are a {@link io.minikafka.common.ClusterResourceListener}. Call it before the first refresh. */
    public void addListeners(Collection<?> plugins) {
        listeners.addFrom(plugins);
    }

    /** The last known metadata; empty before the first refresh. */
    public Cluster cluster() {
        return cluster;
    }

    /** Requests the metadata of some topics. Their errors are in the result; other topics do not change. */
    public CompletableFuture<Cluster> refresh(Collection<String> topics, boolean autoCreate) {
        Metadata.Request request = new Metadata.Request(Optional.of(List.copyOf(topics)), autoCreate, true);
        return onLoop(() -> ask(request).thenApply(result -> learn(result, cluster.with(result))));
    }

    /** Requests the metadata of all topics. Removes deleted ones. */
    public CompletableFuture<Cluster> refreshAll() {
        Metadata.Request request = new Metadata.Request(Optional.empty(), false, true);
        return onLoop(() -> ask(request).thenApply(result -> learn(result, cluster.withAll(result))));
    }

    /**
     * The leader of a partition has not served a request. On the event loop.
     *
     * @return whether it has named a newer leader. If not, ask for metadata: another broker will answer
     */
    public boolean learnLeader(TopicPartition partition, BrokerException failure) {
        assert loop.inEventLoop();
        Cluster known = cluster;
        failure.currentLeader().ifPresent(leader -> learn(known.with(partition, leader)));
        if (cluster == known) {
            known.leaderAddress(partition).ifPresent(this::doubtWithInformant);
        }
        return cluster != known;
    }

    /**
     * The leader epoch that a broker has named, minus the known one. Negative if the broker does not know yet that it was elected.
     * Empty if it has named no leader.
     */
    public OptionalInt newerBy(TopicPartition partition, BrokerException failure) {
        int known = cluster.topic(partition.topic())
                .map(topic -> topic.leaderEpoch(partition.partition()))
                .orElse(0);
        return failure.currentLeader()
                .map(told -> OptionalInt.of(told.leaderEpoch - known))
                .orElse(OptionalInt.empty());
    }

    /** A connection to this broker. Fails with {@link ErrorCode#LEADER_NOT_AVAILABLE} if it is not in the metadata. */
    public CompletableFuture<Connection> connection(int brokerId) {
        return onLoop(() -> cluster.broker(brokerId)
                .map(this::advertised)
                .orElseGet(() -> CompletableFuture.failedFuture(new BrokerException(
                        ErrorCode.LEADER_NOT_AVAILABLE, "broker " + brokerId + " is not in the metadata"))));
    }

    /** A connection to any broker: the first one that answers. */
    public CompletableFuture<Connection> any() {
        return onLoop(() -> firstOf(candidates()));
    }

    /** A frozen broker accepts connections, and one whose disk hangs closes those that it has accepted. */
    private CompletableFuture<Connection> answering(InetSocketAddress address) {
        ApiVersions.Request probe = new ApiVersions.Request(Optional.empty(), Optional.empty());
        return toCandidate(address)
                .thenCompose(connection -> connection.hasAnswered()
                        ? CompletableFuture.completedFuture(connection)
                        : call(connection, probe).thenApply(answer -> connection))
                .whenComplete((connection, failure) -> {
                    if (failure != null) {
                        connections.doubt(address);
                    }
                });
    }

    /** A connection to the first of the configured addresses that answers. */
    public CompletableFuture<Connection> bootstrap() {
        return onLoop(() -> firstOf(config.bootstrapServers));
    }

    /**
     * Asks any broker, and after a failure or a silence the next one. Only for requests that may be repeated, without an
     * attachment.
     */
    public <R> CompletableFuture<R> ask(RpcCall<R> request) {
        return onLoop(() -> ask(request, candidates()));
    }

    /** Calls a method that any broker can answer, once, without an attachment. */
    public <R> CompletableFuture<R> callAny(RpcCall<R> request) {
        return any().thenCompose(connection -> call(connection, request));
    }

    /** A connection to the coordinator, which is cached until {@link #coordinatorFailed}. */
    public CompletableFuture<Connection> coordinator(CoordinatorKey key) {
        return onLoop(() -> {
            InetSocketAddress known = coordinators.get(key);
            if (known != null) {
                return advertised(known);
            }
            return ask(new FindCoordinator.Request(key.type, key.id)).thenCompose(found -> {
                InetSocketAddress address = InetSocketAddress.createUnresolved(found.host, found.port);
                coordinators.put(key, address);
                return advertised(address);
            });
        });
    }

    /** A request to a coordinator has failed. Returns whether coordinators must be looked up again. On the event loop. */
    public boolean coordinatorFailed(ErrorCode code) {
        assert loop.inEventLoop();
        boolean moved = COORDINATOR_MOVED.contains(code);
        if (moved) {
            coordinators.values().forEach(this::doubtWithInformant);
            coordinators.clear();
        }
        return moved;
    }

    /** Calls a method without attachments on this connection. */
    public <R> CompletableFuture<R> call(Connection connection, RpcCall<R> request) {
        return connection.callForResult(request, config.requestTimeout);
    }

    /** Closes all connections; calls in flight fail. May be called again, and after the end of the event loop. */
    @Override
    public void close() {
        if (loop.isShuttingDown()) {
            return; // the connections are closed already
        }
        loop.execute(() -> {
            closed = true;
            connections.close();
        });
    }

    /**
     * A connection to an address that a broker has named. The configured ones are trusted: whoever is there now is the
     * cluster.
     */
    private CompletableFuture<Connection> advertised(InetSocketAddress address) {
        String clusterId = cluster.clusterId();
        CompletableFuture<Connection> connection = toCandidate(address);
        if (connection.isDone() && !connection.isCompletedExceptionally()) {
            return connection;
        }
        CompletableFuture<Connection> result = new CompletableFuture<>();
        connection.whenComplete((connected, thrown) -> {
            if (thrown == null) {
                result.complete(connected);
            } else if (BrokerException.of(thrown).code() == ErrorCode.INCONSISTENT_CLUSTER_ID) {
                askAgain(clusterId, BrokerException.of(thrown))
                        .whenComplete((none, cause) -> result.completeExceptionally(cause));
            } else {
                doubtWithInformant(address);
                result.completeExceptionally(BrokerException.of(thrown));
            }
        });
        return result;
    }

    /**
     * Another cluster is at an address from the metadata. If the configured brokers still name the old cluster, this is
     * final. If not, the cluster was replaced, and the call can be repeated with the new metadata. Always fails.
     */
    private CompletableFuture<Void> askAgain(String clusterId, BrokerException otherCluster) {
        return firstOf(config.bootstrapServers)
                .thenCompose(connection -> call(connection, new Metadata.Request(Optional.of(List.of()), false)))
                .thenApply(result -> {
                    learn(cluster.with(result));
                    if (result.clusterId.equals(clusterId)) {
                        throw otherCluster;
                    }
                    throw new BrokerException(
                            ErrorCode.NETWORK_EXCEPTION,
                            "cluster " + clusterId + " was replaced by cluster " + result.clusterId);
                });
    }

    private CompletableFuture<Connection> toCandidate(InetSocketAddress address) {
        return isTrusted(address)
                ? connections.toBootstrap(address)
                : connections.toAdvertised(address, cluster.clusterId());
    }

    private boolean isTrusted(InetSocketAddress address) {
        return config.bootstrapServers.contains(address);
    }

    private List<InetSocketAddress> candidates() {
        Set<InetSocketAddress> addresses = new LinkedHashSet<>(cluster.addresses());
        if (config.rebootstraps || addresses.isEmpty()) {
            addresses.addAll(config.bootstrapServers);
        }
        return connections.bestFirst(addresses);
    }

    private CompletableFuture<Connection> firstOf(List<InetSocketAddress> addresses) {
        return addresses.size() == 1
                ? toCandidate(addresses.get(0))
                : race(addresses, this::answering, address -> CONNECTION_PATIENCE_MS)
                        .thenApply(Map.Entry::getValue);
    }

    private <R> CompletableFuture<R> ask(RpcCall<R> request, List<InetSocketAddress> addresses) {
        return race(
                        addresses,
                        address -> toCandidate(address).thenCompose(connection -> call(connection, request)),
                        address -> connections.answers(address) ? ANSWER_PATIENCE_MS : CONNECTION_PATIENCE_MS)
                .thenApply(winner -> {
                    informant.answered(winner.getKey());
                    return winner.getValue();
                });
    }

    /** As {@link Race#run}, with the address of the winner. Those that it has overtaken are asked last from now on. */
    private <T> CompletableFuture<Map.Entry<InetSocketAddress, T>> race(
            List<InetSocketAddress> addresses,
            Function<InetSocketAddress, CompletableFuture<T>> attempt,
            ToLongFunction<InetSocketAddress> patienceMs) {
        return Race.run(
                        loop,
                        addresses,
                        address -> attempt.apply(address).thenApply(value -> Map.entry(address, value)),
                        patienceMs)
                .thenApply(winner -> {
                    addresses.subList(0, addresses.indexOf(winner.getKey())).forEach(connections::doubt);
                    return winner;
                });
    }

    /** A leader or coordinator has failed. It may have a successor of which the informant does not know. */
    private void doubtWithInformant(InetSocketAddress failed) {
        informant.doubt();
        connections.doubt(failed);
    }

    private Cluster learn(Metadata.Result told, Cluster newer) {
        informant.told(told);
        return learn(newer);
    }

    private Cluster learn(Cluster newer) {
        replaced.add(newer.replacedSince(cluster));
        coordinators
                .values()
                .removeIf(address -> cluster.addresses().contains(address)
                        && !newer.addresses().contains(address));
        listeners.update(newer.clusterId());
        cluster = newer;
        return newer;
    }

    /** A broker does not answer. It may be frozen, so others are asked whether they have replaced it. */
    private void silent(InetSocketAddress address, Runnable close, long waitedNanos) {
        long sentNanos = System.nanoTime() - waitedNanos;
        connections.doubt(address);
        List<InetSocketAddress> others = candidates();
        others.remove(address);
        if (replaced.closeIfSince(sentNanos, address, close)
                || cluster.addresses().size() == 1
                || others.isEmpty()
                || !questioned.add(address)) {
            return;
        }
        Metadata.Request request = new Metadata.Request(Optional.of(cluster.topicsLedBy(address)), false, true);
        ask(request, others).whenComplete((result, failure) -> {
            questioned.remove(address);
            if (failure == null) {
                learn(cluster.with(result));
                if (!replaced.closeIfSince(sentNanos, address, close) && waitedNanos >= STALE_NANOS) {
                    doubtWithInformant(address);
                }
            }
        });
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> action) {
        if (loop.inEventLoop()) {
            return closed ? CompletableFuture.failedFuture(clientClosed()) : action.get();
        }
        try {
            return CompletableFuture.supplyAsync(() -> onLoop(action), loop).thenCompose(future -> future);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(clientClosed());
        }
    }

    private static BrokerException clientClosed() {
        return new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the client is closed");
    }
}

package io.minikafka.common.client;

import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.JsonObject;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * One connection for each address, opened at the first call and again after it was closed. Remembers which addresses have
 * failed. On the event loop.
 */
final class Connections {
    private static final String NAME = "mini-kafka-java";
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClientConfig config;
    private final ApiVersions.Request introduction;
    private final Optional<ClientLogin> login;
    private final EventLoop loop;
    private final BiConsumer<String, JsonObject> onNotification;
    private final SilenceListener onSilence;
    private final ConnectionWarnings warnings = new ConnectionWarnings(System::nanoTime);
    private final Map<InetSocketAddress, CompletableFuture<Connection>> byAddress = new HashMap<>();
    private final Set<InetSocketAddress> doubted = new LinkedHashSet<>(); // the last one that failed is at the end

    /** Hears that a call has no answer, as {@link Connection#onSilence}, or an attempt to connect. {@code close} ends either. */
    interface SilenceListener {
        void onSilence(InetSocketAddress address, Runnable close, long waitedNanos);
    }

    Connections(
            ClientConfig config,
            EventLoop loop,
            BiConsumer<String, JsonObject> onNotification,
            SilenceListener onSilence) {
        this.config = config;
        this.introduction = introduction(config);
        this.login = config.credentials.map(credentials -> new ClientLogin(config, credentials, loop));
        this.loop = loop;
        this.onNotification = onNotification;
        this.onSilence = onSilence;
    }

    /** The broker at this address did not answer, or knows less than others: those are to be asked first. */
    void doubt(InetSocketAddress address) {
        doubted.remove(address);
        doubted.add(address);
    }

    /** Moves the addresses that have failed to the end. */
    List<InetSocketAddress> bestFirst(Set<InetSocketAddress> addresses) {
        List<InetSocketAddress> ordered = new ArrayList<>(addresses);
        ordered.removeAll(doubted);
        doubted.stream().filter(addresses::contains).forEach(ordered::add);
        return ordered;
    }

    /** Whether there is a connection on which the broker has answered. */
    boolean answers(InetSocketAddress address) {
        CompletableFuture<Connection> known = byAddress.get(address);
        return known != null
                && known.isDone()
                && isUsable(known)
                && known.join().hasAnswered();
    }

    /** Connects to a configured address, whichever cluster is there. */
    CompletableFuture<Connection> toBootstrap(InetSocketAddress address) {
        return to(address, Optional.empty());
    }

    /**
     * Connects to an address from the metadata. The broker there must name its cluster before anything else is sent.
     * Fails with {@link ErrorCode#INCONSISTENT_CLUSTER_ID} if it belongs to another one.
     */
    CompletableFuture<Connection> toAdvertised(InetSocketAddress address, String clusterId) {
        return to(address, Optional.of(clusterId));
    }

    private CompletableFuture<Connection> to(InetSocketAddress address, Optional<String> clusterId) {
        assert loop.inEventLoop();
        CompletableFuture<Connection> known = byAddress.get(address);
        if (known != null && isUsable(known)) {
            return known;
        }
        CompletableFuture<Connection> opened = watched(address);
        opened.whenComplete((connection, failure) -> {
            if (failure == null) {
                warnings.connected(address);
                connection.onSilence(waitedNanos -> onSilence.onSilence(address, connection::close, waitedNanos));
            } else if (!loop.isShuttingDown()) {
                BrokerException cause = BrokerException.of(failure);
                if (cause.retriable()) {
                    warnings.failed(address, cause);
                }
                doubt(address);
            }
        });
        CompletableFuture<Connection> loggedIn =
                login.isPresent() ? opened.thenCompose(connection -> login.get().on(connection, address)) : opened;
        CompletableFuture<Connection> made = clusterId.isPresent()
                ? loggedIn.thenCompose(connection -> checked(connection, address, clusterId.get()))
                : loggedIn.thenApply(this::introduced);
        byAddress.put(address, made);
        return made;
    }

    /** Opens a connection, and tells the listener each second that it is not open yet. */
    private CompletableFuture<Connection> watched(InetSocketAddress address) {
        CompletableFuture<Connection> opened = new CompletableFuture<>();
        Runnable giveUp = () -> opened.completeExceptionally(new BrokerException(
                ErrorCode.NETWORK_EXCEPTION,
                "no connection to " + address.getHostString() + ":" + address.getPort()
                        + ": it does not answer, and the cluster has replaced it"));
        long startNanos = System.nanoTime();
        Future<?> timer = loop.scheduleWithFixedDelay(
                () -> onSilence.onSilence(address, giveUp, System.nanoTime() - startNanos),
                SILENCE_NANOS,
                SILENCE_NANOS,
                TimeUnit.NANOSECONDS);
        opened.whenComplete((connection, failure) -> timer.cancel(false));
        open(address).whenComplete((connection, failure) -> {
            if (failure != null) {
                opened.completeExceptionally(failure);
            } else if (!opened.complete(connection)) {
                connection.close();
            }
        });
        return opened;
    }

    /** Creating a socket and a TLS engine takes too long for an application's thread that runs the loop. */
    private CompletableFuture<Connection> open(InetSocketAddress address) {
        Supplier<CompletableFuture<Connection>> open = () -> Connection.open(
                loop, address, config.connectionSetupTimeout, config.receiveMaxBytes, config.tls, onNotification);
        return loop instanceof ClientLoop
                ? CompletableFuture.supplyAsync(open, ((ClientLoop) loop)::onOwnThread)
                        .thenCompose(opened -> opened)
                : open.get();
    }

    /** Sends name and version of the client, which the broker shows to its operators. */
    private Connection introduced(Connection connection) {
        connection.tell(ApiMethod.API_VERSIONS.wireName(), introduction);
        return connection;
    }

    /** As {@link #introduced}, and compares the cluster id in the answer. */
    private CompletableFuture<Connection> checked(Connection connection, InetSocketAddress address, String clusterId) {
        return connection.callForResult(introduction, config.requestTimeout).thenApply(broker -> {
            if (!broker.clusterId.equals(clusterId)) {
                connection.close();
                throw otherCluster(address, clusterId, broker.clusterId);
            }
            return connection;
        });
    }

    private static BrokerException otherCluster(InetSocketAddress address, String expected, String found) {
        return new BrokerException(
                ErrorCode.INCONSISTENT_CLUSTER_ID,
                "the broker at " + address.getHostString() + ":" + address.getPort() + " belongs to cluster " + found
                        + ", but cluster " + expected + " named this address as its own; set advertised.host and"
                        + " advertised.port of its broker to an address under which clients reach it");
    }

    /** The broker reads {@code client.id} from this name, so its form is a part of the protocol. */
    private static ApiVersions.Request introduction(ClientConfig config) {
        String name = config.clientId.isEmpty() ? NAME : NAME + " (" + config.clientId + ")";
        return new ApiVersions.Request(Optional.of(name), Optional.of(SoftwareVersion.CURRENT), /* keepAlive= */ true);
    }

    private static boolean isUsable(CompletableFuture<Connection> future) {
        return !future.isDone()
                || (!future.isCompletedExceptionally() && future.join().isOpen());
    }

    void close() {
        byAddress.values().forEach(future -> future.thenAccept(Connection::close));
        byAddress.clear();
    }
}

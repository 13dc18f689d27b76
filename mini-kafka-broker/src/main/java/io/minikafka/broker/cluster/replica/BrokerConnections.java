package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Logins;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.Authenticate;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.tls.ClientTls;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Opens connections to other brokers.
 *
 * @param tls with which they know each other; empty if the cluster has no key
 * @param failedAddresses to which a connection could not be opened in time lately; for any thread
 */
public record BrokerConnections(Optional<ClientTls> tls, Set<InetSocketAddress> failedAddresses) {
    private static final long LATE_SECONDS = 1;
    private static final ApiVersions.Request NAME = new ApiVersions.Request(
            Optional.of(ClientName.BROKER), Optional.of(SoftwareVersion.CURRENT), /* keepAlive= */ true);

    public BrokerConnections(Optional<ClientTls> tls) {
        this(tls, ConcurrentHashMap.newKeySet());
    }

    /** Returns the addresses that have failed since the last call. */
    public Set<InetSocketAddress> takeFailedAddresses() {
        Set<InetSocketAddress> taken = Set.copyOf(failedAddresses);
        failedAddresses.removeAll(taken);
        return taken;
    }

    /** Opens a connection, and tells the other broker that this is one. See {@link Connection#open}. */
    public CompletableFuture<Connection> open(
            EventLoop loop, InetSocketAddress address, Duration timeout, int maxAnswerBytes) {
        // The caller may be willing to wait for long, but the link should be checked soon.
        Future<?> late = loop.schedule(() -> failedAddresses.add(address), LATE_SECONDS, TimeUnit.SECONDS);
        return Connection.open(loop, address, timeout, maxAnswerBytes, tls, (method, params) -> {})
                .whenComplete((connection, failure) -> {
                    late.cancel(false);
                    if (failure != null) {
                        failedAddresses.add(address);
                    }
                })
                .thenApply(connection -> {
                    connection.tell(NAME.methodName(), NAME);
                    return connection;
                });
    }

    /** Opens a connection for the requests of one user, on which the other broker allows only what he may do. */
    public CompletableFuture<Connection> openFor(
            Access user, EventLoop loop, InetSocketAddress address, Duration timeout, int maxAnswerBytes) {
        Authenticate.Request login = new Authenticate.Request(Optional.of(Logins.EXTERNAL), user.toBytes());
        return open(loop, address, timeout, maxAnswerBytes)
                .thenCompose(connection -> connection
                        .call(login, Unpooled.EMPTY_BUFFER, timeout)
                        .handle((reply, failure) -> {
                            if (failure != null) {
                                connection.close();
                                return CompletableFuture.<Connection>failedFuture(failure);
                            }
                            reply.close();
                            return CompletableFuture.completedFuture(connection);
                        })
                        .thenCompose(loggedIn -> loggedIn));
    }
}

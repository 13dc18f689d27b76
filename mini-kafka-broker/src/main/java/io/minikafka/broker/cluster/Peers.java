package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.replica.BrokerConnections;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.minikafka.common.tls.ClientTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Connections to the other brokers for one purpose: one to each, opened with the first request and again after it was closed. There
 * are further ones for requests of clients, so that these do not hold up each other: one for each user, address and broker.
 *
 * <p>Threads: any. The event loop owns the connections and completes the futures. Netty's global executor fails those that
 * are left when the loop has ended.
 */
public final class Peers implements AutoCloseable {
    private static final int MAX_ANSWER_BYTES = 64 << 20;
    private static final Duration REACH_TIMEOUT = Duration.ofMillis(500);

    /** Beyond this number, the connection closes that was not used for the longest time. */
    private static final int MAX_CONNECTIONS = 100;

    /** Without logins, the addresses of clients are spread over so many connections to each broker. */
    private static final int CONNECTIONS_OF_CLIENTS = 32;

    private final BrokerConnections opener;
    private final EventLoop loop;
    private final IntFunction<Optional<InetSocketAddress>> addresses;
    private final Consumer<InetSocketAddress> onClosed;
    private final Map<Target, Link> links = new LinkedHashMap<>(16, 0.75f, true); // the one used last is at the end
    private final IdentityHashMap<CompletableFuture<?>, Boolean> pending = new IdentityHashMap<>();

    /** @param key is the same for all requests that share a connection */
    private record Target(InetSocketAddress address, String key) {}

    /**
     * For whom a request is sent.
     *
     * @param user whose permissions the other broker checks; empty if it does not
     */
    public record Sender(String key, Optional<Access> user) {
        static final Sender SELF = new Sender("", Optional.empty());

        public static Sender of(Access user) {
            return new Sender(user.user(), Optional.of(user));
        }

        /** For a client of a cluster without logins. */
        public static Sender ofHost(String host) {
            int key = Math.floorMod(ClientKey.of(host).hashCode(), CONNECTIONS_OF_CLIENTS);
            return new Sender(Integer.toString(key), Optional.empty());
        }
    }

    private static final class Link {
        final CompletableFuture<Connection> opening;
        final CompletableFuture<Connection> opened; // also fails if the link is closed first
        int unanswered;

        Link(CompletableFuture<Connection> opening) {
            this.opening = opening;
            this.opened = opening.copy();
        }

        boolean isUsable() {
            return !opened.isDone()
                    || (!opened.isCompletedExceptionally() && opened.join().isOpen());
        }

        void close() {
            opening.thenAccept(Connection::close);
            opened.completeExceptionally(
                    new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker has given up connecting"));
        }
    }

    /**
     * @param opener opens the connections
     * @param loop of {@code NioSocketChannel}s
     * @param addresses of the brokers, by id, as the metadata has them now; not resolved, because a name may move
     * @param onClosed hears the address when a connection ends
     */
    Peers(
            BrokerConnections opener,
            EventLoop loop,
            IntFunction<Optional<InetSocketAddress>> addresses,
            Consumer<InetSocketAddress> onClosed) {
        this.opener = opener;
        this.loop = loop;
        this.addresses = addresses;
        this.onClosed = onClosed;
        loop.terminationFuture().addListener(ended -> failPending());
    }

    /** Timeouts end with the event loop, so a request that has no connection yet could otherwise wait forever. */
    private void failPending() {
        for (CompletableFuture<?> answer : pending.keySet()) {
            answer.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops"));
        }
    }

    /** How this broker connects to the others; empty without TLS. */
    public Optional<ClientTls> tls() {
        return opener.tls();
    }

    /**
     * Sends a request to a broker. Requests to one broker arrive in their order.
     *
     * @param timeout for connecting, and again for the answer
     * @return fails with the broker's error; or with {@link ErrorCode#NETWORK_EXCEPTION} or {@link
     *     ErrorCode#REQUEST_TIMED_OUT}, and then the broker may have served the request
     */
    public <R extends ApiMessage> CompletableFuture<R> ask(int brokerId, ApiRequest<R> request, Duration timeout) {
        return askFor(Sender.SELF, brokerId, request, timeout);
    }

    /** The same with an attachment, which nobody changes any more. */
    public <R extends ApiMessage> CompletableFuture<R> ask(
            int brokerId, ApiRequest<R> request, ByteBuffer attachment, Duration timeout) {
        return exchange(brokerId, Sender.SELF, request, Unpooled.wrappedBuffer(attachment), timeout, Reply::result);
    }

    /** The same for a client. If that is a user, the other broker serves the request only if they may send it. */
    public <R extends ApiMessage> CompletableFuture<R> askFor(
            Sender sender, int brokerId, ApiRequest<R> request, Duration timeout) {
        return exchange(brokerId, sender, request, Unpooled.EMPTY_BUFFER, timeout, Reply::result);
    }

    /** As {@code ask}, for a response with an attachment. Takes over {@code attachment}; {@code reader} borrows the reply. */
    public <R extends ApiMessage, T> CompletableFuture<T> exchange(
            int brokerId,
            Sender sender,
            ApiRequest<R> request,
            ByteBuf attachment,
            Duration timeout,
            Function<Reply<R>, T> reader) {
        return addresses
                .apply(brokerId)
                .map(address -> ask(address, sender, request, attachment, timeout, reader))
                .orElseGet(() -> CompletableFuture.failedFuture(new BrokerException(
                        ErrorCode.NETWORK_EXCEPTION, "broker " + brokerId + " is not in the metadata")));
    }

    /** For a broker of which only the address is known. */
    <R extends ApiMessage> CompletableFuture<R> ask(
            InetSocketAddress address, ApiRequest<R> request, Duration timeout) {
        return ask(address, Sender.SELF, request, Unpooled.EMPTY_BUFFER, timeout, Reply::result);
    }

    private <R extends ApiMessage, T> CompletableFuture<T> ask(
            InetSocketAddress address,
            Sender sender,
            ApiRequest<R> request,
            ByteBuf attachment,
            Duration timeout,
            Function<Reply<R>, T> reader) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            loop.execute(() -> {
                pending.put(answer, true);
                if (loop.isShuttingDown()) {
                    return; // the loop might not close a new connection any more
                }
                Link link = link(address, sender, timeout);
                link.unanswered++;
                link.opened
                        .thenCompose(connection -> connection.call(request, attachment, timeout))
                        .whenComplete((reply, failure) -> {
                            link.unanswered--;
                            pending.remove(answer);
                            if (failure == null) {
                                try (reply) {
                                    answer.complete(reader.apply(reply));
                                }
                            } else {
                                answer.completeExceptionally(BrokerException.of(failure));
                            }
                        });
            });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops", e));
        }
        return answer;
    }

    private Link link(InetSocketAddress address, Sender sender, Duration timeout) {
        Target target = new Target(address, sender.key());
        Link known = links.get(target);
        if (known != null && known.isUsable()) {
            return known;
        }
        closeUnused();
        Link link = new Link(
                sender.user().isPresent()
                        ? opener.openFor(sender.user().get(), loop, address, timeout, MAX_ANSWER_BYTES)
                        : opener.open(loop, address, timeout, MAX_ANSWER_BYTES));
        link.opened.thenAccept(connection -> connection.closeFuture().addListener(closed -> onClosed.accept(address)));
        links.put(target, link);
        return link;
    }

    private void closeUnused() {
        if (links.size() >= MAX_CONNECTIONS) {
            links.entrySet().stream()
                    .filter(link -> link.getValue().unanswered == 0)
                    .findFirst()
                    .map(Map.Entry::getKey)
                    .ifPresent(unused -> links.remove(unused).close());
        }
    }

    /** Whether another connection to the broker can be opened. Its process may be frozen, but not its machine or the network. */
    public CompletableFuture<Boolean> isReachable(int brokerId) {
        return addresses
                .apply(brokerId)
                .map(address -> Connection.open(loop, address, REACH_TIMEOUT, 1, (method, params) -> {})
                        .handle((connection, failure) -> {
                            if (failure == null) {
                                connection.close();
                            }
                            return failure == null;
                        }))
                .orElseGet(() -> CompletableFuture.completedFuture(true)); // nobody knows
    }

    /** Closes the connections to one broker, which will not answer. The next request opens a new one. */
    public void disconnect(int brokerId) {
        addresses.apply(brokerId).ifPresent(this::disconnect);
    }

    void disconnect(InetSocketAddress address) {
        Busy.offer(loop, () -> close(address)); // a broker that stops has closed all
    }

    private void close(InetSocketAddress address) {
        links.entrySet().removeIf(link -> {
            boolean isThere = link.getKey().address().equals(address);
            if (isThere) {
                link.getValue().close();
            }
            return isThere;
        });
    }

    /** Closes the connections. What is not answered fails. */
    @Override
    public void close() {
        loop.execute(() -> {
            links.values().forEach(Link::close);
            links.clear();
        });
    }
}

package io.minikafka.broker.network;

import io.minikafka.broker.connection.ClientDeadline;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.FirstRead;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.SendBuffers;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.connection.SocketState;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.storage.OpenFiles;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections and gives each its pipeline. All listeners share the event loops, the memory and the limits of connections.
 *
 * <p>Threads: one thread starts and closes it, and one accepts connections. The event loops add and remove them, hence the concurrent
 * map.
 */
public final class NetworkServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkServer.class);

    /**
     * How long an event loop runs tasks before it looks at its sockets again. Netty's second is too long: with a few hundred clients
     * that ask other threads there is always an answer to send, and all others would wait.
     */
    private static final long MAX_TASKS_MS = 2;

    /** For the handshake of TLS and the login, and then again for an answer that is under way. */
    static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(5);

    /** Of an accepted connection: where it has come in. */
    private static final AttributeKey<Door> DOOR = AttributeKey.valueOf(Door.class, "door");

    private final NetworkConfig config;
    private final ForeignProtocolLog foreign = new ForeignProtocolLog(System::nanoTime);
    private final EventLoopGroup loops;
    private final EventLoopGroup acceptor; // the same for a broker with one loop, which is to be small
    private final Map<Channel, ProtocolDetector> connections = new ConcurrentHashMap<>();
    private final AcceptedSockets sockets = new AcceptedSockets();
    private final ConnectionLimiter limiter;
    private final AcceptQueue acceptQueue;
    private final OpenConnections open;
    private final OncePerMinute strangers = new OncePerMinute();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /**
     * @param files says how many connections the operating system allows
     * @param loops from {@link #newLoops}; {@link #close} ends them
     */
    public NetworkServer(NetworkConfig config, OpenFiles files, EventLoopGroup loops, OpenConnections open) {
        this.config = config;
        this.open = open;
        this.loops = loops;
        this.acceptor = config.threads() == 1
                ? loops
                : new MultiThreadIoEventLoopGroup(
                        1,
                        new DefaultThreadFactory(
                                "mini-kafka-accept", Thread.currentThread().isDaemon()),
                        Transport.BEST.handlers());
        this.acceptQueue = new AcceptQueue(
                acceptor.next(), channel -> channel.attr(DOOR).get().letIn(channel));
        this.limiter = new ConnectionLimiter(config, files, open, connections);
    }

    /** Creates the event loops of a server. Their threads start with their first tasks. */
    public static EventLoopGroup newLoops(NetworkConfig config) {
        return newLoops(config, loop -> {});
    }

    /** The same. The thread of each loop calls {@code onStart} when it starts. */
    public static EventLoopGroup newLoops(NetworkConfig config, Consumer<EventExecutor> onStart) {
        return new MultiThreadIoEventLoopGroup(
                config.threads(),
                new DefaultThreadFactory("mini-kafka-io", Thread.currentThread().isDaemon()),
                Transport.BEST.handlers()) {
            @Override
            protected IoEventLoop newChild(Executor thread, IoHandlerFactory handlers, Object... more) {
                return new SingleThreadIoEventLoop(
                        this, thread, handlers, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), MAX_TASKS_MS) {
                    @Override
                    protected void run() {
                        onStart.accept(this);
                        super.run();
                    }
                };
            }
        };
    }

    /** Fails as {@link #listen} would if another program listens at the port. */
    public static void requireFreePort(String host, int port) throws IOException {
        Listener.requireFree(host, port);
    }

    /** The thread that accepts connections. */
    public EventExecutor acceptor() {
        return acceptor.next();
    }

    /** Binds a port and returns its address. If that fails, the exception names the address. */
    public InetSocketAddress listen(String host, int port, ListenerService service) throws IOException {
        Listener listener = new Listener(bootstrap(service));
        InetSocketAddress address = listener.open(host, port);
        listeners.add(listener);
        return address;
    }

    /** Opens the ports again that a failure has closed. Returns what is wrong if that failed. */
    public Optional<String> ensureOpen() {
        return listeners.stream()
                .flatMap(listener -> listener.ensureOpen().stream())
                .reduce((first, second) -> first + "; " + second);
    }

    /** With true, ends all connections, even those of blocked event loops, and serves only HTTP on new ones. On any thread. */
    public void refuseConnections(boolean refuses) {
        sockets.refuse(refuses);
    }

    public ClientRelease newClientRelease() {
        return new ClientRelease(connections);
    }

    private ServerBootstrap bootstrap(ListenerService service) {
        // With epoll, Netty would look at all sockets after each connection that it has accepted.
        RecvByteBufAllocator accepted = new ServerChannelRecvByteBufAllocator().respectMaybeMoreData(false);
        return new ServerBootstrap()
                .group(acceptor, loops)
                .channel(Transport.BEST.listener())
                .option(ChannelOption.RECVBUF_ALLOCATOR, accepted)
                .option(ChannelOption.SO_BACKLOG, 4096) // others would wait for a second if it were full
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(new Door())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        serve(channel, service);
                    }
                });
    }

    /** Decides about connections before Netty prepares for them: there may be thousands in a second. */
    @ChannelHandler.Sharable // by the listening sockets, if the port is opened again
    private final class Door extends ChannelInboundHandlerAdapter {
        private ChannelHandlerContext context; // of the present listening socket

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            context = ctx;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object accepted) {
            Channel channel = (Channel) accepted;
            if (!limiter.tryAcquire(channel)) {
                channel.unsafe().closeForcibly();
            } else if (SocketState.isReset(channel)) { // thousands of them would delay others with what they have sent
                channel.unsafe().closeForcibly();
                limiter.release(channel);
            } else {
                sockets.add(channel);
                channel.attr(DOOR).set(this);
                acceptQueue.add(channel);
            }
        }

        void letIn(Channel channel) {
            channel.closeFuture().addListener(closed -> {
                sockets.remove(channel);
                ProtocolDetector connection = connections.get(channel);
                if (connection == null) { // its event loop has ended
                    acceptQueue.started();
                    limiter.release(channel);
                } else {
                    connection.ended().addListener(done -> limiter.release(channel));
                }
            });
            context.fireChannelRead(channel);
        }
    }

    private void serve(Channel channel, ListenerService service) {
        Peer peer = open.add(channel.remoteAddress(), service.policy());
        Transport.keepAlive(channel);
        SendBuffers.limit(channel, peer, open::count);
        ConnectionMemory memory = new ConnectionMemory(channel, peer, open.memory());
        ProtocolDetector connection =
                new ProtocolDetector(channel, peer, memory, service.protocols(), service.encryption(), foreign);
        connections.put(channel, connection);
        acceptQueue.started();
        connection.ended().addListener(done -> {
            connections.remove(channel);
            open.remove(peer);
        });
        channel.pipeline()
                .addLast(memory)
                .addLast(new IdleStateHandler(0, 0, config.maxIdle().toMillis(), TimeUnit.MILLISECONDS))
                .addLast(new FirstRead(memory))
                .addLast(connection);
        if (peer.mustLogIn()) {
            ClientDeadline.start(channel, LOGIN_LIMIT, () -> closeStranger(channel, peer));
        }
    }

    /** Or strangers could keep all connections that there may be. */
    private void closeStranger(Channel channel, Peer peer) {
        ServedConnection connection = connections.get(channel);
        if (connection != null && peer.isStranger()) {
            strangers.say(unsaid -> LOG.info(
                    "Closing the connection of {}, which has not logged in{}",
                    channel.remoteAddress(),
                    OncePerMinute.more(unsaid, "such connections")));
            connection.drain();
            channel.eventLoop().schedule(() -> channel.close(), LOGIN_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Accepts no more connections and requests, and answers those that wait. Returns when that is done, or after 5 s. */
    public void drain() {
        listeners.forEach(Listener::close);
        Map<Channel, ServedConnection> left = Map.copyOf(connections);
        left.forEach((channel, connection) -> channel.eventLoop().execute(connection::drain));
        long deadline = System.nanoTime() + DRAIN_LIMIT.toNanos();
        left.forEach((channel, connection) -> {
            long leftNanos = Math.max(0, deadline - System.nanoTime());
            if (!connection.ended().awaitUninterruptibly(leftNanos, TimeUnit.NANOSECONDS)) {
                LOG.warn("{} still waits for an answer; closing its connection", channel);
            }
            channel.close();
        });
    }

    /** Closes all connections and ends the event loops. Returns when they have ended. A second call does nothing. */
    @Override
    public void close() {
        if (loops.isShuttingDown() && acceptor.isShuttingDown()) {
            return;
        }
        listeners.forEach(Listener::close); // event loops may end without closing their channels
        connections.keySet().forEach(Channel::close);
        acceptor.execute(acceptQueue::close);
        loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
        // Last, because the event loops tell it with which connections they have begun.
        acceptor.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}

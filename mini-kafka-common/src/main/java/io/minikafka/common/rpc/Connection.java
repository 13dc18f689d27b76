package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.tls.ClientTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;

/**
 * A client's connection to a broker. Any number of calls may be in flight; an id connects each with its answer.
 *
 * <p>A dead connection closes itself within seconds: see {@link TcpKeepAlive} and {@link Liveness}.
 *
 * <p>Threads: the channel's event loop owns everything. Any thread may use {@link #call}; futures complete on the event
 * loop. Calls made on the event loop are sent in their order.
 */
public final class Connection implements AutoCloseable {
    /**
     * After this many bytes the connection flushes at once, so that the broker works while the client prepares the next
     * request. With lz4, which takes long to prepare, this gave 1.18 instead of 1.03 million records of 260 bytes a
     * second.
     */
    public static final int FLUSH_AFTER_BYTES = 32 << 10;

    /** The notification with which a broker says that it still holds a request. */
    public static final String KEEP_ALIVE = "keepAlive";

    /** The period of {@link #KEEP_ALIVE}. */
    public static final long KEEP_ALIVE_MS = 1000;

    private static final AttributeKey<ReadBuffers> BUFFERS = AttributeKey.valueOf(Connection.class, "buffers");

    private final Channel channel;
    private final int maxFrameBytes;
    private final Transfer transfer;
    private final PendingCalls calls;
    private final Liveness liveness;
    private final BiConsumer<String, JsonObject> onNotification;
    private final InetSocketAddress address;
    private final Optional<ClientTls> tls;
    private BrokerException refusal; // null unless TLS has ended the connection for good
    private boolean open = true;
    private volatile boolean closedByClient; // written by the callers of close
    private boolean flushDue; // a task that flushes is queued on the event loop
    private int bytesSinceFlush;

    private Connection(
            Channel channel,
            InetSocketAddress address,
            Optional<ClientTls> tls,
            int maxFrameBytes,
            BiConsumer<String, JsonObject> onNotification) {
        this.channel = channel;
        var unused = channel.remoteAddress(); // Netty keeps it from now on; a closed socket has none
        this.address = address;
        this.tls = tls;
        this.maxFrameBytes = maxFrameBytes;
        this.transfer = new Transfer(channel, channel.attr(BUFFERS).get());
        this.calls = new PendingCalls(channel, transfer);
        this.liveness = new Liveness(
                channel.eventLoop(),
                transfer::bytesRead,
                calls::hasCalls,
                () -> Probe.start(channel.eventLoop(), address, tls),
                this::dead);
        this.onNotification = onNotification;
    }

    /** Connects without TLS. */
    public static CompletableFuture<Connection> open(
            EventLoop loop,
            InetSocketAddress address,
            Duration timeout,
            int maxFrameBytes,
            BiConsumer<String, JsonObject> onNotification) {
        return open(loop, address, timeout, maxFrameBytes, Optional.empty(), onNotification);
    }

    /**
     * Connects. {@code onNotification} gets the method and params of the broker's notifications, on the event loop.
     *
     * @param timeout for each address of the host, and again for the handshake of TLS
     * @param tls empty for a connection without TLS
     * @return fails with {@link ErrorCode#NETWORK_EXCEPTION} naming the address
     */
    public static CompletableFuture<Connection> open(
            EventLoop loop,
            InetSocketAddress address,
            Duration timeout,
            int maxFrameBytes,
            Optional<ClientTls> tls,
            BiConsumer<String, JsonObject> onNotification) {
        return open(loop, address, timeout, timeout, maxFrameBytes, tls, onNotification);
    }

    static CompletableFuture<Connection> open(
            EventLoop loop,
            InetSocketAddress address,
            Duration timeout,
            Duration handshakeTimeout,
            int maxFrameBytes,
            Optional<ClientTls> tls,
            BiConsumer<String, JsonObject> onNotification) {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .resolver(HostLookup.GROUP)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE))
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        ReadBuffers buffers = ReadBuffers.installOn(channel, ReceiveMemory.UNLIMITED);
                        channel.attr(BUFFERS).set(buffers);
                        if (tls.isPresent()) {
                            buffers.copyFrames();
                            channel.pipeline().addLast(tls.get().handler(channel, address, handshakeTimeout));
                        }
                        channel.pipeline().addLast(new FrameDecoder(maxFrameBytes, maxFrameBytes).readingWith(buffers));
                    }
                });
        Consumer<ChannelFuture> onDone = connected -> {
            if (!connected.isSuccess()) {
                result.completeExceptionally(unreachable(address, connected.cause()));
                return;
            }
            Channel channel = connected.channel();
            Future<?> usable =
                    tls.isPresent() ? channel.pipeline().get(SslHandler.class).handshakeFuture() : connected;
            Connection connection = new Connection(channel, address, tls, maxFrameBytes, onNotification);
            channel.pipeline().addLast(connection.new Inbound());
            usable.addListener(done -> {
                if (!done.isSuccess()) {
                    result.completeExceptionally(
                            connection.refusalOf(done.cause()).orElseGet(() -> unreachable(address, done.cause())));
                } else if (!result.complete(connection)) {
                    channel.close();
                }
            });
        };
        new Dialer(bootstrap, onDone).connect(address);
        return result;
    }

    private static BrokerException unreachable(InetSocketAddress address, Throwable cause) {
        return new BrokerException(
                ErrorCode.NETWORK_EXCEPTION,
                "no connection to " + address.getHostString() + ":" + address.getPort() + ": " + reason(cause),
                cause);
    }

    private static String reason(Throwable cause) {
        if (cause instanceof ClosedChannelException) { // which has no message
            return "it was closed before it was ready, for example during the TLS handshake";
        }
        if (cause instanceof SSLException) {
            return "TLS: " + cause.getMessage();
        }
        return cause instanceof UnknownHostException ? "unknown host" : cause.getMessage();
    }

    /**
     * {@code listener} runs when a call has had no answer for a second after its wait, and again each second. It gets the
     * time since the call was sent, in nanoseconds. The peer may be busy, or frozen: then its connections stay open. On the
     * event loop, before the first call.
     */
    public void onSilence(LongConsumer listener) {
        calls.onSilence(listener);
    }

    /**
     * Calls a method. Takes ownership of {@code attachment}.
     *
     * @param timeout for the answer, in addition to {@link RpcCall#maxWaitMs}. It begins again while the bytes of a long
     *     request or answer keep moving, and with each answer to an earlier call. After it the connection is closed, because the
     *     state of its calls is unknown
     * @return the answer, which the caller closes. Fails with a {@link BrokerException}: the broker's error, {@link
     *     ErrorCode#NETWORK_EXCEPTION} if the connection was closed before the answer, or {@link
     *     ErrorCode#REQUEST_TIMED_OUT}
     */
    public <R> CompletableFuture<Reply<R>> call(RpcCall<R> request, ByteBuf attachment, Duration timeout) {
        PendingCall<R> call = new PendingCall<>(request, timeout);
        if (channel.eventLoop().inEventLoop()) {
            send(call, attachment);
        } else {
            try {
                channel.eventLoop().execute(() -> send(call, attachment));
            } catch (RuntimeException e) { // the event loop has ended
                attachment.release();
                call.fail(lost("the client is closed"));
            }
        }
        return call.future;
    }

    /** As {@link #call}, for a method without attachments. Returns the result alone. */
    public <R> CompletableFuture<R> callForResult(RpcCall<R> request, Duration timeout) {
        return call(request, Unpooled.EMPTY_BUFFER, timeout).thenApply(reply -> {
            try (reply) {
                return reply.result();
            }
        });
    }

    /** Sends a notification, which has no answer. Does nothing if the connection is closed. On the event loop. */
    public void tell(String method, Json.Writer params) {
        assert channel.eventLoop().inEventLoop();
        if (open) {
            channel.write(
                    Frame.write(channel.alloc(), RpcRequest.notification(method, params), 0, maxFrameBytes),
                    channel.voidPromise());
            flushSoon();
        }
    }

    /** Whether the broker has answered a call. The system of a frozen broker still accepts connections. On the event loop. */
    public boolean hasAnswered() {
        return calls.hasAnswered();
    }

    public boolean isOpen() {
        return channel.isActive();
    }

    public InetSocketAddress remoteAddress() {
        return (InetSocketAddress) channel.remoteAddress();
    }

    /** Completes when the connection is closed by either side. */
    public Future<?> closeFuture() {
        return channel.closeFuture();
    }

    /** Closes the connection without waiting. Calls in flight fail. */
    @Override
    public void close() {
        closedByClient = true;
        channel.close();
    }

    private void send(PendingCall<?> call, ByteBuf attachment) {
        assert channel.eventLoop().inEventLoop();
        if (!open) {
            attachment.release();
            call.fail(refusal != null ? refusal : lost("closed"));
            return;
        }
        long id = calls.nextId();
        ByteBuf head;
        try {
            head = Frame.write(
                    channel.alloc(),
                    RpcRequest.envelope(Optional.of(new RpcId(id)), call.request.methodName(), call.request),
                    attachment.readableBytes(),
                    maxFrameBytes);
        } catch (RuntimeException e) { // too large, or a parameter that cannot be written
            attachment.release();
            call.fail(BrokerException.of(e));
            return;
        }
        bytesSinceFlush += attachment.readableBytes();
        calls.add(id, call);
        liveness.watch();
        if (head.isWritable(attachment.readableBytes())) { // one buffer costs less than two
            head.writeBytes(attachment, attachment.readerIndex(), attachment.readableBytes());
            attachment.release();
            channel.write(head, channel.voidPromise());
        } else {
            channel.write(head, channel.voidPromise());
            channel.write(attachment, channel.voidPromise());
        }
        flushSoon();
    }

    /** Flushes at the end of the event loop's current work, so that small requests leave with one system call. */
    private void flushSoon() {
        if (bytesSinceFlush >= FLUSH_AFTER_BYTES) {
            flush();
        } else if (!flushDue) {
            flushDue = true;
            channel.eventLoop().execute(() -> {
                flushDue = false;
                flush();
            });
        }
    }

    private void flush() {
        bytesSinceFlush = 0;
        channel.flush();
        transfer.checkUnsent();
    }

    private Optional<BrokerException> refusalOf(Throwable failure) {
        return tls.flatMap(used -> used.refusal(address, failure));
    }

    private void dead() {
        failAll(lost("nothing arrives on it any more; a firewall or the network may have dropped it"));
        PendingCalls.closeNow(channel);
    }

    private void failAll(BrokerException cause) {
        assert channel.eventLoop().inEventLoop();
        open = false;
        liveness.stop();
        calls.failAll(cause);
    }

    private BrokerException lost(String why) {
        return new BrokerException(ErrorCode.NETWORK_EXCEPTION, ended(why));
    }

    private String ended(String why) {
        return "the connection to " + channel.remoteAddress() + " ended: " + why;
    }

    private final class Inbound extends SimpleChannelInboundHandler<Frame> {
        Inbound() {
            super(Frame.class, false);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, Frame frame) {
            transfer.frameArrived();
            try (frame) {
                RpcReply reply = RpcReply.read(frame);
                if (reply.isNotification()) {
                    if (reply.method().equals(KEEP_ALIVE)) {
                        liveness.enable();
                    } else {
                        onNotification.accept(reply.method(), reply.params());
                    }
                    return;
                }
                if (reply.id().isPresent()) {
                    calls.answer(reply.id().get(), reply, frame);
                } else if (reply.isError()) { // the broker could not read a frame, and closes the connection
                    failAll(RpcError.read(reply.error()).exception());
                    ctx.close();
                }
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            transfer.readComplete();
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            failAll(lost(closedByClient || calls.hasTimedOut() ? "closed by this client" : "closed by the broker"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            refusalOf(cause).ifPresent(found -> refusal = found); // TLS 1.3 refuses a certificate after the handshake
            failAll(
                    refusal != null
                            ? refusal
                            : new BrokerException(
                                    ErrorCode.NETWORK_EXCEPTION, ended(String.valueOf(cause.getMessage())), cause));
            ctx.close();
        }
    }
}

package io.minikafka.broker.feature.mirror.source;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.FrameBody;
import io.minikafka.common.rpc.HostLookup;
import io.minikafka.common.rpc.ReadBuffers;
import io.minikafka.common.rpc.ReceiveMemory;
import io.minikafka.common.rpc.TcpKeepAlive;
import io.minikafka.wire.ApiSpec;
import io.minikafka.wire.ClientRequest;
import io.minikafka.wire.MalformedMessageException;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.WireWriter;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/** A socket with Kafka's frames, for one request at a time. Each failure closes it. On its event loop. */
final class SourceConnection extends ChannelInboundHandlerAdapter {
    /** The limit for the elements in all lists of a response: enough for about 250,000 partitions with three replicas. */
    private static final int MAX_ELEMENTS = 2_000_000;

    private static final long MIN_PATIENCE_MS = 5000;

    private final SourceConfig config;
    private final UnaryOperator<Throwable> explain;
    private final FrameBody body = new FrameBody(this::deliver);
    private Channel channel;
    private CompletableFuture<ByteBuf> awaited = new CompletableFuture<>(); // the first one yields null on connect
    private Throwable failure;
    private Future<?> timer; // of what is awaited
    private long progressNanos;
    private long lastCallMs;
    private boolean timedOut;
    private int correlationId;
    private int maxLength;
    private int length;
    private int lengthBytes;

    /** The records in {@code response} are parts of {@code frame}, which the receiver releases. */
    record Reply<R>(R response, ByteBuf frame, boolean newConnection) {
        /** For a response without records. */
        R withoutFrame() {
            frame.release();
            return response;
        }
    }

    /** @param explain turns the cause of a failure into the exception that callers get */
    SourceConnection(SourceConfig config, UnaryOperator<Throwable> explain) {
        this.config = config;
        this.explain = explain;
    }

    /** With TLS, it runs {@code beforeHandshake}, and completes after the handshake. */
    CompletableFuture<?> connect(EventLoop loop, InetSocketAddress address, Runnable beforeHandshake) {
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .resolver(HostLookup.GROUP)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0) // the timer below includes the lookup
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        ReadBuffers buffers = ReadBuffers.installOn(opened, ReceiveMemory.UNLIMITED);
                        config.tls.ifPresent(tls -> {
                            buffers.copyFrames();
                            opened.pipeline().addLast(tls.handler(opened, address, config.setupTimeout));
                        });
                        buffers.readInto(body);
                        opened.pipeline().addLast(SourceConnection.this);
                    }
                })
                .connect(address);
        channel = connecting.channel();
        CompletableFuture<?> connected = within(loop, config.setupTimeout.toMillis());
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                close(done.cause());
                return;
            }
            TcpKeepAlive.OUTGOING.enable(channel);
            if (config.tls.isEmpty()) {
                awaited.complete(null);
            } else {
                beforeHandshake.run();
            }
        });
        return connected;
    }

    boolean isOpen() {
        return failure == null;
    }

    /** The previous call must have ended. {@code maxBytes} bounds the response. */
    <R> CompletableFuture<Reply<R>> call(
            ApiSpec api, int version, ClientRequest<R> request, int maxBytes, long timeoutMs) {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        boolean flexible = version >= api.firstFlexibleVersion();
        ByteBuf frame = Unpooled.buffer()
                .writeInt(0)
                .writeShort(api.key())
                .writeShort(version)
                .writeInt(++correlationId);
        WireWriter out = new WireWriter(frame);
        out.string("client.id", config.clientId, false, false);
        if (flexible) {
            out.noTaggedFields();
        }
        request.write(out, version);
        maxLength = maxBytes;
        awaited = new CompletableFuture<>();
        CompletableFuture<Reply<R>> reply = within(channel.eventLoop(), timeoutMs)
                .thenApply(received -> read(received, request, version, flexible));
        channel.writeAndFlush(frame.setInt(0, frame.readableBytes() - Integer.BYTES), channel.voidPromise());
        return reply;
    }

    private <R> Reply<R> read(ByteBuf frame, ClientRequest<R> request, int version, boolean flexible) {
        try {
            WireReader in = new WireReader(frame, MAX_ELEMENTS);
            if (in.int32("correlation id") != correlationId) {
                throw notKafka("the response to another request");
            }
            if (flexible) {
                in.skipTaggedFields();
            }
            return new Reply<>(request.readResponse(in, version), frame, false);
        } catch (MalformedMessageException | BrokerException e) {
            frame.release();
            close(e);
            throw BrokerException.of(failure);
        }
    }

    private CompletableFuture<ByteBuf> within(EventLoop loop, long timeoutMs) {
        progressNanos = System.nanoTime();
        long startNanos = progressNanos;
        timer = loop.schedule(() -> checkProgress(loop, timeoutMs), timeoutMs, MILLISECONDS);
        return awaited.whenComplete((frame, failed) -> {
            timer.cancel(false);
            lastCallMs = NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        });
    }

    /** A response whose bytes keep arriving is not late. */
    private void checkProgress(EventLoop loop, long timeoutMs) {
        long leftMs = timeoutMs - NANOSECONDS.toMillis(System.nanoTime() - progressNanos);
        if (leftMs > 0) {
            timer = loop.schedule(() -> checkProgress(loop, timeoutMs), leftMs, MILLISECONDS);
        } else {
            timedOut = true;
            close(new TimeoutException("no answer in " + timeoutMs + " ms"));
        }
    }

    /**
     * After this silence a new connection is more likely to help than waiting. Kafka's protocol has no sign of life during a request,
     * and TCP sends no keepalive probes while it repeats one.
     */
    long patienceMs() {
        return Math.max(MIN_PATIENCE_MS, 2 * lastCallMs);
    }

    boolean hasTimedOut() {
        return timedOut;
    }

    void close(Throwable cause) {
        if (failure == null) {
            failure = explain.apply(cause);
            if (channel.isRegistered()) { // not if no socket could be opened
                channel.close();
            }
            awaited.completeExceptionally(failure);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        progressNanos = System.nanoTime();
        try {
            if (body.wasReadDirectly(in)) {
                body.deliverIfWhole();
                return;
            }
            while (in.isReadable() && failure == null) {
                if (lengthBytes == Integer.BYTES) {
                    body.read(ctx.alloc(), in);
                } else {
                    readLength(in);
                }
            }
        } finally {
            in.release();
        }
    }

    private void readLength(ByteBuf in) {
        length = length << Byte.SIZE | in.readUnsignedByte();
        if (++lengthBytes == Integer.BYTES) {
            if (length < Integer.BYTES || length > maxLength) {
                throw notKafka("a response that is not between 4 and " + maxLength + " bytes long");
            }
            body.expectAtOnce(length);
        }
    }

    private void deliver(ByteBuf frame) {
        lengthBytes = 0;
        maxLength = 0;
        if (!awaited.complete(frame)) {
            frame.release();
        }
    }

    private static BrokerException notKafka(String what) {
        return new BrokerException(ErrorCode.NETWORK_EXCEPTION, "it sent " + what);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                awaited.complete(null);
            } else {
                close(handshake.cause());
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        close(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        close(new ClosedChannelException());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        body.close();
    }

    /** Whether nobody else can read what is sent. Only once it is connected. */
    boolean isPrivate() {
        return config.tls.isPresent()
                || ((InetSocketAddress) channel.remoteAddress()).getAddress().isLoopbackAddress();
    }
}

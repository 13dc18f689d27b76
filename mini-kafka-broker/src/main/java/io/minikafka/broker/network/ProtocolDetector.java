package io.minikafka.broker.network;

import io.minikafka.broker.connection.ClientDeadline;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.EncryptedInbox;
import io.minikafka.broker.connection.EncryptedOutbox;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The first handler of each connection. It waits for the first bytes, hands the pipeline to the protocol that they belong to,
 * and leaves the pipeline. Behind TLS, there is another one for the bytes inside. It refuses HTTP/2 without a cluster, and TLS
 * without a certificate, in their own protocol, so that the client can show the reason.
 *
 * <p>Threads: the channel's event loop; {@link #ended} is for any thread, and the accepting one asks whether it is used.
 *
 * <p>A refusal is one that the client can report: the alert handshake_failure if TLS is off, a GOAWAY for HTTP/2 on a single
 * broker (a cluster reserves HTTP/2 for Raft), and otherwise PARSE_ERROR.
 */
final class ProtocolDetector extends ByteToMessageDecoder implements ServedConnection {
    /** A record with an alert: fatal, handshake_failure. */
    private static final byte[] TLS_ALERT = {0x15, 3, 1, 0, 2, 2, 40};

    /** An empty SETTINGS frame, then GOAWAY with HTTP_1_1_REQUIRED and its reason. */
    private static final byte[] HTTP2_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    private static final byte[] HTTP2_REASON = "this port speaks HTTP/1.1".getBytes(StandardCharsets.US_ASCII);
    private static final int HTTP2_GOAWAY = 7;
    private static final int HTTP2_HTTP_1_1_REQUIRED = 0xd;

    /** While there are too many connections, the first request has to come within this time. */
    private static final long MAX_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** For the handshake of TLS, before that time begins: it may have to wait for those of others. */
    private static final long MAX_HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Channel channel;
    private final Peer peer;
    private final ConnectionMemory memory;
    private final Protocols protocols;
    private final Optional<Encryption> encryption;
    private final ForeignProtocolLog foreign;
    private final Promise<Void> ended;
    private ServedConnection served; // null until the protocol is known
    private boolean refused;
    private volatile long usedNanos = System.nanoTime(); // when the latest request was seen
    private long requests; // until then
    private boolean lost; // on the accepting thread

    /** @param encryption empty if TLS is refused */
    ProtocolDetector(
            Channel channel,
            Peer peer,
            ConnectionMemory memory,
            Protocols protocols,
            Optional<Encryption> encryption,
            ForeignProtocolLog foreign) {
        this.channel = channel;
        this.peer = peer;
        this.memory = memory;
        this.protocols = protocols;
        this.encryption = encryption;
        this.foreign = foreign;
        this.ended = channel.eventLoop().newPromise();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        switch (FirstBytes.of(in)) {
            case UNDECIDED -> {}
            case FRAMES -> {
                ForeignProtocol.amongFrames(in).ifPresent(this::name);
                become(ctx, Peer.Protocol.RPC, spoken().rpc());
            }
            case KAFKA -> become(ctx, Peer.Protocol.KAFKA, spoken().kafka());
            case HTTP -> become(ctx, Peer.Protocol.HTTP, spoken().http());
            case TLS -> {
                if (encryption.isPresent()) {
                    decrypt(ctx, in, encryption.get());
                } else {
                    refuseTls(ctx, in);
                }
            }
            case HTTP2 ->
                protocols
                        .raft()
                        .ifPresentOrElse(
                                raft -> become(ctx, Peer.Protocol.RAFT, raft),
                                () -> refuse(ctx, in, ForeignProtocol.HTTP2, http2Refusal()));
        }
    }

    private Protocols spoken() {
        return encryption.map(Encryption::plain).orElse(protocols);
    }

    private void decrypt(ChannelHandlerContext ctx, ByteBuf in, Encryption with) {
        switch (with.brokers().isPresent() ? ClientHello.of(in) : ClientHello.CLIENT) {
            case UNDECIDED -> {}
            case CLIENT ->
                with.clients()
                        .ifPresentOrElse(
                                clients -> decrypt(ctx, clients.handlers(), () -> certify(clients)),
                                () -> refuseTls(ctx, in));
            case BROKER -> decrypt(ctx, with.brokers().orElseThrow().handlers(), peer::certifiedAsBroker);
            case VOTER ->
                become(ctx, Peer.Protocol.RAFT, with.brokers().orElseThrow().raft());
        }
    }

    private void certify(Encryption.Clients clients) {
        clients.userOf().apply(channel, peer.initialAccess().host()).ifPresent(peer::certified);
    }

    /**
     * The bytes inside TLS have a detector of their own.
     *
     * @param certified runs before it gets the first ones; if it throws, the connection is closed unserved
     */
    private void decrypt(ChannelHandlerContext ctx, Function<Channel, SslHandler> handlers, Runnable certified) {
        memory.buffers().copyFrames();
        ProtocolDetector inside = new ProtocolDetector(channel, peer, memory, protocols, Optional.empty(), foreign);
        SslHandler tls = handlers.apply(channel);
        usedNanos = System.nanoTime() + MAX_HANDSHAKE_NANOS;
        tls.setHandshakeTimeoutMillis(0); // it would count the wait behind the handshakes of others
        Future<?> deadline = ClientDeadline.start(channel, NetworkServer.LOGIN_LIMIT, () -> {
            peer.closing("its TLS handshake took more than " + NetworkServer.LOGIN_LIMIT.toSeconds() + " s");
            channel.unsafe().close(channel.voidPromise());
        });
        tls.handshakeFuture().addListener(done -> {
            deadline.cancel(false);
            if (done.isSuccess()) {
                usedNanos = System.nanoTime();
                try {
                    certified.run();
                } catch (RuntimeException e) { // or the client would stay anonymous
                    inside.refused = true;
                    peer.closing(e.getMessage());
                    channel.close();
                }
            }
        });
        channel.pipeline()
                .addLast(new EncryptedInbox(memory, tls))
                .addLast(tls)
                .addLast(new EncryptedOutbox())
                .addLast(inside);
        serve(ctx, inside);
    }

    private void become(ChannelHandlerContext ctx, Peer.Protocol spoken, ProtocolService protocol) {
        peer.speaks(spoken);
        serve(ctx, protocol.open(channel, peer, memory));
    }

    private void serve(ChannelHandlerContext ctx, ServedConnection by) {
        served = by;
        served.ended().addListener(done -> ended.trySuccess(null));
        ctx.pipeline().remove(this); // passes the bytes on
    }

    private void name(ForeignProtocol protocol) {
        foreign.name(protocol, channel.remoteAddress());
    }

    /** Closes later: closing a socket that has unread bytes resets the connection, and the peer may not see the reason. */
    private void refuse(ChannelHandlerContext ctx, ByteBuf in, ForeignProtocol protocol, ByteBuf answer) {
        refused = true;
        name(protocol);
        in.skipBytes(in.readableBytes());
        ctx.writeAndFlush(answer).addListener(written -> Linger.close(channel));
    }

    private void refuseTls(ChannelHandlerContext ctx, ByteBuf in) {
        refuse(ctx, in, ForeignProtocol.TLS, Unpooled.wrappedBuffer(TLS_ALERT));
    }

    private static ByteBuf http2Refusal() {
        return Unpooled.buffer(64)
                .writeBytes(HTTP2_SETTINGS)
                .writeMedium(8 + HTTP2_REASON.length)
                .writeByte(HTTP2_GOAWAY)
                .writeByte(0)
                .writeInt(0) // the stream: 0 stands for the connection
                .writeInt(0) // the last stream that was served: none
                .writeInt(HTTP2_HTTP_1_1_REQUIRED)
                .writeBytes(HTTP2_REASON);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent) {
            peer.closingIdle();
            ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
        if (!refused) {
            refused = true; // or closing it would look at the same bytes again
            boolean later = thrown.getCause() instanceof BrokerException refusal && refusal.retriable();
            if (!later) { // clients of a broker that starts come again and again
                peer.closing(thrown.toString());
            }
        }
        ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        super.channelInactive(ctx);
        if (served == null) {
            ended.trySuccess(null);
        }
    }

    @Override
    public void drain() {
        if (served == null) {
            channel.close();
        } else {
            served.drain();
        }
    }

    /** False for the connection of another broker. */
    boolean isOfClient() {
        return !peer.isBroker();
    }

    /** Whether the client has sent no request for this time, or no first one for a shorter time. On the accepting thread. */
    boolean isUnused(long pauseNanos) {
        long now = System.nanoTime();
        if (requests != peer.requests()) {
            requests = peer.requests();
            usedNanos = now;
        }
        return now - usedNanos > (requests == 0 ? MAX_SILENCE_NANOS : pauseNanos);
    }

    ClientKey clientKey() {
        return memory.address();
    }

    /** Whether it may be closed for a new connection. Those of other brokers may not. */
    boolean isEvictable() {
        return !lost && !peer.isBroker();
    }

    /** Closes the connection to make room, without waiting for a client that does not read. On the accepting thread. */
    void evict() {
        lost = true;
        peer.closing("others need its place (max.connections, and half of ulimit -n)");
        channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }

    /** On any thread. */
    void closeIdle() {
        channel.eventLoop()
                .execute(() -> channel.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT));
    }

    @Override
    public Future<Void> ended() {
        return ended;
    }
}

package io.minikafka.broker.network;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/**
 * A connection that has come while the broker starts. It keeps the first bytes, and reads no more, until {@link #admit} hands it
 * to its protocol. A health check does not wait.
 *
 * <p>Threads: the channel's event loop; {@link #admit} and {@link #ended} are for any thread.
 */
public final class EarlyConnection extends ByteToMessageDecoder implements ServedConnection {
    private static final List<String> HEALTH_CHECKS = List.of("GET /health/", "HEAD /health/");
    private static final int DECIDING_BYTES = 13; // the longer one

    private final Channel channel;
    private final Peer peer;
    private final ConnectionMemory memory;
    private final ProtocolService protocol;
    private final Supplier<ProtocolService> health;
    private final Promise<Void> ended;
    private ServedConnection served; // null while it waits

    /** @param health serves health checks meanwhile */
    public EarlyConnection(
            Channel channel,
            Peer peer,
            ConnectionMemory memory,
            ProtocolService protocol,
            Supplier<ProtocolService> health) {
        this.channel = channel;
        this.peer = peer;
        this.memory = memory;
        this.protocol = protocol;
        this.health = health;
        this.ended = channel.eventLoop().newPromise();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (served != null || !channel.isActive() || in.readableBytes() < DECIDING_BYTES) {
            return;
        }
        String begin = in.toString(in.readerIndex(), DECIDING_BYTES, StandardCharsets.US_ASCII);
        if (HEALTH_CHECKS.stream().anyMatch(begin::startsWith)) {
            become(health.get());
        } else if (in.readableBytes() >= ConnectionMemory.MAX_UNCOUNTED_BYTES) { // until then, it sees the client leave
            memory.read(false);
        }
    }

    /** Netty's decoder would read on, because it has decoded nothing. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.fireChannelReadComplete();
    }

    /** Hands the connection to its protocol, unless it is closed or served already. */
    public void admit() {
        channel.eventLoop().execute(() -> {
            if (served == null && channel.isActive()) {
                memory.read(true);
                become(protocol);
            }
        });
    }

    private void become(ProtocolService service) {
        served = service.open(channel, peer, memory);
        served.ended().addListener(done -> ended.trySuccess(null));
        channel.pipeline().remove(this); // passes the bytes on
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        super.channelInactive(ctx);
        if (served == null) {
            ended.trySuccess(null);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        peer.closing(cause.toString());
        ctx.close();
    }

    @Override
    public void drain() {
        if (served == null) {
            channel.close();
        } else {
            served.drain();
        }
    }

    @Override
    public Future<Void> ended() {
        return ended;
    }
}

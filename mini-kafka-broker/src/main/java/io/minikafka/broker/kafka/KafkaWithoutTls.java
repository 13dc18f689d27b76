package io.minikafka.broker.kafka;

import io.minikafka.broker.connection.BriefConnection;
import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.health.OncePerMinute;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the connections of Kafka clients that do not use TLS. Their protocol has no answer that says why, so the log does. */
public final class KafkaWithoutTls implements ProtocolService {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaWithoutTls.class);
    private static final int MAX_BYTES = 64 << 10; // of their first request

    private final OncePerMinute line = new OncePerMinute();

    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        channel.pipeline()
                .addLast(new KafkaFrames(MAX_BYTES, memory.buffers()))
                .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
                        RequestHead.read(frame);
                        ClientId id = new ClientId();
                        id.readIfThere(frame);
                        line.say(unsaid -> LOG.warn(
                                "Closing the connection of {}, client id \"{}\": this broker requires TLS; set"
                                        + " security.protocol=SSL in the client{}",
                                channel.remoteAddress(),
                                ClientName.shown(id.toString()),
                                OncePerMinute.more(unsaid, "such connections")));
                        ctx.close();
                    }
                });
        return BriefConnection.open(channel);
    }
}

package io.minikafka.broker.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Java's TLS for a client that may change its keys only a few times. In TLS 1.3, each change takes five bytes of the client, and a tenth of
 * a millisecond of the event loop. BoringSSL has a limit for that, but Java has none. Such a record looks like any other, except that no
 * data comes out of it. Netty decodes one record at a time here.
 *
 * <p>Threads: the channel's event loop.
 */
final class KeyUpdateLimit extends SslHandler {
    /** 20 to 40 updates. Clients in Java make one after 128 GiB. */
    private static final int MAX_EMPTY_BYTES = 1 << 10;

    /** Long records with data allow further updates. */
    private static final int DATA_BYTES_PER_EMPTY_BYTE = 8 << 10;

    private boolean hasData; // the latest record
    private int emptyBytes; // of records without data

    KeyUpdateLimit(SSLEngine engine, Executor handshakes) {
        super(engine, handshakes);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        ctx.pipeline().addAfter(ctx.name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext next, Object data) {
                hasData = true;
                next.fireChannelRead(data);
            }
        });
        super.handlerAdded(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws SSLException {
        if (emptyBytes > MAX_EMPTY_BYTES) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean counts = handshakeFuture().isSuccess() && !engine().isInboundDone();
        int before = in.readableBytes();
        hasData = false;
        super.decode(ctx, in, out);
        int bytes = before - in.readableBytes();
        if (counts) {
            emptyBytes = hasData ? Math.max(0, emptyBytes - bytes / DATA_BYTES_PER_EMPTY_BYTE) : emptyBytes + bytes;
        }
        if (emptyBytes > MAX_EMPTY_BYTES) {
            throw new SSLException("it has sent " + emptyBytes
                    + " bytes of TLS without data, such as key updates; allowed: " + MAX_EMPTY_BYTES);
        }
    }
}

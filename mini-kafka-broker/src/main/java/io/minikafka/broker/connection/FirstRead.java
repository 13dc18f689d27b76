package io.minikafka.broker.connection;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Admission: holds the first bytes of a new connection until the client gets a time slice. Detecting its protocol and building its
 * pipeline take longer than a short request, and thousands may connect at the same time. It is the first handler that gets the bytes.
 *
 * <p>Threads: the channel's event loop.
 */
public final class FirstRead extends ChannelInboundHandlerAdapter {
    private final ConnectionMemory memory;
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
    private boolean queued;

    public FirstRead(ConnectionMemory memory) {
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object more) {
        if (queued) {
            // The client has hung up: then all is read that it has sent, and here that would not count as memory.
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(more);
            return;
        }
        bytes = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), bytes, (ByteBuf) more);
        LoopShare loopShare = LoopShare.of(ctx.channel());
        loopShare.begin();
        try {
            if (loopShare.mayBegin()) {
                ctx.pipeline().remove(this);
            } else {
                queued = true;
                memory.gate().pause(Reason.FIRST_READ);
                loopShare.run(() -> resume(ctx));
            }
        } finally {
            loopShare.end();
        }
    }

    private void resume(ChannelHandlerContext ctx) {
        memory.gate().resume(Reason.FIRST_READ);
        if (!ctx.isRemoved()) {
            ctx.pipeline().remove(this);
            ctx.pipeline().fireChannelReadComplete();
        }
    }

    /** What a client has sent before it hung up still counts. */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ctx.pipeline().remove(this);
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        ByteBuf all = bytes; // a few KB at most, see ReadBuffers
        bytes = Unpooled.EMPTY_BUFFER;
        if (all.isReadable()) {
            ctx.fireChannelRead(all);
        } else {
            all.release();
        }
    }
}

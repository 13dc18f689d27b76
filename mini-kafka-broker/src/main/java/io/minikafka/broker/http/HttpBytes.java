package io.minikafka.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Fair queue: holds what an HTTP connection has read, so that {@link HttpInbox} can decode it lazily, chunk by chunk. One read can bring
 * more than a thousand short requests, and other clients wait while they are decoded. It stands before the codec.
 *
 * <p>Threads: the channel's event loop.
 */
final class HttpBytes extends ChannelInboundHandlerAdapter {
    /** What waits may have a buffer with so many other bytes. */
    private static final int MAX_UNUSED_BYTES = 1 << 10;

    private final Runnable whenRead;
    private ChannelHandlerContext context;
    private ByteBuf undecoded = Unpooled.EMPTY_BUFFER;

    HttpBytes(Runnable whenRead) {
        this.whenRead = whenRead;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        undecoded = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), undecoded, (ByteBuf) bytes);
        whenRead.run();
    }

    int size() {
        return undecoded.readableBytes();
    }

    /** Frees the rest of the buffer, because these bytes have to wait. */
    void shrink() {
        if (undecoded.capacity() - size() > MAX_UNUSED_BYTES) {
            ByteBuf fitting = context.alloc().buffer(size()).writeBytes(undecoded);
            clear();
            undecoded = fitting;
        }
    }

    /** Has the codec decode the next piece. Returns false if there is none. */
    boolean decodeNext(int maxBytes) {
        if (!undecoded.isReadable()) {
            return false;
        }
        ByteBuf piece = undecoded.readRetainedSlice(Math.min(maxBytes, size()));
        if (!undecoded.isReadable()) {
            clear();
        }
        context.fireChannelRead(piece);
        return true;
    }

    void clear() {
        undecoded.release();
        undecoded = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) { // which happens at the channel's end, too
        clear();
    }
}

package io.minikafka.broker.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedWriteHandler;

/**
 * Fair queue: encrypts large responses chunk by chunk, in the client's time slices and no faster than the client reads. It stands behind
 * the handler of TLS.
 *
 * <p>Threads: the channel's event loop.
 */
public final class EncryptedOutbox extends ChunkedWriteHandler {
    private LoopShare loopShare;
    private boolean queued;

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        loopShare = LoopShare.of(ctx.channel());
        super.handlerAdded(ctx);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) throws Exception {
        loopShare.begin();
        try {
            super.flush(ctx);
        } finally {
            loopShare.end();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
        loopShare.begin();
        try {
            super.channelWritabilityChanged(ctx);
        } finally {
            loopShare.end();
        }
    }

    /** Whether the next piece can be encrypted now. If not, the transfer resumes in the client's next time slice. */
    public boolean hasTime() {
        if (!queued && !loopShare.hasTime()) {
            queued = true;
            loopShare.run(() -> {
                queued = false;
                resumeTransfer();
            });
        }
        return !queued;
    }
}

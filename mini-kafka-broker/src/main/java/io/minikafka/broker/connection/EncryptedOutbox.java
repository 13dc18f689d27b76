package io.minikafka.broker.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedWriteHandler;

/**
 * Has long answers encrypted piece by piece: as fast as the client reads them, and while it is its turn. The handler behind that of
 * TLS, on the event loop.
 */
public final class EncryptedOutbox extends ChunkedWriteHandler {
    private LoopShare loopShare;
    private boolean inLine;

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

    /** Whether the next piece can be encrypted now. If not, that goes on when it is the client's turn. */
    public boolean hasTime() {
        if (!inLine && !loopShare.hasTime()) {
            inLine = true;
            loopShare.run(() -> {
                inLine = false;
                resumeTransfer();
            });
        }
        return !inLine;
    }
}

package io.minikafka.broker.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedWriteHandler;

/**
 * Has long answers encrypted piece by piece: as fast as the client reads them, and while it is its turn. The handler behind that of
 * TLS, on the event loop.
 */
public final class EncryptedOutbox extends ChunkedWriteHandler {
    private ClientTurns turns;
    private boolean inLine;

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        turns = ClientTurns.of(ctx.channel());
        super.handlerAdded(ctx);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) throws Exception {
        turns.begin();
        try {
            super.flush(ctx);
        } finally {
            turns.end();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
        turns.begin();
        try {
            super.channelWritabilityChanged(ctx);
        } finally {
            turns.end();
        }
    }

    /** Whether the next piece can be encrypted now. If not, that goes on when it is the client's turn. */
    public boolean hasTime() {
        if (!inLine && !turns.hasTime()) {
            inLine = true;
            turns.run(() -> {
                inLine = false;
                resumeTransfer();
            });
        }
        return !inLine;
    }
}

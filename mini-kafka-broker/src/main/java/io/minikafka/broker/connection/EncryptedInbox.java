package io.minikafka.broker.connection;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.minikafka.common.error.BrokerException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;

/**
 * Fair queue: decrypts what a client has sent with TLS in the client's time slices, a few records at a time. A record takes as long
 * with one byte as with a thousand. Queued bytes count as the client's memory. It stands before the handler of TLS.
 *
 * <p>Threads: the channel's event loop.
 */
public final class EncryptedInbox extends ChannelDuplexHandler {
    private static final int RECORD_HEAD_BYTES = 5;
    private static final int RECORD_LENGTH_AT = 3;

    /** Decrypting them takes a fraction of a millisecond, however short they are. */
    private static final int MAX_RECORDS = 64;

    /** Until the handshake has ended, TLS keeps what it gets. Long certificates of clients have a quarter of this. */
    private static final int MAX_HANDSHAKE_BYTES = 64 << 10;

    /** Thousands of clients may send this before they have to wait for memory. Few need more for a handshake. */
    private static final int USUAL_HANDSHAKE_BYTES = 4 << 10;

    /** A buffer may have so many unused bytes. */
    private static final int MAX_UNUSED_BYTES = 4 << 10;

    /** When a client has hung up, its last records cannot wait for a time slice. So there is a limit of about 4,000 records. */
    private static final int MAX_LAST_PARTS = 64;

    private final ConnectionMemory memory;
    private final Future<Channel> handshake;
    private ChannelHandlerContext context;
    private LoopShare loopShare;
    private ByteBuf encrypted = Unpooled.EMPTY_BUFFER;
    private int handshakeBytes; // that TLS has got before the end of the handshake
    private boolean needsMemory; // for a long one
    private boolean waitsForMemory;
    private boolean queued;

    public EncryptedInbox(ConnectionMemory memory, SslHandler tls) {
        this.memory = memory;
        this.handshake = tls.handshakeFuture();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        loopShare = LoopShare.of(ctx.channel());
        handshake.addListener(done -> {
            if (done.isSuccess()) {
                memory.abandon(); // first: requests will need it
                ctx.executor().execute(this::resume); // later: TLS is at work now
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        // During a pause, Netty reads only from a client that hangs up.
        boolean hasHungUp = memory.gate().isPausedFor(Reason.DECRYPTION);
        if (hasHungUp && !handshake.isDone()) { // it has sent nothing that counts, and thousands could do that
            ((ByteBuf) bytes).release();
            ctx.close();
            return;
        }
        encrypted = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), encrypted, (ByteBuf) bytes);
        decrypt();
        boolean isLong = handshakeBytes + encrypted.readableBytes() >= USUAL_HANDSHAKE_BYTES;
        if (isLong && !needsMemory && !handshake.isDone()) {
            needsMemory = true;
            waitsForMemory = !memory.take(MAX_HANDSHAKE_BYTES);
            if (waitsForMemory) {
                memory.await(MAX_HANDSHAKE_BYTES, () -> {
                    waitsForMemory = false;
                    pauseIfNeeded();
                });
            }
        }
    }

    private void decrypt() {
        loopShare.begin();
        try {
            int bytes = queued ? 0 : nextBytes();
            boolean hasTime = bytes > 0 && loopShare.mayBegin();
            while (bytes > 0 && hasTime) {
                handshakeBytes += handshake.isDone() ? 0 : bytes;
                context.fireChannelRead(encrypted.readRetainedSlice(bytes));
                bytes = nextBytes();
                hasTime = bytes > 0 && loopShare.hasTime();
            }
            if (bytes > 0) {
                queued = true;
                loopShare.run(() -> {
                    queued = false;
                    resume();
                });
            }
        } finally {
            loopShare.end();
        }
    }

    private void resume() {
        decrypt();
        try {
            channelReadComplete(context);
        } catch (BrokerException e) { // there is no memory for the rest; Netty would not tell the protocol here
            context.fireExceptionCaught(e);
        }
    }

    /** The length of the next records that are whole; 0 if there are none, or if TLS may get no more now. */
    private int nextBytes() {
        int bytes = 0;
        int records = isFull() ? MAX_RECORDS : 0;
        while (records < MAX_RECORDS && encrypted.readableBytes() - bytes >= RECORD_HEAD_BYTES) {
            int record = encrypted.readerIndex() + bytes;
            int length = RECORD_HEAD_BYTES + encrypted.getUnsignedShort(record + RECORD_LENGTH_AT);
            if (encrypted.readableBytes() - bytes < length) {
                break;
            }
            bytes += length;
            records++;
        }
        return bytes;
    }

    private boolean isFull() {
        return handshakeBytes >= MAX_HANDSHAKE_BYTES && !handshake.isDone();
    }

    private void pauseIfNeeded() {
        memory.gate().setPaused(Reason.DECRYPTION, !mayRead());
    }

    private boolean mayRead() {
        return !queued && !isFull() && (!waitsForMemory || handshake.isDone());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (encrypted.isReadable()) {
            encrypted = fitting(ctx, encrypted);
        } else {
            release();
        }
        pauseIfNeeded();
        memory.keepEncrypted(handshake.isDone() ? encrypted.capacity() : 0);
        ctx.fireChannelReadComplete();
    }

    /** What the client has sent before it hung up still counts. */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        for (int part = 0; part < MAX_LAST_PARTS && nextBytes() > 0; part++) {
            ctx.fireChannelRead(encrypted.readRetainedSlice(nextBytes()));
        }
        ctx.fireChannelInactive();
    }

    /** Until the handshake has ended, TLS wants more even if the socket is not to be read. */
    @Override
    public void read(ChannelHandlerContext ctx) {
        if (mayRead()) {
            ctx.read();
        }
    }

    /** Java gives each record a buffer for the longest one, and the client may leave thousands of short ones unread. */
    @Override
    public void write(ChannelHandlerContext ctx, Object record, ChannelPromise promise) {
        ctx.write(fitting(ctx, (ByteBuf) record), promise);
    }

    /** Takes over {@code bytes}. */
    private static ByteBuf fitting(ChannelHandlerContext ctx, ByteBuf bytes) {
        if (bytes.capacity() - bytes.readableBytes() <= MAX_UNUSED_BYTES) {
            return bytes;
        }
        try {
            return ctx.alloc().buffer(bytes.readableBytes()).writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }

    private void release() {
        encrypted.release();
        encrypted = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) { // which happens at the channel's end, too
        release();
        memory.keepEncrypted(0);
    }
}

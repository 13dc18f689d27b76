package io.minikafka.broker.request;

import io.minikafka.broker.connection.EncryptedOutbox;
import io.minikafka.broker.connection.SendBuffers;
import io.minikafka.broker.log.LogRegion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.stream.ChunkedNioFile;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads a region of a log piece by piece, when the outbox asks for the next one. Owns the region, not its channel. */
final class LogChunks extends ChunkedNioFile {
    private static final int CHUNK_BYTES = 256 << 10;

    private final LogRegion region;
    private final EncryptedOutbox outbox;

    private LogChunks(LogRegion region, EncryptedOutbox outbox, int chunkBytes) throws IOException {
        super(region.channel(), region.position(), region.sizeInBytes(), chunkBytes);
        this.region = region;
        this.outbox = outbox;
    }

    static LogChunks of(LogRegion region, EncryptedOutbox outbox, Channel channel) {
        try {
            return new LogChunks(region, outbox, SendBuffers.share(channel, CHUNK_BYTES));
        } catch (IOException e) { // the file is closed, which a borrowed region prevents
            throw new UncheckedIOException(e);
        }
    }

    /** Null if it has to wait. */
    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws Exception {
        return outbox.hasTime() ? super.readChunk(allocator) : null;
    }

    @Override
    public void close() {
        if (progress() < length()) {
            region.transferEnded(progress());
        }
        region.close();
    }
}

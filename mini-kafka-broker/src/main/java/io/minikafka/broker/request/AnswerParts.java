package io.minikafka.broker.request;

import io.minikafka.broker.connection.EncryptedOutbox;
import io.minikafka.broker.connection.SendBuffers;
import io.minikafka.broker.log.LogRegion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;

/**
 * An answer whose records are in the middle of its frame, split into parts. Large regions go from the file to the
 * socket, or piece by piece where they have to be encrypted. Small ones are copied between the bytes around them, so an
 * answer with few records of many partitions is a single part. On the channel's event loop.
 */
final class AnswerParts {
    /** The limit for the copies of one answer, which take memory until the peer has read them. */
    private static final int MAX_COPIED_BYTES = 1 << 20;

    private final Channel channel;
    private final int maxCopiedBytes;
    private final ByteBuf frame;
    private final List<Object> parts = new ArrayList<>();
    private ByteBuf copy; // the last part; null after a region of a file
    private long recordBytesLeft;
    private int copiedBytes;

    /** Borrows {@code frame}, which is read to its end. */
    AnswerParts(Channel channel, ByteBuf frame, long recordBytes) {
        this.channel = channel;
        this.maxCopiedBytes = SendBuffers.share(channel, MAX_COPIED_BYTES);
        this.frame = frame;
        this.recordBytesLeft = recordBytes;
    }

    /**
     * Adds the frame's bytes before {@code cut}, and then the records. Takes over the region if {@link #write} follows.
     */
    void add(int cut, LogRegion region) {
        int length = cut - frame.readerIndex();
        int size = region.sizeInBytes();
        if (size > AnswerWriter.COPY_UP_TO_BYTES || copiedBytes + size > maxCopiedBytes) {
            addBytes(length);
            copy = null;
            parts.add(region.isInMemory() ? Unpooled.wrappedBuffer(region.readFully()) : region);
        } else {
            if (copy == null) {
                int room = (int) Math.min(recordBytesLeft, maxCopiedBytes - copiedBytes);
                copy = frame.alloc().buffer(frame.readableBytes() + room);
                parts.add(copy);
            }
            addBytes(length);
            AnswerWriter.copy(region, copy);
            region.close();
            copiedBytes += size;
        }
        recordBytesLeft -= size;
    }

    private void addBytes(int length) {
        if (copy != null) {
            copy.writeBytes(frame, length);
        } else if (length > 0) {
            parts.add(frame.readRetainedSlice(length));
        }
    }

    /** Adds the bytes after the last records. */
    void addRest() {
        addBytes(frame.readableBytes());
    }

    void write() {
        EncryptedOutbox outbox = channel.pipeline().get(EncryptedOutbox.class); // null without TLS
        for (Object part : parts) {
            Object message = part;
            if (part instanceof LogRegion region) {
                message = outbox == null
                        ? new LogFileRegion(region, channel.eventLoop())
                        : LogChunks.of(region, outbox, channel);
            }
            channel.write(message, channel.voidPromise());
        }
    }

    /** Frees the memory of an answer that cannot be written; the regions are still the caller's. */
    void discard() {
        for (Object part : parts) {
            if (part instanceof ByteBuf bytes) {
                bytes.release();
            }
        }
    }
}

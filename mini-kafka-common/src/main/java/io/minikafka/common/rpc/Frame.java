package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** One frame as it came: an envelope of JSON and an attachment. Owns its bytes; close it, or give them away. */
public final class Frame implements AutoCloseable {
    private static final int HEADER_BYTES = 8;
    /** Enough for a request or a response with one small record. */
    private static final int INITIAL_BYTES = 512;

    private ByteBuf body; // null once given away
    private final int envelopeLength;
    private final int sizeInBytes;

    /** Takes over {@code body}: the envelope and after it the attachment. */
    Frame(ByteBuf body, int envelopeLength) {
        this.body = body;
        this.envelopeLength = envelopeLength;
        this.sizeInBytes = HEADER_BYTES + body.readableBytes();
    }

    /** The envelope's bytes; valid until this frame is closed. */
    InputStream envelope() {
        return new ByteBufInputStream(body.slice(body.readerIndex(), envelopeLength));
    }

    public int envelopeBytes() {
        return envelopeLength;
    }

    /** What it took on the wire. */
    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** Gives the attachment away, empty or not: the caller releases it, and closing this frame does nothing more. */
    public ByteBuf takeAttachment() {
        ByteBuf attachment = body.skipBytes(envelopeLength);
        body = null;
        return attachment;
    }

    @Override
    public void close() {
        if (body != null) {
            body.release();
            body = null;
        }
    }

    /**
     * A frame's beginning: lengths and envelope. The caller sends {@code attachmentBytes} bytes after it and owns the
     * buffer.
     *
     * @throws BrokerException {@link ErrorCode#MESSAGE_TOO_LARGE} where the whole would not fit into {@code maxLength}
     */
    public static ByteBuf write(ByteBufAllocator allocator, Json.Writer envelope, long attachmentBytes, int maxLength) {
        return write(allocator, envelope, Integer.MAX_VALUE, attachmentBytes, maxLength);
    }

    /**
     * The same for an answer of any length, of which no more may be written at once than {@code maxEnvelopeLength}.
     *
     * @throws LongJsonException where the envelope is longer
     */
    public static ByteBuf writeAnswer(
            ByteBufAllocator allocator, Json.Writer envelope, int maxEnvelopeLength, long attachmentBytes) {
        return write(allocator, envelope, maxEnvelopeLength, attachmentBytes, Integer.MAX_VALUE);
    }

    private static ByteBuf write(
            ByteBufAllocator allocator,
            Json.Writer envelope,
            int maxEnvelopeLength,
            long attachmentBytes,
            int maxLength) {
        ByteBuf out = allocator.buffer(INITIAL_BYTES);
        try {
            out.writerIndex(HEADER_BYTES); // the lengths are set below
            Json.write(out, envelope, maxEnvelopeLength);
            int envelopeLength = out.readableBytes() - HEADER_BYTES;
            long length = 4L + envelopeLength + attachmentBytes;
            if (length > maxLength) {
                throw new BrokerException(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the frame would be " + length + " bytes long; allowed: " + maxLength);
            }
            out.setLong(0, (length << Integer.SIZE) | envelopeLength);
            return out;
        } catch (IOException e) {
            out.release();
            throw new UncheckedIOException(e);
        } catch (Throwable t) {
            out.release();
            throw t;
        }
    }
}

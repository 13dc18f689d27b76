package io.minikafka.broker.request;

import io.minikafka.broker.log.LogRegion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Writes an answer and its records to a channel. */
public final class AnswerWriter {
    /**
     * Up to this size, records are copied into the answer. This takes two system calls instead of three, and one
     * packet, which wakes the peer once. More records go from the file to the socket without a copy in this process.
     */
    static final int COPY_UP_TO_BYTES = 16 << 10;

    /**
     * The bytes of an answer without its records.
     *
     * @param cuts for the number of a region, the index in {@code bytes} where its records belong, in ascending order
     */
    public record Frame(ByteBuf bytes, IntUnaryOperator cuts) {
        /** An answer whose records follow it. */
        public static Frame before(ByteBuf bytes) {
            int end = bytes.writerIndex();
            return new Frame(bytes, region -> end);
        }
    }

    /** Writes the bytes of an answer. The size of its records is given, because the answer's length includes them. */
    @FunctionalInterface
    public interface FrameWriter {
        Frame write(ByteBufAllocator allocator, long recordBytes);
    }

    private AnswerWriter() {}

    /**
     * Writes an answer, without a flush, on the channel's event loop. Takes over the regions.
     *
     * @return the size of the answer in bytes
     * @throws RuntimeException if the answer cannot be made, or an Error without memory; then nothing is written
     */
    public static long write(Channel channel, List<LogRegion> regions, FrameWriter writer) {
        long recordBytes = sizeOf(regions);
        ByteBuf bytes = null;
        try {
            Frame frame = writer.write(channel.alloc(), recordBytes);
            bytes = frame.bytes();
            long size = bytes.readableBytes() + recordBytes;
            if (recordBytes == 0 || (recordBytes <= COPY_UP_TO_BYTES && areAtTheEnd(frame))) {
                bytes.ensureWritable((int) recordBytes);
                for (LogRegion region : regions) {
                    copy(region, bytes);
                }
                regions.forEach(LogRegion::close);
                channel.write(bytes, channel.voidPromise());
            } else {
                writeInParts(channel, frame, regions, recordBytes);
                bytes.release();
            }
            return size;
        } catch (Throwable e) { // memory outside the heap runs out with an Error
            if (bytes != null) {
                bytes.release();
            }
            regions.forEach(LogRegion::close);
            throw e;
        }
    }

    /** The size of all records of an answer. */
    public static long sizeOf(List<LogRegion> regions) {
        long bytes = 0;
        for (LogRegion region : regions) {
            bytes += region.sizeInBytes();
        }
        return bytes;
    }

    private static boolean areAtTheEnd(Frame frame) {
        return frame.cuts().applyAsInt(0) == frame.bytes().writerIndex();
    }

    static void copy(LogRegion region, ByteBuf out) {
        if (!region.isEmpty()) {
            out.ensureWritable(region.sizeInBytes());
            ByteBuffer target = out.nioBuffer(out.writerIndex(), region.sizeInBytes());
            region.readFully(target);
            out.writerIndex(out.writerIndex() + region.sizeInBytes());
        }
    }

    private static void writeInParts(Channel channel, Frame frame, List<LogRegion> regions, long recordBytes) {
        AnswerParts parts = new AnswerParts(channel, frame.bytes(), recordBytes);
        try {
            for (int i = 0; i < regions.size(); i++) {
                parts.add(frame.cuts().applyAsInt(i), regions.get(i));
            }
            parts.addRest();
        } catch (Throwable e) {
            parts.discard();
            throw e;
        }
        parts.write();
    }
}

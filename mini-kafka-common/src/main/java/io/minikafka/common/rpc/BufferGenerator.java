package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes JSON into buffers. Each thread keeps its generator, because making and closing one is a quarter of the work for a short message.
 *
 * <p>Threads: an instance belongs to one.
 */
final class BufferGenerator extends OutputStream {
    private static final FastThreadLocal<BufferGenerator> OF_THREAD = new FastThreadLocal<>();

    private final JsonGenerator generator;
    private ByteBuf target; // null between two values
    private int maxBytes;
    private int writtenBytes;

    private BufferGenerator() throws IOException {
        generator = Json.generator(this).setRootValueSeparator(null);
    }

    /** See {@link Json#write(ByteBuf, Json.Writer, int)}. */
    static void write(ByteBuf out, Json.Writer value, int maxBytes) throws IOException {
        BufferGenerator kept = OF_THREAD.get();
        if (kept == null || kept.target != null) { // a value may write another one
            kept = new BufferGenerator();
            OF_THREAD.set(kept);
        }
        kept.target = out;
        kept.maxBytes = maxBytes;
        kept.writtenBytes = 0;
        try {
            value.writeTo(kept.generator);
            if (kept.generator.getOutputContext().inRoot()) {
                kept.generator.flush();
                kept.target = null;
            } else {
                kept.generator.close(); // ends the open objects and lists
            }
        } finally {
            if (kept.target != null) { // it may hold a part of this value
                OF_THREAD.remove();
            }
        }
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length > maxBytes - writtenBytes) {
            throw new LongJsonException(maxBytes);
        }
        target.writeBytes(bytes, offset, length);
        writtenBytes += length;
    }
}

package io.minikafka.common.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Decides into which buffer a channel reads: into that of a long frame that has begun, so that its bytes are not copied
 * once more, or else into one that Netty chooses. Belongs to the channel's event loop.
 */
public final class ReadBuffers {
    /**
     * The smallest buffer to read into. Netty's would shrink to the size of a small request, and many requests that come
     * together would then take up to two reads each.
     */
    private static final int MIN_BYTES = 4 << 10;

    private static final int MAX_BYTES = 64 << 10;

    /** What is read of one connection before the next one has its turn: that takes a tenth of a millisecond. */
    private static final int MAX_BYTES_AT_ONCE = 64 << 10;

    private final ReceiveMemory memory;
    private FrameBody frame; // null while no protocol has asked for its frames to be read directly
    private boolean copies;
    private long bytesRead;
    private boolean wasFilled;
    private long keptBytes; // of Netty's buffers, since all requests in them were served
    private int latestBytes; // of the latest one

    private ReadBuffers(ReceiveMemory memory) {
        this.memory = memory;
    }

    /** For a channel that has not read anything yet: later Netty no longer asks. */
    public static ReadBuffers installOn(Channel channel, ReceiveMemory memory) {
        ReadBuffers buffers = new ReadBuffers(memory);
        RecvByteBufAllocator usual = new AdaptiveRecvByteBufAllocator(MIN_BYTES, MIN_BYTES, MAX_BYTES)
                .maxMessagesPerRead(channel.metadata().defaultMaxMessagesPerRead());
        channel.config().setRecvByteBufAllocator(() -> buffers.new ReadHandle(usual.newHandle()));
        return buffers;
    }

    /** From now on the rest of a frame that has begun in {@code body} is read directly into its buffer. */
    public void readInto(FrameBody body) {
        body.takeFrom(memory);
        frame = copies ? null : body;
    }

    /** What the channel reads is encrypted, so frames cannot be read directly. To be called before {@link #readInto}. */
    public void copyFrames() {
        copies = true;
    }

    /** What the channel has read so far. */
    public long bytesRead() {
        return bytesRead;
    }

    /** Whether the latest read has filled its buffer. Then the socket probably has more. */
    public boolean wasFilled() {
        return wasFilled;
    }

    /** The size of the buffers that hold requests which were read and are not served yet, if there are any. */
    public long keptBytes() {
        return Math.max(keptBytes, latestBytes);
    }

    /** All requests that were read are served, but more of them may be in the latest buffer. */
    public void allServed() {
        keptBytes = 0;
    }

    @SuppressWarnings("deprecation") // of Handle, in favour of one that a delegate cannot be
    private final class ReadHandle extends RecvByteBufAllocator.DelegatingHandle
            implements RecvByteBufAllocator.ExtendedHandle {
        private long endOfTurn; // in bytes that were read

        ReadHandle(RecvByteBufAllocator.Handle usual) {
            super(usual);
        }

        @Override
        public void reset(ChannelConfig config) {
            endOfTurn = bytesRead + (bytesRead == 0 ? MIN_BYTES : MAX_BYTES_AT_ONCE); // thousands may connect at once
            super.reset(config);
        }

        @Override
        public boolean continueReading() {
            return mayContinue() && super.continueReading();
        }

        /** For a long frame there is memory, and one read brings much of it. */
        private boolean mayContinue() {
            return bytesRead < endOfTurn || (frame != null && frame.hasRoom());
        }

        /** Native transports ask this. */
        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return mayContinue() && ((RecvByteBufAllocator.ExtendedHandle) delegate()).continueReading(maybeMoreData);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            if (frame != null && frame.hasRoom()) {
                return frame.bufferToReadInto();
            }
            ByteBuf buffer = super.allocate(allocator);
            latestBytes = buffer.capacity();
            keptBytes += latestBytes;
            return buffer;
        }

        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(bytes);
            wasFilled = bytes == attemptedBytesRead();
            bytesRead += Math.max(0, bytes); // -1 says that the peer has ended the stream
        }
    }
}

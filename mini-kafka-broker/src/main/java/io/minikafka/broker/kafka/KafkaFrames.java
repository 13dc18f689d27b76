package io.minikafka.broker.kafka;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.FrameBody;
import io.minikafka.common.rpc.ReadBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Cuts the byte stream into the frames of Kafka's protocol: {@code length:int32 request}. Each is handed on without its
 * length. One per channel, on its event loop.
 */
public final class KafkaFrames extends ChannelInboundHandlerAdapter {
    /** Number of the API, its version and the correlation id. */
    public static final int MIN_LENGTH = 8;

    private int minLength = MIN_LENGTH;
    private int maxLength;
    private final FrameBody body = new FrameBody(this::deliver);

    private ChannelHandlerContext context;
    private int length; // what has come of the field, the latest byte lowest
    private int lengthBytes;
    private boolean broken;

    /** @param maxLength of a request, in bytes */
    public KafkaFrames(int maxLength, ReadBuffers buffers) {
        this.maxLength = maxLength;
        buffers.readInto(body);
    }

    /** Sets other bounds for the next frames, in bytes. */
    public void limit(int min, int max) {
        minLength = min;
        maxLength = max;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            if (body.wasReadDirectly(in)) {
                body.deliverIfWhole();
                return;
            }
            while (in.isReadable() && !broken) {
                if (lengthBytes < Integer.BYTES) {
                    readLength(in);
                } else {
                    body.read(ctx.alloc(), in);
                }
            }
        } finally {
            in.release();
        }
    }

    private void readLength(ByteBuf in) {
        length = length << Byte.SIZE | in.readUnsignedByte();
        lengthBytes++;
        if (lengthBytes == Integer.BYTES) {
            if (length < minLength || length > maxLength) {
                throw new BrokerException(
                        ErrorCode.KAFKA_INVALID_REQUEST,
                        "a request of " + length + " bytes; allowed: " + minLength + " to " + maxLength
                                + " (socket.request.max.bytes, or less before the login)");
            }
            body.expect(length);
        }
    }

    private void deliver(ByteBuf frame) {
        lengthBytes = 0;
        context.fireChannelRead(frame);
    }

    /** A stream that is broken, or for which there is no memory, cannot be followed any further. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        broken = true;
        body.close();
        ctx.fireExceptionCaught(cause);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) { // which happens at the channel's end, too
        body.close();
    }
}

package io.minikafka.broker.kafka;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * The client id of a connection. Every request repeats it, so its text is only made when it changes. On the event loop.
 */
final class ClientId {
    private byte[] bytes = {};
    private String text = "";

    /** Reads the id from the head of a request. */
    void read(ByteBuf frame) {
        int length = frame.readableBytes() < Short.BYTES ? Integer.MAX_VALUE : frame.readShort();
        if (length > frame.readableBytes()) {
            throw new BrokerException(ErrorCode.KAFKA_INVALID_REQUEST, "the request ends inside its client id");
        }
        if (length <= 0) { // -1 stands for none
            text = "";
            bytes = new byte[0];
        } else if (!isSame(frame, length)) {
            bytes = new byte[Math.min(length, ClientName.MAX_ID_BYTES)];
            frame.readBytes(bytes).skipBytes(length - bytes.length);
            text = new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** As {@link #read}, for a request that is refused in any case: the log line shows the id. */
    void readIfThere(ByteBuf frame) {
        try {
            read(frame);
        } catch (BrokerException e) {
            text = "";
            bytes = new byte[0];
        }
    }

    private boolean isSame(ByteBuf frame, int length) {
        if (length != bytes.length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (frame.getByte(frame.readerIndex() + i) != bytes[i]) {
                return false;
            }
        }
        frame.skipBytes(length);
        return true;
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    @Override
    public String toString() {
        return text;
    }
}

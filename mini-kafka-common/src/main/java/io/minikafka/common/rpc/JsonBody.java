package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.TextInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;

/** The JSON in the body of an HTTP request. Unlike a frame, it may be a file that somebody has saved and sent with curl. */
public final class JsonBody {
    private JsonBody() {}

    /** As {@link #utf8}, but decoded. Reading throws an {@link IOException} at bytes that are not UTF-8. */
    public static Reader characters(ByteBuf body) {
        return Json.characters(utf8(body));
    }

    /**
     * Returns the text as UTF-8. A body that begins with two characters of ASCII is not copied.
     *
     * @param body is borrowed until the stream has been read
     * @throws BrokerException {@link ErrorCode#PARSE_ERROR} if it cannot be decoded
     */
    public static InputStream utf8(ByteBuf body) {
        int start = body.readerIndex();
        if (body.readableBytes() < 2 || (body.getByte(start) > 0 && body.getByte(start + 1) > 0)) {
            return new ByteBufInputStream(body);
        }
        try {
            return new ByteArrayInputStream(new TextInput("the body", new ByteBufInputStream(body)).readAllBytes());
        } catch (IOException e) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "not JSON: " + e.getMessage(), e);
        }
    }
}

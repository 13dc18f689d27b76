package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/** UTF-8 without replacement characters: what cannot be converted and back is not converted. */
public final class Utf8 {
    private Utf8() {}

    static byte[] encode(String text, Supplier<BrokerException> onUnpairedSurrogate) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] result = new byte[bytes.remaining()];
            bytes.get(result);
            return result;
        } catch (CharacterCodingException e) {
            throw onUnpairedSurrogate.get();
        }
    }

    /** The text that these bytes are, or empty where they are no text. */
    public static Optional<String> decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8); // a decoder's exception would take much longer
        boolean isExact = text.indexOf('\uFFFD') < 0 || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
        return isExact ? Optional.of(text) : Optional.empty();
    }
}

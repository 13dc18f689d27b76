package io.minikafka.common.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Tells from the first bytes of an input how it is encoded. */
final class Encodings {
    private static final String MARK = "\uFEFF";

    /** UTF-32 is first, because its little-endian mark begins with that of UTF-16. */
    private static final List<Charset> WIDE = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

    private static final byte[] GZIP = {0x1f, (byte) 0x8b, 8};
    private static final byte[] ZIP = {'P', 'K', 3, 4};

    private Encodings() {}

    /**
     * Returns UTF-16 or UTF-32 if the input has its byte-order mark, and nothing if the bytes need no decoding.
     *
     * @throws TextException if the input is packed, or is such an encoding without the mark
     */
    static Optional<Charset> of(String name, byte[] head) throws TextException {
        for (Charset wide : WIDE) {
            if (startsWith(head, MARK.getBytes(wide))) {
                return Optional.of(wide);
            }
        }
        if (startsWith(head, GZIP)) {
            throw new TextException(name + " is compressed with gzip; unpack it");
        }
        if (startsWith(head, ZIP)) {
            throw new TextException(name + " is a ZIP archive or an office document; unpack it, or save it as text");
        }
        for (Charset wide : WIDE) {
            if (looksLike(wide, head)) {
                throw new TextException(
                        name + " looks like " + family(wide) + " without a byte-order mark; save it as UTF-8");
            }
        }
        return Optional.empty();
    }

    /** The name without the byte order. */
    static String family(Charset wide) {
        return wide.name().substring(0, "UTF-nn".length());
    }

    /** Text in any script has some ASCII, such as spaces and line ends, and no control characters. Other data seldom has both. */
    private static boolean looksLike(Charset wide, byte[] head) {
        CharBuffer text = CharBuffer.allocate(head.length);
        if (wide.newDecoder().decode(ByteBuffer.wrap(head), text, false).isError()) {
            return false;
        }
        text.flip();
        return text.chars().noneMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c))
                && text.chars().filter(c -> c < 0x80).count() >= 2;
    }

    private static boolean startsWith(byte[] head, byte[] start) {
        return head.length >= start.length && Arrays.equals(head, 0, start.length, start, 0, start.length);
    }
}

package io.minikafka.common.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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
     * @param isAll whether the input ends after {@code head}
     * @throws TextException if the input is packed, is such an encoding without the mark, or may be binary data with the mark
     */
    static Optional<Charset> of(String name, byte[] head, boolean isAll) throws TextException {
        if (isInDoubt(head, head.length) && has(head, head.length, '\n')) {
            if (!isAll) {
                throw new TextException(name + " begins with the byte-order mark of UTF-16, but may be binary data: its"
                        + " first " + head.length + " bytes have no line end of UTF-16; save text as UTF-8");
            }
            if (head[head.length - 1] == '\n') {
                return Optional.empty();
            }
        }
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
            if (looksLike(wide, head) && !hasLinesOfEvenLength(head)) {
                throw new TextException(
                        name + " looks like " + family(wide) + " without a byte-order mark; save it as UTF-8");
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the bytes begin with a mark of UTF-16 and have no zero so far. Each line end of UTF-16 has a zero, so these may be
     * lines of binary data that begin like the mark by chance.
     */
    static boolean isInDoubt(byte[] bytes, int length) {
        int start = length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return (start == 0xFEFF || start == 0xFFFE) && !has(bytes, length, 0);
    }

    private static boolean has(byte[] bytes, int length, int wanted) {
        return IntStream.range(0, length).anyMatch(i -> bytes[i] == wanted);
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

    /**
     * Whether single bytes end the lines, as in binary data. In UTF-16 and UTF-32 a line feed has a zero beside it, so that an
     * odd number of bytes lies between two of them, and a little-endian text does not end with one.
     */
    private static boolean hasLinesOfEvenLength(byte[] head) {
        int[] ends =
                IntStream.range(0, head.length).filter(i -> head[i] == '\n').toArray();
        return (ends.length > 1 || (ends.length == 1 && ends[0] == head.length - 1))
                && IntStream.range(0, ends.length).allMatch(line -> (ends[line] - line) % 2 == 0);
    }

    private static boolean startsWith(byte[] head, byte[] start) {
        return head.length >= start.length && Arrays.equals(head, 0, start.length, start, 0, start.length);
    }
}

package io.minikafka.common.rpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the JSON that nearly all envelopes consist of: a short object in ASCII, without white space, escapes, fractions, huge numbers or repeated names.
 * It declines every other text, valid or not, so that only {@link Json} reports errors. For such an envelope, a general parser is the
 * largest cost of a request outside the kernel.
 *
 * <p>Threads: any.
 */
final class CompactJson {
    /** Such a text cannot exceed any limit of {@link Json} but the depth. */
    static final int MAX_BYTES = 4096;

    private static final int MAX_DEPTH = 16;
    private static final int MAX_DIGITS = 18; // always fit into a long
    private static final int MAX_NAME_BYTES = 64;
    private static final Object DECLINED = new Object();

    /** The latest field names by their hash. Threads may overwrite or miss each other's entries, which are immutable. */
    private static final Name[] NAMES = new Name[1024];

    private static final class Name {
        final byte[] bytes;
        final String text;

        Name(byte[] bytes) {
            this.bytes = bytes;
            this.text = new String(bytes, StandardCharsets.ISO_8859_1)
                    .intern(); // look-ups by a literal then compare no characters
        }
    }

    private final byte[] text;
    private int position;

    private CompactJson(byte[] text) {
        this.text = text;
    }

    /**
     * Returns the same as {@link Json#readObject}, or nothing.
     *
     * @param text followed by one byte 0, at which every loop stops
     */
    static Optional<JsonObject> read(String name, byte[] text) {
        CompactJson reader = new CompactJson(text);
        Object value = reader.value(0);
        return value instanceof Map && reader.position == text.length - 1
                ? Optional.of(Json.object(name, value))
                : Optional.empty();
    }

    private Object value(int depth) {
        switch (text[position]) {
            case '{':
                return depth < MAX_DEPTH ? object(depth + 1) : DECLINED;
            case '[':
                return depth < MAX_DEPTH ? list(depth + 1) : DECLINED;
            case '"':
                return string();
            case 't':
                return literal("true", true);
            case 'f':
                return literal("false", false);
            case 'n':
                return literal("null", null);
            default:
                return integer();
        }
    }

    private Object object(int depth) {
        if (text[++position] == '}') {
            position++;
            return Map.of();
        }
        FewFields fields = new FewFields();
        do {
            String name = name();
            Object value = name == null ? DECLINED : value(depth);
            if (value == DECLINED || !fields.add(name, value)) {
                return DECLINED;
            }
        } while (text[position++] == ',');
        return text[position - 1] == '}' ? fields : DECLINED;
    }

    private Object list(int depth) {
        if (text[++position] == ']') {
            position++;
            return List.of();
        }
        List<Object> elements = new ArrayList<>();
        do {
            Object value = value(depth);
            if (value == DECLINED) {
                return DECLINED;
            }
            elements.add(value);
        } while (text[position++] == ',');
        return text[position - 1] == ']' ? elements : DECLINED;
    }

    /** Reads a field name and its colon. Returns null to decline. */
    private String name() {
        int start = position + 1;
        int end = text[position] == '"' ? closingQuote(text, start) : -1;
        if (end < 0 || end - start > MAX_NAME_BYTES || text[end + 1] != ':') {
            return null;
        }
        position = end + 2;
        int slot =
                (((text[start] * 31 + text[start + 1]) * 31 + text[end - 1]) * 31 + end - start) & (NAMES.length - 1);
        Name name = NAMES[slot];
        if (name == null || !Arrays.equals(name.bytes, 0, name.bytes.length, text, start, end)) {
            name = new Name(Arrays.copyOfRange(text, start, end));
            NAMES[slot] = name;
        }
        return name.text;
    }

    private Object string() {
        int start = position + 1;
        int end = closingQuote(text, start);
        position = end + 1;
        return end < 0 ? DECLINED : new String(text, start, end - start, StandardCharsets.ISO_8859_1);
    }

    /** Returns -1 if a control character, an escape or a byte outside ASCII comes first. */
    private static int closingQuote(byte[] text, int start) {
        for (int at = start; ; at++) {
            byte next = text[at];
            if (next <= '\\') { // small letters need no further test
                if (next == '"') {
                    return at;
                }
                if (next < ' ' || next == '\\') {
                    return -1;
                }
            }
        }
    }

    private Object literal(String word, Boolean value) {
        for (int i = 0; i < word.length(); i++) {
            if (text[position++] != word.charAt(i)) {
                return DECLINED;
            }
        }
        return value;
    }

    private Object integer() {
        boolean isNegative = text[position] == '-';
        int start = isNegative ? position + 1 : position;
        int end = start;
        long value = 0;
        for (byte next = text[end]; next >= '0' && next <= '9'; next = text[++end]) {
            value = value * 10 + (next - '0');
        }
        position = end;
        int digits = end - start;
        if (digits == 0 || digits > MAX_DIGITS || (digits > 1 && text[start] == '0')) {
            return DECLINED;
        }
        return isNegative ? -value : value;
    }
}

package io.minikafka.broker.filter;

import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Finds a text in bytes, so binary data can be searched, too. It looks at each byte once, whatever the text (the algorithm of
 * Knuth, Morris and Pratt).
 */
public final class TextSearch {
    /** What follows the backslash in the short escapes of JSON, and what each stands for. */
    private static final String ESCAPES = "\"\\/bfnrt";

    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final boolean matchCase;
    private final boolean isAscii;
    private final byte[] text;

    /** For each beginning of the text: how long the longest shorter one is with which it ends. */
    private final int[] shorter;

    public TextSearch(String text, boolean matchCase) {
        this.matchCase = matchCase;
        this.isAscii = isAscii(text);
        this.text = (matchCase ? text : fold(text)).getBytes(StandardCharsets.UTF_8);
        this.shorter = new int[this.text.length];
        int same = 0;
        for (int i = 1; i < shorter.length; i++) {
            same = next(same, this.text[i]);
            shorter[i] = same;
        }
    }

    /** Texts that differ only in case have the same result. No other letter becomes one of ASCII. */
    static String fold(String text) {
        if (isAscii(text)) {
            return text.toLowerCase(Locale.ROOT);
        }
        StringBuilder folded = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); ) {
            int letter = text.codePointAt(at);
            int lower = Character.toLowerCase(Character.toUpperCase(letter));
            folded.appendCodePoint(letter >= 0x80 && lower < 0x80 ? letter : lower);
            at += Character.charCount(letter);
        }
        return folded.toString();
    }

    private static boolean isAscii(String text) {
        int bits = 0;
        for (int at = 0; at < text.length(); at++) {
            bits |= text.charAt(at);
        }
        return bits < 0x80;
    }

    /** Whether the stored key, value, or name or value of a header contains the text. Leaves out too many headers. */
    public boolean isInStored(RecordCursor record) {
        if (record.valueMatches(this::isIn) || record.keyMatches(this::isIn)) {
            return true;
        }
        if (record.headerCount() > JsonRecord.MAX_RETURNED_HEADERS) {
            return false;
        }
        for (Header header : record.headers()) {
            if (isIn(header.key()) || (header.value() != null && isIn(ByteBuffer.wrap(header.value())))) {
                return true;
            }
        }
        return false;
    }

    /** Also finds characters that JSON spells as escapes, as Python, PHP and Go write them. Null contains nothing. */
    boolean isIn(byte[] data) {
        if (data == null) {
            return false;
        }
        if (isAscii) {
            return isIn(ByteBuffer.wrap(data))
                    || (hasBackslash(data) && isIn(unescape(new String(data, StandardCharsets.UTF_8))));
        }
        String whole = new String(data, StandardCharsets.UTF_8);
        return (!isAscii(whole) && isIn(whole)) || (whole.indexOf('\\') >= 0 && isIn(unescape(whole)));
    }

    private static boolean hasBackslash(byte[] data) {
        for (byte next : data) {
            if (next == '\\') {
                return true;
            }
        }
        return false;
    }

    boolean isIn(String whole) {
        return isIn(ByteBuffer.wrap((matchCase || isAscii ? whole : fold(whole)).getBytes(StandardCharsets.UTF_8)));
    }

    private static String unescape(String json) {
        StringBuilder plain = new StringBuilder(json.length());
        for (int at = 0; at < json.length(); at++) {
            int shortEscape =
                    json.charAt(at) == '\\' && at + 1 < json.length() ? ESCAPES.indexOf(json.charAt(at + 1)) : -1;
            if (shortEscape >= 0) {
                plain.append(ESCAPED.charAt(shortEscape));
                at++;
            } else if (isUnicodeEscape(json, at)) {
                plain.append((char) HexFormat.fromHexDigits(json, at + 2, at + 6));
                at += 5;
            } else {
                plain.append(json.charAt(at));
            }
        }
        return plain.toString();
    }

    /** Whether a backslash, a {@code u} and four hexadecimal digits begin there. */
    static boolean isUnicodeEscape(String text, int at) {
        return text.startsWith("\\u", at)
                && at + 6 <= text.length()
                && text.substring(at + 2, at + 6).chars().allMatch(HexFormat::isHexDigit);
    }

    private boolean isIn(ByteBuffer bytes) {
        int same = 0;
        for (int at = bytes.position(); at < bytes.limit() && same < text.length; at++) {
            byte next = bytes.get(at);
            if (same > 0 || (next | 0x20) == (text[0] | 0x20)) { // most bytes cannot begin it, in any case
                same = next(same, !matchCase && next >= 'A' && next <= 'Z' ? (byte) (next | 0x20) : next);
            }
        }
        return same == text.length;
    }

    /** How much of the text's beginning is there with the next byte, if {@code same} bytes of it were there before. */
    private int next(int same, byte next) {
        int now = same;
        while (now > 0 && text[now] != next) {
            now = shorter[now - 1];
        }
        return text[now] == next ? now + 1 : 0;
    }
}

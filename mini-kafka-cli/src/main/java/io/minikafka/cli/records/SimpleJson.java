package io.minikafka.cli.records;

import io.minikafka.common.text.UserText;
import java.util.Arrays;
import java.util.Optional;

/**
 * Checks JSON by recursive descent, several times as fast as a parser and a generator copy it. It accepts only JSON that they would change
 * in nothing but its white space, so it leaves errors, rare escapes and very long names and numbers to them.
 *
 * <p>Each method takes the position at which a part begins, and returns the position after it, or {@link #REFUSED}.
 */
final class SimpleJson {
    private static final int REFUSED = -1;
    private static final int MAX_NAME_BYTES = 10_000;
    private static final int MAX_NUMBER_BYTES = 100;

    private final byte[] json;
    private boolean hasWhiteSpace;
    private boolean isAscii = true;

    private SimpleJson(byte[] json) {
        this.json = json;
    }

    /** Empty if the bytes are not accepted. May return the same array. */
    static Optional<byte[]> withoutWhiteSpace(byte[] json, int maxDepth) {
        SimpleJson check = new SimpleJson(json);
        int end = check.value(check.skipSpace(0), maxDepth);
        if (end == REFUSED || check.skipSpace(end) < json.length || !(check.isAscii || UserText.isUtf8Text(json))) {
            return Optional.empty();
        }
        return Optional.of(check.hasWhiteSpace ? check.stripped() : json);
    }

    private int value(int at, int levelsLeft) {
        return switch (byteAt(at)) {
            case '{' -> levelsLeft == 0 ? REFUSED : members(at + 1, '}', levelsLeft - 1);
            case '[' -> levelsLeft == 0 ? REFUSED : members(at + 1, ']', levelsLeft - 1);
            case '"' -> string(at + 1);
            case 't' -> word(at, "true");
            case 'f' -> word(at, "false");
            case 'n' -> word(at, "null");
            default -> number(at);
        };
    }

    private int members(int from, char closing, int levelsLeft) {
        int at = skipSpace(from);
        if (byteAt(at) == closing) {
            return at + 1;
        }
        while (true) {
            at = closing == '}' ? name(at) : at;
            at = at == REFUSED ? REFUSED : value(at, levelsLeft);
            if (at == REFUSED) {
                return REFUSED;
            }
            at = skipSpace(at);
            if (byteAt(at) != ',') {
                return byteAt(at) == closing ? at + 1 : REFUSED;
            }
            at = skipSpace(at + 1);
        }
    }

    /** Includes the colon and the white space around it. */
    private int name(int from) {
        int end = byteAt(from) == '"' ? string(from + 1) : REFUSED;
        if (end == REFUSED || end - from > MAX_NAME_BYTES) {
            return REFUSED;
        }
        int colon = skipSpace(end);
        return byteAt(colon) == ':' ? skipSpace(colon + 1) : REFUSED;
    }

    /** Begins after the opening quote. */
    private int string(int from) {
        byte[] bytes = json;
        int at = from;
        while (at < bytes.length) {
            byte next = bytes[at++];
            if (next == '"') {
                return at;
            } else if (next < 0) {
                isAscii = false;
            } else if (next < ' ' || (next == '\\' && "\"\\bfnrt".indexOf(byteAt(at++)) < 0)) {
                return REFUSED;
            }
        }
        return REFUSED;
    }

    private int word(int from, String word) {
        for (int i = 1; i < word.length(); i++) {
            if (byteAt(from + i) != word.charAt(i)) {
                return REFUSED;
            }
        }
        return from + word.length();
    }

    private int number(int from) {
        int first = byteAt(from) == '-' ? from + 1 : from;
        int at = byteAt(first) == '0' ? first + 1 : digits(first);
        if (at != REFUSED && byteAt(at) == '.') {
            at = digits(at + 1);
        }
        if (at != REFUSED && (byteAt(at) == 'e' || byteAt(at) == 'E')) {
            at = digits(byteAt(at + 1) == '+' || byteAt(at + 1) == '-' ? at + 2 : at + 1);
        }
        return at - from > MAX_NUMBER_BYTES ? REFUSED : at;
    }

    private int digits(int from) {
        int at = from;
        while (byteAt(at) >= '0' && byteAt(at) <= '9') {
            at++;
        }
        return at == from ? REFUSED : at;
    }

    private int skipSpace(int from) {
        int at = from;
        while (isSpace(byteAt(at))) {
            hasWhiteSpace = true;
            at++;
        }
        return at;
    }

    private static boolean isSpace(int next) {
        return next <= ' ' && (next == ' ' || next == '\n' || next == '\r' || next == '\t');
    }

    /** Zero, which JSON never has, after the end. */
    private int byteAt(int at) {
        return at < json.length ? json[at] : 0;
    }

    private byte[] stripped() {
        byte[] kept = new byte[json.length];
        int size = 0;
        int at = 0;
        while (at < json.length) {
            int end = json[at] == '"' ? string(at + 1) : at + 1;
            if (!isSpace(json[at])) {
                System.arraycopy(json, at, kept, size, end - at);
                size += end - at;
            }
            at = end;
        }
        return Arrays.copyOf(kept, size);
    }
}

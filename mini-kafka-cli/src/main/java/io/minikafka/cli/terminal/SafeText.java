package io.minikafka.cli.terminal;

import io.minikafka.common.rpc.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Escapes untrusted text for a terminal. Control characters could move the cursor or change the title, and others change the
 * writing direction. They are shown as {@code \n}, {@code \x1b} or {@code \u202e}. All other characters stay.
 */
public final class SafeText {
    private static final int FIRST_WITHOUT_X = 0x100;

    private SafeText() {}

    public static String of(String text) {
        return replaced(text, SafeText::isUnsafe, SafeText::escape);
    }

    /** Decodes UTF-8. If the bytes are not UTF-8, all that are not ASCII are shown as {@code \xff}. */
    public static String of(byte[] bytes) {
        Optional<String> text = Utf8.decode(bytes);
        if (text.isPresent()) {
            return of(text.get());
        }
        String latin = new String(bytes, StandardCharsets.ISO_8859_1);
        return replaced(latin, c -> isUnsafe(c) || c > '~', SafeText::escape);
    }

    /** Escapes JSON without changing its meaning: unsafe characters only occur in strings, where JSON has escapes for them. */
    static String ofJson(String json) {
        return replaced(json, SafeText::isUnsafe, c -> String.format("\\u%04x", c));
    }

    private static String replaced(String text, IntPredicate unsafe, IntFunction<String> escape) {
        if (text.chars().noneMatch(unsafe)) {
            return text;
        }
        StringBuilder safe = new StringBuilder(text.length() + 16);
        text.chars().forEach(c -> {
            if (unsafe.test(c)) {
                safe.append(escape.apply(c));
            } else {
                safe.append((char) c);
            }
        });
        return safe.toString();
    }

    private static boolean isUnsafe(int c) {
        if (Character.isISOControl(c)) {
            return true;
        }
        int type = Character.getType(c);
        return type == Character.FORMAT || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
    }

    private static String escape(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format(c < FIRST_WITHOUT_X ? "\\x%02x" : "\\u%04x", c);
        };
    }
}

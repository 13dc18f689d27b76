package io.minikafka.common.formats;

/**
 * Says, in words for the user, why a schema is invalid or why data does not fit its schema. It has no stack trace, because
 * each record of a topic may cause one.
 */
public class FormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_MESSAGE_CHARS = 1000;

    /** A schema, or all that it refers to, has too many bytes. */
    public static final class TooLarge extends FormatException {
        private static final long serialVersionUID = 1L;

        TooLarge(String message) {
            super(message);
        }
    }

    /** Data may fit its schema, but cannot be turned into JSON, for example because it is beyond a limit. */
    public static final class NoJson extends FormatException {
        private static final long serialVersionUID = 1L;

        public NoJson(String message) {
            super(message);
        }
    }

    /** Leaves out the middle of a long message: libraries quote whole schemas and values. */
    public FormatException(String message) {
        super(shorten(message), null, false, false);
    }

    static String shorten(String text) {
        if (text.length() <= MAX_MESSAGE_CHARS) {
            return text;
        }
        int headEnd = text.offsetByCodePoints(0, MAX_MESSAGE_CHARS / 4);
        int tailStart = text.offsetByCodePoints(text.length(), -MAX_MESSAGE_CHARS / 4);
        return text.substring(0, headEnd) + " ... " + text.substring(tailStart);
    }
}

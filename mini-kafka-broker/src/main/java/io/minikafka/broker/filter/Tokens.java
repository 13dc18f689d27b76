package io.minikafka.broker.filter;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a condition into tokens, and makes the errors that point at one. */
final class Tokens {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\\s*(" + NAME + "|" + Values.NUMBER + "|[=!<>]=|&&|\\|\\||.|\\z)");
    private static final String ESCAPES = "\\\"'nrt";
    private static final String ESCAPED = "\\\"'\n\r\t";
    private static final int SHOWN_CHARS = 30;

    private final String source;
    private final Matcher matcher;
    private String token; // empty at the end; of a text, only its first quote
    private int start;

    Tokens(String source) {
        this.source = source;
        this.matcher = TOKEN.matcher(source);
        moveTo(0);
    }

    private void moveTo(int index) {
        matcher.find(index);
        token = matcher.group(1).isBlank() && matcher.end() == source.length() ? "" : matcher.group(1);
        start = matcher.start(1);
    }

    String peek() {
        return token;
    }

    int position() {
        return start;
    }

    String next() {
        String taken = token;
        moveTo(start + taken.length());
        return taken;
    }

    boolean skip(String wanted) {
        boolean isThere = token.equals(wanted);
        if (isThere) {
            next();
        }
        return isThere;
    }

    void expect(String wanted) {
        if (!skip(wanted)) {
            throw wrong(wanted);
        }
    }

    String name(String allowed) {
        if (!NAME.matcher(token).matches()) {
            throw wrong(allowed);
        }
        return next();
    }

    boolean isText() {
        return token.equals("\"") || token.equals("'");
    }

    /** Takes a text in quotes. */
    String text() {
        if (!isText()) {
            throw wrong("a text in quotes");
        }
        StringBuilder text = new StringBuilder();
        for (int at = start + 1; at < source.length(); at++) {
            char next = source.charAt(at);
            if (next == token.charAt(0)) {
                moveTo(at + 1);
                return text.toString();
            } else if (next != '\\') {
                text.append(next);
            } else if (TextSearch.isUnicodeEscape(source, at)) {
                text.append((char) HexFormat.fromHexDigits(source, at + 2, at + 6));
                at += 5;
            } else if (at + 1 < source.length() && ESCAPES.indexOf(source.charAt(at + 1)) >= 0) {
                text.append(ESCAPED.charAt(ESCAPES.indexOf(source.charAt(++at))));
            } else {
                throw wrong(at, "an unknown escape", "\\\\ \\\" \\' \\n \\r \\t \\uXXXX");
            }
        }
        throw wrong(start, "a text without an end", "a text between two quotes of the same kind");
    }

    /** The error for the current token. */
    BrokerException wrong(String allowed) {
        return wrong(start, token.isEmpty() ? "nothing" : isText() ? "a text" : quoted(token), allowed);
    }

    BrokerException wrong(int at, String what, String allowed) {
        String after = at == 0 ? "" : ", after " + quoted(source.substring(0, at));
        return new BrokerException(
                        ErrorCode.INVALID_PARAMS,
                        "where has " + what + " at column " + (at + 1) + after + "; allowed: " + allowed)
                .with(ErrorDetail.COLUMN, Integer.toString(at + 1));
    }

    /** The end of the text, on one line. */
    static String quoted(String text) {
        boolean isLong = text.codePointCount(0, text.length()) > SHOWN_CHARS;
        String shown = isLong ? "..." + text.substring(text.offsetByCodePoints(text.length(), -SHOWN_CHARS)) : text;
        return '"' + shown.replaceAll("\\p{Cc}", " ") + '"';
    }
}

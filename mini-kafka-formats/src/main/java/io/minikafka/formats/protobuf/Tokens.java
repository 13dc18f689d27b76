package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.minikafka.common.formats.FormatException;
import java.math.BigInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts {@code .proto} text into words, numbers, strings and signs. The token at the end of the text is empty. */
final class Tokens {
    private static final Pattern WORD_OR_NUMBER =
            Pattern.compile("[A-Za-z_]\\w*+|0[xX]\\w*+|(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]\\d++)?\\w*+");
    private static final Pattern INTEGER = Pattern.compile("0[xX]\\p{XDigit}{1,32}|0[0-7]{0,32}|[1-9]\\d{0,32}");

    private final String text;
    private final Violations violations;
    private final Matcher wordOrNumber;
    private int start;
    private String token = "";

    Tokens(String text, Violations violations) {
        this.text = text;
        this.violations = violations;
        this.wordOrNumber = WORD_OR_NUMBER.matcher(text);
        moveTo(text.startsWith("\uFEFF") ? 1 : 0);
    }

    String peek() {
        return token;
    }

    /** The token that comes {@code count} places after the current one. */
    String peek(int count) {
        int current = start;
        for (int i = 0; i < count; i++) {
            next();
        }
        String found = token;
        moveTo(current);
        return found;
    }

    int position() {
        return start;
    }

    String next() {
        String current = token;
        moveTo(start + token.length());
        return current;
    }

    boolean accept(String wanted) {
        return token.equals(wanted) && next().equals(wanted);
    }

    void expect(String wanted) {
        if (!accept(wanted)) {
            throw expected("'" + wanted + "'");
        }
    }

    static boolean isWord(String token) {
        return !token.isEmpty() && (Character.isLetter(token.charAt(0)) || token.charAt(0) == '_');
    }

    boolean atString() {
        return token.startsWith("\"") || token.startsWith("'");
    }

    boolean atInteger() {
        return INTEGER.matcher(token).matches();
    }

    /** Other registries also store names with hyphens. */
    String word() {
        if (!isWord(token)) {
            throw expected("a name");
        }
        int position = start;
        int end = start + token.length();
        while (text.startsWith("-", end)
                && wordOrNumber.region(end + 1, text.length()).lookingAt()) {
            violations.add(
                    () -> error(position, "a name may only have letters, digits and _, but this one has a hyphen"));
            end = wordOrNumber.end();
        }
        moveTo(end);
        return text.substring(position, end);
    }

    /** Words with dots between them, and perhaps one before them. */
    String name() {
        StringBuilder name = new StringBuilder(accept(".") ? "." : "").append(word());
        while (accept(".")) {
            name.append('.').append(word());
        }
        return name.toString();
    }

    /** A word and all up to the angle bracket that closes the one after it, without blanks. */
    String bracketed() {
        StringBuilder all = new StringBuilder(next());
        int depth = 0;
        do {
            if (token.isEmpty()) {
                throw expected("'>'");
            }
            depth += token.equals("<") ? 1 : token.equals(">") ? -1 : 0;
            all.append(next());
        } while (depth > 0);
        return all.toString();
    }

    String number() {
        if (!token.matches("\\.?\\d.*")) {
            throw expected("a number");
        }
        return next();
    }

    BigInteger unsigned() {
        if (!atInteger()) {
            throw expected("a whole number");
        }
        String digits = next();
        boolean hex = digits.regionMatches(true, 0, "0x", 0, 2);
        return hex ? new BigInteger(digits.substring(2), 16) : new BigInteger(digits, digits.startsWith("0") ? 8 : 10);
    }

    /** A number outside of the range is a violation, as long as it fits into an int. */
    int integer(int min, int max) {
        int position = start;
        BigInteger value = accept("-") ? unsigned().negate() : unsigned();
        Supplier<FormatException> outside =
                () -> error(position, "the number " + value + " must be from " + min + " to " + max);
        if (value.bitLength() > 31) {
            throw outside.get();
        }
        if (value.intValue() < min || value.intValue() > max) {
            violations.add(outside);
        }
        return value.intValue();
    }

    /** Strings that follow each other are one string. */
    ByteString string() {
        if (!atString()) {
            throw expected("a string in quotes");
        }
        ByteString value = ByteString.EMPTY;
        while (atString()) {
            try {
                value = value.concat(TextFormat.unescapeBytes(token.substring(1, token.length() - 1)));
            } catch (TextFormat.InvalidEscapeSequenceException e) {
                throw error(start, e.getMessage());
            }
            next();
        }
        return value;
    }

    FormatException expected(String what) {
        String shown = token.length() > 40 ? token.substring(0, 40) + "..." : token;
        return error(
                start, "expected " + what + ", but " + (token.isEmpty() ? "the text ends" : "found '" + shown + "'"));
    }

    FormatException error(int position, String reason) {
        long line = 1 + text.chars().limit(position).filter(c -> c == '\n').count();
        int column = position - text.lastIndexOf('\n', position - 1);
        return new FormatException("line " + line + ", column " + column + ": " + reason);
    }

    void moveTo(int position) {
        start = skipBlanksAndComments(position);
        int end = start;
        if (wordOrNumber.region(start, text.length()).lookingAt()) {
            end = wordOrNumber.end();
            if (end - start > Elements.MAX_NAME_LENGTH) {
                throw error(start, "a name or a number may have at most " + Elements.MAX_NAME_LENGTH + " characters");
            }
        } else if (start < text.length()) {
            char first = text.charAt(start);
            if (first < ' ' || first > '~') {
                throw error(start, "the character U+%04X may only be in a string or a comment".formatted((int) first));
            }
            end = first == '"' || first == '\'' ? endOfString(first) : start + 1;
        }
        token = text.substring(start, end);
    }

    private int endOfString(char quote) {
        for (int i = start + 1; i < text.length() && text.charAt(i) != '\n'; i += text.charAt(i) == '\\' ? 2 : 1) {
            if (text.charAt(i) == quote) {
                return i + 1;
            }
        }
        throw error(start, "the string does not end in its line");
    }

    private int skipBlanksAndComments(int from) {
        int at = from;
        while (at < text.length()) {
            if (" \t\n\r\f\013".indexOf(text.charAt(at)) >= 0) {
                at++;
            } else if (text.startsWith("//", at)) {
                int end = text.indexOf('\n', at);
                at = end < 0 ? text.length() : end;
            } else if (text.startsWith("/*", at)) {
                int end = text.indexOf("*/", at + 2);
                if (end < 0) {
                    throw error(at, "the comment does not end");
                }
                at = end + 2;
            } else {
                break;
            }
        }
        return at;
    }
}

package io.minikafka.broker.group.model;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.regex.Matcher;

/**
 * Compiles the regular expressions of clients. They have the syntax of RE2, whose matching time is linear in the length of the text.
 * RE2/J has no limits of its own: it writes all repeats out, and recurses along the longest path through the result.
 */
public final class ClientRegex {
    private static final int MAX_CHARS = Short.MAX_VALUE; // as any string in Kafka's protocol
    private static final int MAX_SIZE = 50_000;
    private static final int MAX_PATH = 1_200;
    private static final int SIZE_OF_A_SET = 10; // a name keeps many of them busy at once, but few literals

    private static final String CHAR = "(?:\\\\x(?:\\{\\w*}|..)|\\\\[0-7]{1,3}|\\\\.|[^\\]])";
    private static final String SET = "\\\\[dDsSwW]|\\\\[pP](?:\\{[\\w^]*}|.)";
    private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile(
            """
              (?<nothing> \\(\\?[a-zA-Z-]*\\) ) | \\\\Q(?<quoted>.*?)(?:\\\\E|\\z) | \\{(?:\\d+,)?(?<count>\\d{1,4}),?}
            | \\((?:\\?P?<\\w+>|\\?[a-zA-Z-]*:)? | (?<set> \\[\\^?(?:](?:-%1$s)?)?(?:\\[:\\^?\\w+:]|%2$s|%1$s(?:-%1$s)?)*+]? | %2$s | \\. ) | %1$s | .
            """.formatted(CHAR, SET), java.util.regex.Pattern.COMMENTS | java.util.regex.Pattern.DOTALL);

    /** The elements of a part with its repeats written out: all, and those on its longest path. */
    private record Cost(int size, int path) {}

    private ClientRegex() {}

    /**
     * Compiles an expression that a client has sent.
     *
     * @throws BrokerException INVALID_REGULAR_EXPRESSION
     */
    public static Pattern compile(String text) {
        if (text.length() > MAX_CHARS) {
            throw refused(text, "has " + text.length() + " characters; allowed: " + MAX_CHARS);
        }
        measure(text, TOKEN.matcher(text), 0);
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw refused(text, "is no regular expression of RE2: " + e.getDescription());
        }
    }

    /** Reads to the end of the current group. Successive parts add up, and only nested repeats multiply. */
    private static Cost measure(String text, Matcher tokens, int nesting) {
        int size = 0;
        int path = 0; // of the current alternative
        int longest = 0;
        int bars = 0;
        Cost last = new Cost(0, 0);
        while (size <= MAX_SIZE && 2 * nesting + bars + longest <= MAX_PATH) {
            if (!tokens.find() || tokens.group().equals(")")) {
                return new Cost(size + 2, bars + longest + 2);
            }
            String token = tokens.group();
            if (token.equals("|")) {
                bars++;
                size++;
                path = 0;
            } else if (tokens.group("nothing") == null && !"".equals(tokens.group("quoted"))) {
                int times = tokens.group("count") == null ? 1 : Math.max(1, Integer.parseInt(tokens.group("count")));
                if (tokens.group("count") != null || "*+?".contains(token)) {
                    size -= last.size;
                    path -= last.path;
                    last = new Cost(last.size * times + 1, last.path * times + 1);
                } else {
                    int atoms = tokens.group("quoted") == null ? 1 : token.length();
                    int weight = tokens.group("set") == null ? atoms : SIZE_OF_A_SET;
                    last = token.startsWith("(") ? measure(text, tokens, nesting + 1) : new Cost(weight, atoms);
                }
                size += last.size;
                path += last.path;
                longest = Math.max(longest, path);
            }
        }
        throw refused(
                text,
                "is too large; allowed, with its repeats written out: " + MAX_SIZE
                        + " elements, where a dot or class counts as " + SIZE_OF_A_SET + ", and " + MAX_PATH
                        + " for the number of alternatives plus the length of the longest");
    }

    private static BrokerException refused(String text, String why) {
        return new BrokerException(
                ErrorCode.INVALID_REGULAR_EXPRESSION, "\"" + RequestChecks.oneLine(text) + "\" " + why);
    }
}

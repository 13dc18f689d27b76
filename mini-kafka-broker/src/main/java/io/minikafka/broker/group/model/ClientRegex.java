package io.minikafka.broker.group.model;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * Compiles the regular expressions of clients. They have the syntax of RE2: its matching time is linear in the length of the
 * text, so no expression can block a thread.
 */
public final class ClientRegex {
    private static final int MAX_CHARS = 1000;

    /** Repeats are written out when the expression is compiled: nested ones would fill the heap. */
    private static final int MAX_WRITTEN_OUT = 10_000;

    /**
     * Matching takes longer the larger the compiled program is, and its recursion goes as deep: with ten thousand instructions the
     * stack overflows.
     */
    private static final int MAX_PROGRAM = 500;

    private static final Pattern REPEAT = Pattern.compile("\\{(?:[0-9]*,)?([0-9]{1,4})");

    private ClientRegex() {}

    /**
     * Compiles an expression that a client has sent.
     *
     * @throws BrokerException INVALID_REGULAR_EXPRESSION
     */
    public static Pattern compile(String text) {
        if (text.length() > MAX_CHARS) {
            throw new BrokerException(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "the regular expression has " + text.length() + " characters; allowed: " + MAX_CHARS);
        }
        if (writtenOut(text) > MAX_WRITTEN_OUT) {
            throw new BrokerException(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "the repeats in \"" + RequestChecks.oneLine(text)
                            + "\" are too many: its length, times the number of" + " each repeat, may be "
                            + MAX_WRITTEN_OUT);
        }
        try {
            Pattern compiled = Pattern.compile(text);
            if (compiled.programSize() > MAX_PROGRAM) {
                throw new BrokerException(
                        ErrorCode.INVALID_REGULAR_EXPRESSION,
                        "\"" + RequestChecks.oneLine(text) + "\" is too expensive to match: it has "
                                + compiled.programSize() + " steps; allowed: " + MAX_PROGRAM);
            }
            return compiled;
        } catch (PatternSyntaxException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "\"" + RequestChecks.oneLine(text) + "\" is no regular expression of RE2: " + e.getDescription(),
                    e);
        }
    }

    /** The greatest length that it may have with all repeats written out. */
    private static long writtenOut(String text) {
        long length = text.length();
        Matcher repeats = REPEAT.matcher(text);
        while (length <= MAX_WRITTEN_OUT && repeats.find()) {
            length *= Math.max(1, Integer.parseInt(repeats.group(1)));
        }
        return length;
    }
}

package io.minikafka.consumer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression in RE2 syntax that matches whole topic names. Unlike in Kafka, the consumer evaluates it, in the
 * same way as a {@link Pattern}. Immutable; equal by value.
 */
@NullMarked
public final class SubscriptionPattern {
    private static final Pattern NAMED_GROUP = Pattern.compile("\\(\\?P?<\\w+>");
    private static final List<String> POSIX_CLASSES = List.of(
            "Alnum", "Alpha", "ASCII", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper",
            "XDigit");

    private final String pattern;

    /** Does not check the syntax. {@code poll} throws INVALID_REGULAR_EXPRESSION if it is wrong. */
    public SubscriptionPattern(String pattern) {
        this.pattern = Objects.requireNonNull(pattern, "pattern");
    }

    /** The expression as it was given. */
    public String pattern() {
        return pattern;
    }

    /** Translates named groups and POSIX classes, which Java spells differently. */
    Pattern compile() {
        String translated = NAMED_GROUP
                .matcher(pattern)
                .replaceAll("(")
                .replace("[:word:]", "\\w")
                .replace("[:^word:]", "\\W");
        for (String name : POSIX_CLASSES) {
            String posix = name.toLowerCase(Locale.ROOT);
            translated = translated
                    .replace("[:" + posix + ":]", "\\p{" + name + "}")
                    .replace("[:^" + posix + ":]", "\\P{" + name + "}");
        }
        try {
            return Pattern.compile(translated);
        } catch (PatternSyntaxException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "the pattern \"" + pattern + "\" is not a regular expression: " + e.getDescription(),
                    e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubscriptionPattern && pattern.equals(((SubscriptionPattern) other).pattern);
    }

    @Override
    public int hashCode() {
        return pattern.hashCode();
    }

    @Override
    public String toString() {
        return pattern;
    }
}

package io.minikafka.common.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Parses the text of a setting, and says what is allowed: in errors and in {@code docs/reference/settings.md}. */
public final class Parser<T> {
    private final String type;
    private final String allowed;
    private final Function<String, T> function;

    /** {@code function} throws an {@link IllegalArgumentException} for a wrong value. Its message is not shown. */
    public Parser(String allowed, Function<String, T> function) {
        this("string", allowed, function);
    }

    private Parser(String type, String allowed, Function<String, T> function) {
        this.type = type;
        this.allowed = allowed;
        this.function = function;
    }

    public String allowed() {
        return allowed;
    }

    String type() {
        return type;
    }

    T parse(String text) {
        return function.apply(text);
    }

    public static Parser<Integer> int32(int min, int max) {
        return number("int", "integer", Integer::valueOf, min, max);
    }

    /** A number in a range, or one special value outside of it. */
    public static Parser<Integer> int32Or(int alone, int min, int max) {
        Parser<Integer> range = int32(min, max);
        String other = Integer.toString(alone);
        return new Parser<>(
                "int",
                range.allowed + ", or " + other,
                text -> text.equals(other) ? Integer.valueOf(text) : range.parse(text));
    }

    public static Parser<Long> int64(long min, long max) {
        return number("long", "integer", Long::valueOf, min, max);
    }

    /** Also accepts the empty text, as the default of a value that the program chooses itself. */
    public Parser<Optional<T>> optional() {
        return new Parser<>(type, allowed, text -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text)));
    }

    /** A number that may have a fraction. NaN is not allowed. */
    public static Parser<Double> float64(double min, double max) {
        return number("double", "number", Double::valueOf, min, max);
    }

    public static Parser<Boolean> bool() {
        return new Parser<>("boolean", "true or false", text -> {
            String lower = text.toLowerCase(Locale.ROOT);
            if (lower.equals("true") || lower.equals("false")) {
                return lower.equals("true");
            }
            throw new IllegalArgumentException(text);
        });
    }

    public static Parser<String> text() {
        return new Parser<>("text", Function.identity());
    }

    /** A text with at least one character that is not white space. */
    public static Parser<String> word() {
        return new Parser<>("text that is not empty", text -> {
            if (text.isBlank()) {
                throw new IllegalArgumentException(text);
            }
            return text;
        });
    }

    /** A text that is never shown again. */
    public static Parser<Secret> secret() {
        return new Parser<>(Key.SECRET, "text", Secret::new);
    }

    public static Parser<String> oneOf(String... values) {
        return oneOf(String::equals, values);
    }

    /** Accepts upper and lower case, and returns the value as it is written here. */
    public static Parser<String> oneOfInAnyCase(String... values) {
        return oneOf(String::equalsIgnoreCase, values);
    }

    private static Parser<String> oneOf(BiPredicate<String, String> isSame, String[] values) {
        return new Parser<>(
                "one of " + String.join(", ", values),
                text -> Arrays.stream(values)
                        .filter(value -> isSame.test(value, text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(text)));
    }

    /** A comma-separated list with at least one element. */
    public static <T> Parser<List<T>> listOf(Parser<T> element) {
        return new Parser<>("list", "comma-separated list, each: " + element.allowed(), text -> {
            List<T> list = elements(text, element);
            if (list.isEmpty()) {
                throw new IllegalArgumentException(text);
            }
            return list;
        });
    }

    /** A comma-separated list that may be empty. */
    public static <T> Parser<List<T>> anyNumberOf(Parser<T> element) {
        return new Parser<>(
                "list",
                "comma-separated list (may be empty), each: " + element.allowed(),
                text -> elements(text, element));
    }

    private static <T> List<T> elements(String text, Parser<T> element) {
        List<T> list = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            String value = part.trim();
            if (!value.isEmpty()) {
                list.add(element.parse(value));
            }
        }
        return List.copyOf(list);
    }

    private static <N extends Comparable<N>> Parser<N> number(
            String type, String what, Function<String, N> function, N min, N max) {
        return new Parser<>(type, what + " from " + min + " to " + max, text -> {
            N value = function.apply(text);
            if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
                throw new IllegalArgumentException(text);
            }
            return value;
        });
    }
}

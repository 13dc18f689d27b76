package io.minikafka.broker.filter;

import io.minikafka.common.config.TimeText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the values of a condition compare. A value is a {@code String}, {@code Long}, {@code BigDecimal}, {@code Boolean},
 * {@code Instant}, {@code List}, {@code Map} or {@link #NULL}, or null if it is missing. A text takes the type of what it is compared
 * with: keys and headers are texts, and so are times and Protobuf's 64-bit numbers in JSON.
 */
final class Values {
    /** JSON's null. */
    static final Object NULL = new Object();

    static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,100}(?:\\.[0-9]{1,100})?(?:[eE][+-]?[0-9]{1,4})?");

    private static final Pattern LONG = Pattern.compile("-?[0-9]{1,18}");

    /** What it costs to read a text as a number or a time, or to compare two decimals. */
    private static final int CONVERSION_STEPS = 100;

    private static final Optional<ZoneId> UTC = Optional.of(ZoneOffset.UTC);

    private Values() {}

    static boolean areEqual(Object left, Object right, Candidate record) {
        if (left == null || left == NULL) {
            return right == null || right == NULL;
        }
        Integer sign = compare(left, right, record);
        return sign != null && sign == 0;
    }

    /** Whether it is an element of a list, or the name of a field. */
    static boolean isIn(Object one, Object all, Candidate record) {
        Collection<?> elements =
                all instanceof Map<?, ?> map ? map.keySet() : all instanceof List<?> list ? list : List.of();
        for (Object element : elements) {
            record.work(1);
            if (areEqual(one, element, record)) {
                return true;
            }
        }
        return false;
    }

    /** As {@code compareTo}; null if the two cannot be compared. */
    static Integer compare(Object left, Object right, Candidate record) {
        if (left instanceof Long a && right instanceof Long b) {
            return a.compareTo(b);
        }
        if (left instanceof String a && right instanceof String b) {
            record.read(a);
            record.read(b);
            return record.matchCase ? a.compareTo(b) : TextSearch.fold(a).compareTo(TextSearch.fold(b));
        }
        if (left instanceof Boolean || right instanceof Boolean) {
            return truth(left) instanceof Boolean a && truth(right) instanceof Boolean b ? a.compareTo(b) : null;
        }
        record.work(CONVERSION_STEPS);
        Integer sign = compareConverted(left, right);
        if (sign == null && left != null && left != NULL && right != null && right != NULL) {
            record.noteIncomparable();
        }
        return sign;
    }

    private static Integer compareConverted(Object left, Object right) {
        if (left instanceof Instant || right instanceof Instant) {
            return time(left) instanceof Instant a && time(right) instanceof Instant b ? a.compareTo(b) : null;
        }
        return decimal(left) instanceof BigDecimal a && decimal(right) instanceof BigDecimal b ? a.compareTo(b) : null;
    }

    /** The characters of a text, or the elements of a list or an object; otherwise null. */
    static Object size(Object value, Candidate record) {
        if (value instanceof String text) {
            return (long) record.read(text).codePointCount(0, text.length());
        }
        if (value instanceof List<?> list) {
            return (long) list.size();
        }
        return value instanceof Map<?, ?> map ? (Object) (long) map.size() : null;
    }

    /** Null if the text is no number. */
    static Object number(String text) {
        if (LONG.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /**
     * A text without a zone is in UTC. A whole number whose digits do not show its unit counts milliseconds. Null if the value is no time.
     */
    static Object time(Object value) {
        if (value instanceof String text) {
            Object number = number(text);
            return number != null ? time(number) : TimeText.instantOf(text, UTC).orElse(null);
        }
        if (value instanceof Number) {
            return TimeText.since1970(value.toString())
                    .orElse(value instanceof Long ms ? Instant.ofEpochMilli(ms) : null);
        }
        return value;
    }

    private static Object decimal(Object value) {
        Object number = value instanceof String text ? number(text) : value;
        return number instanceof Long whole ? BigDecimal.valueOf(whole) : number;
    }

    private static Object truth(Object value) {
        return "true".equals(value) || "false".equals(value) ? (Object) "true".equals(value) : value;
    }
}

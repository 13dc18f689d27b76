package io.minikafka.common;

import io.minikafka.common.config.DurationText;
import io.minikafka.common.config.TimeText;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the time of a job's first delivery from a header, for the broker and the commands. It rounds up, and never guesses. */
public final class DueTime {
    /** The due time of a job that need not wait. */
    public static final long NOW = 0;

    private static final long DAY_MS = 86_400_000;
    private static final long MAX_DELAY_DAYS = 3660;
    private static final int MAX_BYTES = 64;

    /** The end of the year 9999. Later times are cut to it, so that sums cannot overflow. */
    private static final long LATEST_MS = 253_402_300_800_000L;

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d+)?([eE]\\+?\\d+)?");
    private static final Pattern BASIC_TIME = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)");
    private static final Pattern ISO_DURATION = Pattern.compile(
            "P(?=.)(?:(\\d{1,4})Y)?(?:(\\d{1,4})M)?(?:#W)?(?:#D)?(?:T(?=.)(?:#H)?(?:#M)?(?:#S)?)?"
                    .replace("#", "(-?\\d+(?:[.,]\\d+)?)"),
            Pattern.CASE_INSENSITIVE);

    /** The units of the groups of {@link #ISO_DURATION} that follow the years and the months. */
    private static final long[] UNIT_MS = {7 * DAY_MS, DAY_MS, 3_600_000, 60_000, 1_000};

    private DueTime() {}

    /** Whether the header is {@link QueueHeaders#DELAY} or {@link QueueHeaders#DELIVER_AT}, in any case. */
    public static boolean isSetBy(Header header) {
        return isDelay(header) || header.key().equalsIgnoreCase(QueueHeaders.DELIVER_AT);
    }

    public static boolean isDelay(Header header) {
        return header.key().equalsIgnoreCase(QueueHeaders.DELAY);
    }

    /**
     * Returns milliseconds since 1970, or {@link #NOW}.
     *
     * @param timestampMs the time from which a delay counts
     * @throws IllegalArgumentException if the value cannot be read; the message has the value and what is allowed
     */
    public static long of(Header header, long timestampMs) {
        byte[] value = header.value() == null ? new byte[0] : header.value();
        String text = value.length > MAX_BYTES
                ? new String(value, 0, MAX_BYTES, StandardCharsets.UTF_8) + "..."
                : new String(value, StandardCharsets.UTF_8).strip();
        if (text.isEmpty()) {
            return NOW;
        }
        long fromMs = within(timestampMs);
        Optional<Long> dueMs = isDelay(header)
                ? delayMs(text, fromMs)
                        .filter(ms -> ms <= MAX_DELAY_DAYS * DAY_MS)
                        .map(ms -> ms <= 0 ? NOW : fromMs + ms)
                : timeMs(text).map(DueTime::within);
        return dueMs.orElseThrow(
                () -> new IllegalArgumentException(
                        header.key() + " is '"
                                + text.replaceAll("\\p{Cntrl}", "?") + "', which a queue cannot read; allowed: "
                                + (isDelay(header)
                                        ? "milliseconds, or a duration such as 90s or PT1H, up to " + MAX_DELAY_DAYS
                                                + "d"
                                        : "milliseconds since 1970 (13 digits, not seconds), or a time with its zone, such as 2030-01-31T12:00:00Z")));
    }

    private static Optional<Long> delayMs(String text, long fromMs) {
        return number(text)
                .or(() -> DurationText.parse(text).map(delay -> delay.toMillis()))
                .or(() -> Optional.of(ISO_DURATION.matcher(text))
                        .filter(Matcher::matches)
                        .map(parts -> isoMs(parts, fromMs)));
    }

    /** Years and months are those of the calendar, in UTC. */
    private static long isoMs(Matcher parts, long fromMs) {
        long months = (long) (12 * part(parts, 1) + part(parts, 2));
        Instant later = Instant.ofEpochMilli(fromMs)
                .atOffset(ZoneOffset.UTC)
                .plusMonths(months)
                .toInstant();
        double ms = (double) (later.toEpochMilli() - fromMs);
        for (int i = 0; i < UNIT_MS.length; i++) {
            ms += part(parts, 3 + i) * UNIT_MS[i];
        }
        return (long) Math.ceil(ms);
    }

    private static double part(Matcher parts, int group) {
        return parts.group(group) == null
                ? 0
                : Double.parseDouble(parts.group(group).replace(',', '.'));
    }

    /** A positive number of other than 13 digits is in another unit, or is a delay or a date. */
    private static Optional<Long> timeMs(String text) {
        return number(text)
                .filter(ms -> ms <= 0 || Long.toString(ms).length() == 13)
                .or(() -> TimeText.instantOf(
                                BASIC_TIME.matcher(text).replaceFirst("$1-$2-$3T$4:$5:$6"), Optional.empty())
                        .map(time -> time.plusNanos(999_999).toEpochMilli()));
    }

    private static Optional<Long> number(String text) {
        return NUMBER.matcher(text).matches()
                ? Optional.of((long) Math.ceil(Double.parseDouble(text)))
                : Optional.empty();
    }

    private static long within(long timeMs) {
        return Math.max(NOW, Math.min(timeMs, LATEST_MS));
    }
}

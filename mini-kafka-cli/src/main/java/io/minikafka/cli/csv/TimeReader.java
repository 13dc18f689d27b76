package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the times in a file. It takes their zone, and the order of day and month, only from the text or from the user.
 *
 * @param zone of times that name none
 * @param order of dates that end with the year
 */
public record TimeReader(Optional<ZoneId> zone, Optional<DateOrder> order) {
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)[-./](\\d\\d?)[-./](\\d{4}),?( .*|)");

    private static final Pattern YEAR_FIRST_WITH_SLASHES = Pattern.compile("(\\d{4})/(\\d\\d)/(\\d\\d)([ T].*|)");

    /** Whether the day or the month comes first. */
    public enum DateOrder {
        DMY,
        MDY
    }

    /** Reads a time. {@code what} begins the message if the text is refused. */
    public Instant instant(String text, Supplier<String> what) {
        String time = withYearFirst(text, what);
        return TimeText.since1970(time)
                .or(() -> TimeText.instantOf(time, zone))
                .orElseThrow(() -> refusal(time, what.get()));
    }

    /** Reads the timestamp of a record. */
    public long timestampMs(String text, Supplier<String> what) {
        long timestampMs = instant(text, what).toEpochMilli();
        if (timestampMs < 0) {
            throw CliException.usage(what.get(), "allowed for a timestamp: times from 1970 on");
        }
        return timestampMs;
    }

    /** Gives a date the form of ISO 8601. Returns a text of any other form as it is. */
    String withYearFirst(String text, Supplier<String> what) {
        Matcher slashed = YEAR_FIRST_WITH_SLASHES.matcher(text.strip());
        if (slashed.matches()) {
            return slashed.replaceFirst("$1-$2-$3$4");
        }
        Matcher date = YEAR_LAST.matcher(text.strip());
        if (!date.matches()) {
            return text.strip();
        }
        boolean isDayFirst = order.orElseThrow(() -> CliException.usage(
                        what.get() + ", and such dates may begin with the day or with the month",
                        "--date-order dmy or mdy says which"))
                == DateOrder.DMY;
        return date.group(3) + "-" + twoDigits(date.group(isDayFirst ? 2 : 1)) + "-"
                + twoDigits(date.group(isDayFirst ? 1 : 2)) + date.group(4);
    }

    private static String twoDigits(String number) {
        return number.length() == 1 ? "0" + number : number;
    }

    private static CliException refusal(String time, String what) {
        return TimeText.instantOf(time, Optional.of(ZoneOffset.UTC)).isPresent()
                ? CliException.usage(
                        what + ", which has no time zone", "--time-zone names it, such as UTC or Europe/Paris")
                : CliException.usage(
                        what + ", which is not a certain time"
                                + TimeText.parse(time)
                                        .map(TimeText::adviceForInstant)
                                        .orElse(""),
                        "allowed: a time such as 2026-01-31T12:00:00Z, or the seconds or milliseconds since 1970 with 10 or 13 digits");
    }
}

package io.minikafka.common.config;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A date with a time, as ISO 8601, databases and the command {@code date} write it. Nothing is taken from this machine: neither a time zone
 * nor a language. Commands, conditions, routes and schemas all read times with this class.
 */
public final class TimeText {
    private static final int MAX_CHARS = 80;
    private static final Pattern DATE = Pattern.compile("\\d{4}[-/]\\d\\d[-/]\\d\\d");
    private static final Pattern SINCE_1970 = Pattern.compile("([1-9]\\d{9})((?:\\d{3}){0,3})(?:\\.(\\d{1,9}))?");
    private static final List<String> MONTHS =
            List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ", -1));
    private static final Set<String> UTC = Set.of("Z", "UT", "UTC", "GMT");

    private static final String WEEKDAY = "(?:(?<weekday>[A-Z]{3}),? )?";
    private static final String YEAR = "(?<year>\\d{4})";
    private static final String MONTH = "(?<month>[A-Z]{3})";
    private static final String DAY = " ?(?<day>\\d\\d?)";
    private static final String TIME =
            "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
                    + "(?: (?<half>[AP]M))?(?: ?(?<zone>[+-]\\d\\d(?:\\d\\d|(?::\\d\\d){1,2})?|[A-Z]{1,5}))?";
    private static final List<Pattern> FORMS = Stream.of(
                    WEEKDAY + YEAR + "[-/](?<month>\\d\\d)[-/](?<day>\\d\\d)[T ]" + TIME,
                    WEEKDAY + DAY + " " + MONTH + " " + YEAR + " " + TIME,
                    WEEKDAY + MONTH + " " + DAY + " " + TIME + " " + YEAR,
                    WEEKDAY + DAY + " " + MONTH + " " + TIME + " " + YEAR)
            .map(Pattern::compile)
            .collect(Collectors.toUnmodifiableList());

    private final LocalDateTime local;
    private final String zone;

    private TimeText(LocalDateTime local, String zone) {
        this.local = local;
        this.zone = zone;
    }

    /**
     * Reads a time, or a date, which means its midnight. Empty if the text is neither.
     *
     * @param assumed the zone of a text that names none; without it, such a text is no time
     */
    public static Optional<Instant> instantOf(String text, Optional<ZoneId> assumed) {
        if (text.length() > MAX_CHARS) {
            return Optional.empty();
        }
        String stripped = text.strip();
        Optional<TimeText> time = parse(DATE.matcher(stripped).matches() ? stripped + "T00:00" : stripped);
        if (time.isEmpty()) {
            return inRareIsoForm(stripped);
        }
        return time.get().zone.isEmpty()
                ? assumed.map(zone -> time.get().local.atZone(zone).toInstant())
                : time.get().instant();
    }

    /** As {@link #instantOf}, but also reads an age such as {@code 30m}, which counts back from {@code now}. */
    public static Optional<Instant> instantOrAge(String text, Optional<ZoneId> assumed, Instant now) {
        return DurationText.parse(text).map(now::minus).or(() -> instantOf(text, assumed));
    }

    /**
     * Reads seconds, milliseconds, microseconds or nanoseconds since 1970. From 2001 to 2286 these have 10, 13, 16 and 19 digits. Empty for
     * any other number, whose unit cannot be known.
     */
    public static Optional<Instant> since1970(String number) {
        Matcher parts = SINCE_1970.matcher(number);
        return parts.matches()
                ? Optional.of(Instant.ofEpochSecond(
                        Long.parseLong(parts.group(1)),
                        nanos(parts.group(2) + Objects.requireNonNullElse(parts.group(3), ""))))
                : Optional.empty();
    }

    /** Empty if the text has another form, or names a day or a time that does not exist. */
    public static Optional<TimeText> parse(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        try {
            return FORMS.stream()
                    .map(form -> form.matcher(upper))
                    .filter(Matcher::matches)
                    .findFirst()
                    .map(parts -> new TimeText(local(parts), Objects.requireNonNullElse(parts.group("zone"), "")));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The date and time as they are written. */
    public LocalDateTime local() {
        return local;
    }

    /** An offset or an abbreviation in upper case; empty if the text has none. */
    public String zone() {
        return zone;
    }

    /** Empty unless the zone is an offset or UTC. Other abbreviations are not unique: IST is used in India, Ireland and Israel. */
    public Optional<Instant> instant() {
        try {
            return Optional.of(local.toInstant(UTC.contains(zone) ? ZoneOffset.UTC : ZoneOffset.of(zone)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Says what to write if the time is no {@link #instant}, as a part of a message that begins with a semicolon. Otherwise it is empty. */
    public String adviceForInstant() {
        if (instant().isPresent()) {
            return "";
        }
        return zone.isEmpty()
                ? "; it has no offset, so add Z if it is in UTC, or else its offset, such as +01:00"
                : "; " + zone
                        + " does not name one offset for certain, so write the offset in its place, such as +01:00";
    }

    /** With a region in brackets, a year with a sign, a leap second, or 24:00:00. */
    private static Optional<Instant> inRareIsoForm(String text) {
        if (!text.contains(":")) {
            return Optional.empty();
        }
        try {
            Instant time = text.endsWith("]") ? ZonedDateTime.parse(text).toInstant() : Instant.parse(text);
            return Math.abs(time.getEpochSecond()) < Long.MAX_VALUE / 1000 ? Optional.of(time) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static int nanos(String fraction) {
        return Integer.parseInt((fraction + "000000000").substring(0, 9));
    }

    private static LocalDateTime local(Matcher parts) {
        String month = parts.group("month");
        LocalDateTime local = LocalDateTime.of(
                Integer.parseInt(parts.group("year")),
                Character.isDigit(month.charAt(0)) ? Integer.parseInt(month) : MONTHS.indexOf(month) + 1,
                Integer.parseInt(parts.group("day")),
                hour(Integer.parseInt(parts.group("hour")), parts.group("half")),
                Integer.parseInt(parts.group("minute")),
                Integer.parseInt(Objects.requireNonNullElse(parts.group("second"), "0")),
                nanos(Objects.requireNonNullElse(parts.group("fraction"), "")));
        String weekday = parts.group("weekday");
        if (weekday != null && !local.getDayOfWeek().name().startsWith(weekday)) {
            throw new DateTimeException("the date is no " + weekday);
        }
        return local;
    }

    /** @param half AM, PM, or null for a clock with 24 hours */
    private static int hour(int shown, String half) {
        if (half == null) {
            return shown;
        }
        if (shown < 1 || shown > 12) {
            throw new DateTimeException("no hour is " + shown + " " + half);
        }
        return shown % 12 + (half.equals("PM") ? 12 : 0);
    }
}

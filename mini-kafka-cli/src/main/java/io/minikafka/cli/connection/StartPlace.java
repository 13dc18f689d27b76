package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.TimeText;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;

/** A place in a log as users write it. {@code GET /topics/{t}/stream} accepts the same forms. */
public record StartPlace(Kind kind, long number) {
    /** The meaning of {@link #number}. */
    public enum Kind {
        EARLIEST,
        LATEST,
        OFFSET,
        /** Milliseconds since the epoch. */
        TIME
    }

    public static final StartPlace LATEST = new StartPlace(Kind.LATEST, 0);

    /** For help texts. */
    public static final String FORMS = "earliest, latest, an offset such as 42, a time such as 2026-01-31T12:00:00Z,"
            + " 2026-01-31T12:00 or 2026-01-31 (in the time zone of this machine), or an age such as 90s, 30m, 2h, 7d";

    /**
     * Parses a place.
     *
     * @param option named in the error
     * @throws CliException if the text has none of the {@link #FORMS}
     */
    public static StartPlace parse(String option, String text, InstantSource clock, ZoneId zone) {
        if (text.equals("earliest") || text.equals("latest")) {
            return text.equals("latest") ? LATEST : new StartPlace(Kind.EARLIEST, 0);
        }
        if (text.matches("[0-9]{1,18}")) {
            return new StartPlace(Kind.OFFSET, Long.parseLong(text));
        }
        return parseTime(text, clock, zone)
                .orElseThrow(() -> CliException.usage(option + " is '" + text + "'", "allowed: " + FORMS));
    }

    /** Parses a place by the clock and the time zone of this machine. */
    public static StartPlace parse(String option, String text) {
        return parse(option, text, InstantSource.system(), ZoneId.systemDefault());
    }

    /** Empty unless the text is a time or an age. */
    public static Optional<StartPlace> parseTime(String text, InstantSource clock, ZoneId zone) {
        return TimeText.instantOrAge(text, Optional.of(zone), clock.instant()).map(StartPlace::time);
    }

    /** Empty unless the place is a time. */
    public OptionalLong timeMs() {
        return kind == Kind.TIME ? OptionalLong.of(number) : OptionalLong.empty();
    }

    private static StartPlace time(Instant instant) {
        return new StartPlace(Kind.TIME, Math.max(0, instant.toEpochMilli()));
    }

    /** As the end of a range: no record from this offset on belongs to it. */
    public long offsetLimit() {
        return kind == Kind.OFFSET ? number : Long.MAX_VALUE;
    }
}

package io.minikafka.consumer;

import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.config.Parser;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.OptionalLong;

/** A value of {@code auto.offset.reset}. Immutable. */
final class OffsetReset {
    static final Parser<String> PARSER = new Parser<>(
            "one of latest, earliest, none, or by_duration: with an ISO 8601 duration, such as by_duration:PT1H",
            text -> new OffsetReset(text).toString());

    private static final String BY_DURATION = "by_duration:";

    private final String text;
    private final long ageMs; // only for by_duration

    /** @throws IllegalArgumentException if the text is not allowed */
    OffsetReset(String text) {
        this.text = text;
        this.ageMs = List.of("latest", "earliest", "none").contains(text) ? 0 : parseAgeMs(text);
    }

    private static long parseAgeMs(String text) {
        try {
            long ms = text.startsWith(BY_DURATION)
                    ? Duration.parse(text.substring(BY_DURATION.length())).toMillis()
                    : -1;
            if (ms < 0) {
                throw new IllegalArgumentException(text);
            }
            return ms;
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    /** The timestamp for {@link ListOffsets}; empty for {@code none}. */
    OptionalLong timestamp(long nowMs) {
        switch (text) {
            case "earliest":
                return OptionalLong.of(ListOffsets.EARLIEST);
            case "latest":
                return OptionalLong.of(ListOffsets.LATEST);
            case "none":
                return OptionalLong.empty();
            default:
                return OptionalLong.of(Math.max(0, nowMs - ageMs));
        }
    }

    @Override
    public String toString() {
        return text;
    }
}

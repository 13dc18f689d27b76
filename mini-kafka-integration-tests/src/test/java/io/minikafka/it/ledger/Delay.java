package io.minikafka.it.ledger;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;

/** The ways in which producers write that a job is due in three days, and what the manual makes of each. */
enum Delay {
    MILLISECONDS,
    WITH_UNIT,
    ISO_DURATION,
    WORDS,
    EPOCH_MILLISECONDS,
    ISO_TIME,
    EPOCH_SECONDS,
    TIME_WITHOUT_ZONE;

    static final long UNREADABLE = Long.MAX_VALUE;

    private static final String AFTER = "x-delay";
    private static final String AT = "x-deliver-at";
    private static final Duration LENGTH = Duration.ofDays(3);

    Map.Entry<String, String> header(Instant now) {
        Instant due = now.plus(LENGTH);
        return switch (this) {
            case MILLISECONDS -> Map.entry(AFTER, Long.toString(LENGTH.toMillis()));
            case WITH_UNIT -> Map.entry(AFTER, LENGTH.toDays() + "d");
            case ISO_DURATION -> Map.entry(AFTER, LENGTH.toString());
            case WORDS -> Map.entry(AFTER, "in a few days");
            case EPOCH_MILLISECONDS -> Map.entry(AT, Long.toString(due.toEpochMilli()));
            case ISO_TIME -> Map.entry(AT, due.toString());
            case EPOCH_SECONDS -> Map.entry(AT, Long.toString(due.getEpochSecond()));
            case TIME_WITHOUT_ZONE ->
                Map.entry(AT, LocalDateTime.ofInstant(due, ZoneOffset.UTC).toString());
        };
    }

    /** When a record with these headers is due. Copies keep the headers and the timestamp, and redriven jobs have no delay. */
    static long dueMs(Map<String, String> headers, long writtenMs) {
        String text = headers.getOrDefault(AFTER, headers.get(AT));
        if (text == null) {
            return 0;
        }
        boolean isReadable = text.matches(headers.containsKey(AFTER) ? "\\d+d?|PT\\d+H" : "\\d{13}|.*Z");
        return isReadable ? writtenMs + LENGTH.toMillis() : UNREADABLE;
    }
}

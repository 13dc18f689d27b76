package io.minikafka.broker.http.stream;

import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.records.OffsetSearch;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.config.TimeText;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;

/** A position in a partition, as the parameters {@code from} and {@code until} give it. */
record StreamStart(Kind kind, long number) {
    enum Kind {
        EARLIEST,
        LATEST,
        OFFSET,
        /** {@link #number} is a time in ms since the epoch. */
        TIME
    }

    /** @throws HttpRefusal that names the parameter, its value and what is allowed */
    static StreamStart parse(String parameter, String text) {
        if (text.equals("earliest")) {
            return new StreamStart(Kind.EARLIEST, 0);
        }
        if (text.equals("latest")) {
            return new StreamStart(Kind.LATEST, 0);
        }
        if (text.matches("[0-9]{1,18}")) {
            return new StreamStart(Kind.OFFSET, Long.parseLong(text));
        }
        return TimeText.instantOrAge(
                        text,
                        Optional.of(ZoneOffset.UTC),
                        InstantSource.system().instant())
                .map(time -> ofTime(Math.max(0, time.toEpochMilli())))
                .orElseThrow(() -> StreamRequest.wrong(
                        parameter,
                        text,
                        "earliest, latest, an offset, or a time such as 2026-01-31T12:00:00Z or an age such as 30m"));
    }

    static StreamStart ofTime(long ms) {
        return new StreamStart(Kind.TIME, ms);
    }

    Optional<Long> timeMs() {
        return kind == Kind.TIME ? Optional.of(number) : Optional.empty();
    }

    /** The offset of this position, within the current records. A time after the last record gives the end offset. */
    long in(Partition partition, IsolationLevel isolation, OffsetSearch search) {
        return switch (kind) {
            case EARLIEST -> partition.records().earliestOffset();
            case LATEST -> partition.latestOffset(isolation);
            case OFFSET ->
                Math.max(
                        partition.logStartOffset(),
                        number <= partition.readableOffset(isolation)
                                ? number
                                : Math.min(number, partition.latestOffset(IsolationLevel.READ_UNCOMMITTED)));
            case TIME -> {
                // Read first, so that no record is skipped that arrives after the search.
                boolean knowsEnd = partition.offsets().highWatermark >= 0;
                long end = partition.readableOffset(isolation);
                yield search.firstAt(partition, number, isolation)
                        .map(TimestampOffset::offset)
                        .orElseGet(() -> knowsEnd ? end : partition.latestOffset(isolation));
            }
        };
    }
}

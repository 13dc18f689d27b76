package io.minikafka.cli.records;

import io.minikafka.cli.records.RecordSource.Place;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.producer.ProducerRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Warns once if the topic would not keep records as the input has them: because retention deletes them, or because they change partitions. */
final class ImportWarnings {
    private final InputWarnings warnings;
    private final ExportOrigin origin;
    private final int partitions;
    private final Supplier<Retention> source;

    private Retention retention; // null until it is needed, because it costs a request
    private long oldestKeptMs = Long.MAX_VALUE;
    private boolean hasToldOfAge;
    private boolean hasToldOfSeconds;
    private boolean hasToldOfPartitions;

    /** @param partitions among how many the records are spread */
    ImportWarnings(InputWarnings warnings, ExportOrigin origin, int partitions, Supplier<Retention> source) {
        this.warnings = warnings;
        this.origin = origin;
        this.partitions = partitions;
        this.source = source;
    }

    /** Looks at a record before it is sent. */
    void see(ProducerRecord<byte[], byte[]> record, Place place) {
        if (record.timestamp() != null) {
            warnsOfAge(place, record.timestamp());
            warnOfSeconds(place, record.timestamp());
        }
        if (!hasToldOfPartitions && record.partition() == null && origin.mayMoveIn(partitions)) {
            hasToldOfPartitions = true;
            warnings.tellAlways("the records do not keep the partitions of the export, so their order may change, and "
                    + record.topic() + " has its own configs and " + Amount.count(partitions, "partition")
                    + "; mini-kafka topics copy keeps all of these");
        }
    }

    /** Returns whether the loss is certain enough to ask the user. */
    boolean warnsOfAge(Place place, long timestampMs) {
        if (!hasToldOfAge && timestampMs < oldestKeptMs) {
            oldestKeptMs = timestampMs;
            hasToldOfAge = tell(place.toString(), retention().ofTimestamp(timestampMs, System.currentTimeMillis()));
            hasToldOfSeconds |= hasToldOfAge && looksLikeSeconds(timestampMs); // that warning says so too
        }
        return hasToldOfAge && retention().isKnown();
    }

    /** As {@link #warnsOfAge}. */
    boolean warnsOfSize(long bytes) {
        return tell("the input", retention().ofSize(bytes / partitions))
                && retention().isExceededBySegment(bytes / partitions);
    }

    private void warnOfSeconds(Place place, long timestampMs) {
        if (!hasToldOfSeconds && looksLikeSeconds(timestampMs)) {
            hasToldOfSeconds = true;
            warnings.tellAlways(
                    place + " is from " + Instant.ofEpochMilli(timestampMs) + " (" + timestampMs
                            + " looks like seconds, but timestamps are milliseconds); jq -c '.timestamp *= 1000' converts them");
        }
    }

    /** Ten digits are the years 2001 to 2286 in seconds, and the first months of 1970 in milliseconds. */
    private static boolean looksLikeSeconds(long timestamp) {
        return timestamp >= 1_000_000_000L && timestamp < 10_000_000_000L;
    }

    private Retention retention() {
        if (retention == null) {
            retention = source.get();
        }
        return retention;
    }

    private boolean tell(String subject, Optional<String> loss) {
        loss.ifPresent(text -> warnings.tellAlways(subject + " " + text));
        return loss.isPresent();
    }
}

package io.minikafka.cli.records;

import io.minikafka.cli.records.RecordSource.Place;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.producer.ProducerRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds records that retention would delete at once, and tells once of those that change partitions. */
final class ImportWarnings {
    private final InputWarnings warnings;
    private final ExportOrigin origin;
    private final int partitions;
    private final Supplier<Retention> retention; // costs a request
    private final Predicate<String> lift;

    private long oldestKeptMs = Long.MAX_VALUE;
    private boolean hasToldOfAge;
    private boolean hasToldOfSeconds;
    private boolean hasToldOfPartitions;

    /**
     * Looks at an import among so many {@code partitions}.
     *
     * @param lift removes a limit of the topic, and returns whether that was possible
     */
    ImportWarnings(
            InputWarnings warnings,
            ExportOrigin origin,
            int partitions,
            Supplier<Retention> retention,
            Predicate<String> lift) {
        this.lift = lift;
        this.warnings = warnings;
        this.origin = origin;
        this.partitions = partitions;
        this.retention = retention;
    }

    /** Looks at a record before it is sent. */
    void see(ProducerRecord<byte[], byte[]> record, Place place) {
        if (record.timestamp() != null) {
            checkAge(place, record.timestamp());
            warnOfSeconds(place, record.timestamp());
        }
        if (!hasToldOfPartitions && record.partition() == null && origin.mayMoveIn(partitions)) {
            hasToldOfPartitions = true;
            warnings.tellAlways("the records do not keep the partitions of the export, so their order may change, and "
                    + record.topic() + " has its own configs and " + Amount.count(partitions, "partition")
                    + "; mini-kafka topics copy keeps all of these");
        }
    }

    void checkAge(Place place, long timestampMs) {
        if (!hasToldOfAge && timestampMs < oldestKeptMs) {
            oldestKeptMs = timestampMs;
            hasToldOfAge = prevent(
                    place.toString(),
                    "retention.ms",
                    retention.get().ofTimestamp(timestampMs, System.currentTimeMillis()));
        }
    }

    void checkSize(long bytes) {
        prevent("the input", "retention.bytes", retention.get().ofSize(bytes / partitions));
    }

    private void warnOfSeconds(Place place, long timestampMs) {
        if (!hasToldOfSeconds && looksLikeSeconds(timestampMs)) {
            hasToldOfSeconds = true;
            warnings.tellAlways(
                    place + " is from " + Instant.ofEpochMilli(timestampMs) + " (" + timestampMs
                            + " looks like seconds, but timestamps are milliseconds); jq -c '(.timestamp | numbers | select(. > 0)) *= 1000' converts them");
        }
    }

    /** Ten digits are the years 2001 to 2286 in seconds, and the first months of 1970 in milliseconds. */
    private static boolean looksLikeSeconds(long timestamp) {
        return timestamp >= 1_000_000_000L && timestamp < 10_000_000_000L;
    }

    private boolean prevent(String subject, String config, Optional<String> loss) {
        if (loss.isPresent() && lift.test(config)) {
            warnings.tellAlways("the new topic gets " + config + "=-1, because retention would delete " + subject);
        } else {
            loss.ifPresent(text -> warnings.requireMeant(subject, text));
        }
        return loss.isPresent();
    }
}

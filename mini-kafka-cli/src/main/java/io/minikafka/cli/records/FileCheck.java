package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.RecordSource.Place;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.References;
import io.minikafka.common.config.Settings;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.text.TextException;
import io.minikafka.producer.ProducerConfig;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads all records of a file before the first is written. So a user can mend the file and run the command again. */
final class FileCheck {
    private static final String NOTHING = "; nothing was written";
    private static final List<Key<?>> LIMITS = List.of(ProducerConfig.MAX_REQUEST_SIZE, ProducerConfig.BUFFER_MEMORY);

    private final Progress progress;
    private final Settings limits;
    private final boolean isCompressed;

    // The records that a limit of the topic would hit first. Each is null while the file has no such record.
    private Extreme largest;
    private Extreme oldest;
    private Extreme newest;
    private Place withoutKey;

    private long payloadBytes;

    private record Extreme(Place place, long value) {}

    FileCheck(Progress progress, Map<String, String> producerSettings) {
        Map<String, String> given = new HashMap<>(producerSettings);
        given.keySet().retainAll(Settings.namesOf(LIMITS));
        References.resolve(given);
        this.progress = progress;
        this.limits = Settings.parse(LIMITS, given);
        this.isCompressed = !producerSettings
                .getOrDefault("compression.type", "none")
                .strip()
                .equals("none");
    }

    /** @throws CliException for the first record that is wrong, or too large for the producer */
    void run(RecordSource source) throws IOException {
        long maxRequestSize = limits.get(ProducerConfig.MAX_REQUEST_SIZE);
        long bufferMemory = limits.get(ProducerConfig.BUFFER_MEMORY);
        try {
            for (Optional<ProducerRecord<byte[], byte[]>> next = source.next();
                    next.isPresent();
                    next = source.next()) {
                ProducerRecord<byte[], byte[]> record = next.get();
                int bytes = RecordBatchBuilder.sizeUpperBound(
                        record.key(), record.value(), record.headers().toList());
                requireFit(source, bytes, ProducerConfig.MAX_REQUEST_SIZE, maxRequestSize);
                requireFit(source, bytes, ProducerConfig.BUFFER_MEMORY, bufferMemory);
                note(source.place(), record, bytes);
                progress.show(() -> "checking " + source.place());
            }
        } catch (CliException e) {
            throw withNothingWritten(e);
        } catch (TextException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage() + NOTHING, InputFormat.RAW_HINT, e);
        } finally {
            progress.clear();
        }
    }

    private void note(Place place, ProducerRecord<byte[], byte[]> record, int bytes) {
        payloadBytes += SentRecords.length(record.key()) + SentRecords.length(record.value());
        if (largest == null || bytes > largest.value) {
            largest = new Extreme(place, bytes);
        }
        Long timestamp = record.timestamp();
        if (timestamp != null && (oldest == null || timestamp < oldest.value)) {
            oldest = new Extreme(place, timestamp);
        }
        if (timestamp != null && (newest == null || timestamp > newest.value)) {
            newest = new Extreme(place, timestamp);
        }
        if (withoutKey == null && record.key() == null) {
            withoutKey = place;
        }
    }

    /** Throws if the broker would refuse one of the records that {@link #run} has read, or delete it at once. */
    void requireAllowedBy(TopicLimits topic, ImportWarnings losses, long nowMs) {
        try {
            if (largest != null && !isCompressed) { // the limit applies to the compressed size
                topic.requireSize(largest.place, largest.value);
            }
            if (withoutKey != null) {
                topic.requireNoKeyNeeded(withoutKey);
            }
            if (oldest != null) {
                topic.requireTimestamp(oldest.place, oldest.value, nowMs);
                topic.requireTimestamp(newest.place, newest.value, nowMs);
                losses.checkAge(oldest.place, oldest.value);
            }
            if (!isCompressed) {
                losses.checkSize(payloadBytes);
            }
        } catch (CliException e) {
            throw withNothingWritten(e);
        }
    }

    private static CliException withNothingWritten(CliException e) {
        return e.reworded(e.getMessage() + NOTHING, e.next());
    }

    private static void requireFit(RecordSource source, int bytes, Key<?> setting, long limit) {
        if (bytes > limit) {
            throw CliException.failed(
                    source.place() + ": the record takes " + bytes + " bytes; allowed: " + setting.name() + " " + limit
                            + " (MESSAGE_TOO_LARGE)",
                    "--set " + setting.name() + "=BYTES raises this limit of the producer");
        }
    }
}

package io.minikafka.cli.records;

import io.minikafka.cli.csv.TimeReader;
import io.minikafka.cli.failure.CliException;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Gives the records of a source a key and a timestamp from their fields.
 *
 * @param keyField null to keep the key
 * @param timeField null to keep the timestamp
 */
record FieldRecords(
        RecordSource source,
        Lookup lookup,
        String keyField,
        UnaryOperator<String> keyForm,
        String timeField,
        TimeReader times)
        implements RecordSource {
    private static final int SHOWN_CHARS = 80;

    /** Finds a field of the record that was read last. */
    interface Lookup {
        /** Empty if the field has no value. Fails if there is no such field. */
        Optional<String> text(String field, byte[] value, Place place);
    }

    static Lookup inJson() {
        Map<String, Optional<JsonField>> paths = new HashMap<>();
        return (field, value, place) -> paths.computeIfAbsent(field, FieldRecords::named)
                .flatMap(path -> path.in(new String(value, StandardCharsets.UTF_8)))
                .orElseThrow(
                        () -> CliException.usage(
                                place + " has no field " + field,
                                "name a field of the value, such as id, customer.id or [\"a.b\"]; --csv reads a table, and --json-values an array"))
                .text();
    }

    /** These options also accept a name in brackets without quotes. */
    private static Optional<JsonField> named(String field) {
        String steps = field.startsWith("[") ? field : "." + field;
        return FieldPath.parse(steps)
                .or(() -> FieldPath.parse(steps.replace('[', '.').replace("]", "")))
                .map(JsonField::new);
    }

    @Override
    public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
        return source.next().map(read -> read.value() == null ? read : withFields(read));
    }

    @Override
    public Place place() {
        return source.place();
    }

    private ProducerRecord<byte[], byte[]> withFields(ProducerRecord<byte[], byte[]> read) {
        byte[] key = Optional.ofNullable(keyField)
                .flatMap(field -> lookup.text(field, read.value(), place()))
                .map(text -> keyForm.apply(text).getBytes(StandardCharsets.UTF_8))
                .orElse(read.key());
        Long timestamp = timeField == null ? read.timestamp() : Long.valueOf(timestampMs(read.value()));
        return new ProducerRecord<>(
                read.topic(),
                read.partition(),
                timestamp,
                key,
                read.value(),
                read.headers().toList());
    }

    private long timestampMs(byte[] value) {
        String text = lookup.text(timeField, value, place()).orElse("");
        Supplier<String> what = () ->
                place() + " has \"" + text.substring(0, Math.min(text.length(), SHOWN_CHARS)) + "\" in " + timeField;
        return times.timestampMs(text, what);
    }
}

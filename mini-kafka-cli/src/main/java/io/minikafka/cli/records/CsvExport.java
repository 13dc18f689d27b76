package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvOutput;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.record.Header;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Prints a header, and a row for each record. It holds back the first records while their fields decide the columns. */
final class CsvExport implements RecordSink {
    private static final String OF_VALUE = "value.";
    private static final int SAMPLE_RECORDS = 1000;
    private static final int SAMPLE_BYTES = 4 << 20;
    private static final int MAX_COLUMNS = 16_384;

    private final CsvOutput csv;
    private final List<RecordPart> parts;
    private final boolean addsValue;

    private final List<DecodedRecord> sample = new ArrayList<>();
    private final Set<String> fields = new LinkedHashSet<>(); // of the sampled values, if they are columns
    private long sampledBytes;
    private boolean hasHeader;

    /** @param addsValue whether the fields of the values follow the parts; the whole value does if the first one has no fields */
    CsvExport(CsvOutput csv, List<RecordPart> parts, boolean addsValue) {
        this.csv = csv;
        this.parts = new ArrayList<>(parts);
        this.addsValue = addsValue;
    }

    @Override
    public List<RecordPart> parts() {
        return parts;
    }

    @Override
    public void add(DecodedRecord record) {
        if (hasHeader) {
            printRow(record);
            return;
        }
        sample.add(record);
        if (addsValue) {
            Set<String> names =
                    JsonField.allIn(record.value().text()).orElse(Map.of()).keySet();
            if (fields.isEmpty() || fields.size() + names.size() <= MAX_COLUMNS) {
                fields.addAll(names);
            }
            sampledBytes += bytesOf(record);
        }
        if (fields.isEmpty() || sample.size() == SAMPLE_RECORDS || sampledBytes >= SAMPLE_BYTES) {
            printHeld();
        }
    }

    @Override
    public void printHeld() {
        if (!sample.isEmpty()) {
            printHeader();
            sample.forEach(this::printRow);
            sample.clear();
        }
    }

    @Override
    public void finish() {
        printHeld();
        if (!hasHeader) {
            printHeader();
        }
    }

    private static long bytesOf(DecodedRecord record) {
        long bytes = record.value().text().length()
                + (record.stored().key() == null ? 0L : record.stored().key().length);
        for (Header header : record.stored().headers()) {
            bytes += header.key().length() + (header.value() == null ? 0L : header.value().length);
        }
        return bytes;
    }

    private void printRow(DecodedRecord record) {
        List<String> cells = new ArrayList<>();
        parts.forEach(part -> cells.add(part.of(record).in(csv)));
        if (!fields.isEmpty()) {
            Map<String, Cell> found = fieldsOf(record);
            fields.forEach(
                    field -> cells.add(found.getOrDefault(field, Cell.NONE).in(csv)));
        }
        csv.row(cells);
    }

    private void printHeader() {
        hasHeader = true;
        if (addsValue && fields.isEmpty()) {
            parts.add(RecordPart.named("value").orElseThrow());
        }
        List<String> named = parts.stream().map(RecordPart::plainName).toList();
        csv.row(Stream.concat(named.stream(), fields.stream().map(field -> OF_VALUE + field))
                .map(name -> csv.text(title(name, named)))
                .toList());
    }

    /** A field of the value has its short name, unless another column has that. */
    static String title(String name, List<String> others) {
        String field = name.startsWith(OF_VALUE) ? name.substring(OF_VALUE.length()) : name;
        return others.contains(field) ? name : field;
    }

    /** Fails if the row would lack some of the value. */
    private Map<String, Cell> fieldsOf(DecodedRecord record) {
        if (record.stored().value() == null) {
            return Map.of();
        }
        Map<String, Cell> found =
                JsonField.allIn(record.value().text()).orElseThrow(() -> misfit(record, "is no JSON object"));
        for (String field : found.keySet()) {
            if (!fields.contains(field)) {
                throw misfit(record, "has the field " + field);
            }
        }
        return found;
    }

    private static CliException misfit(DecodedRecord record, String cause) {
        return CliException.failed(
                "the value at " + record.stored().topicPartition() + ":"
                        + record.stored().offset() + " " + cause
                        + ", unlike the first values, which gave the columns; the output is incomplete",
                "--columns chooses them, as in --columns key,value or --columns value.id,value.total");
    }
}

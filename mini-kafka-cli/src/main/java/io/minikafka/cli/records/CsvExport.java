package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvOutput;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Prints a header, and a row for each record. */
final class CsvExport implements RecordSink {
    private static final String OF_VALUE = "value.";

    private final CsvOutput csv;
    private final List<RecordPart> parts;
    private final boolean addsValue;

    private boolean hasHeader;
    private Set<String> fields = Set.of(); // of the first value, if they are columns

    /** @param addsValue whether the fields of the first value follow the parts, or else the whole value */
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
        if (!hasHeader) {
            fields = addsValue
                    ? JsonField.allIn(record.value().text()).orElse(Map.of()).keySet()
                    : Set.of();
            printHeader();
        }
        List<String> cells = new ArrayList<>();
        parts.forEach(part -> cells.add(part.of(record).in(csv)));
        if (!fields.isEmpty()) {
            Map<String, Cell> found = fieldsOf(record);
            fields.forEach(
                    field -> cells.add(found.getOrDefault(field, Cell.NONE).in(csv)));
        }
        csv.row(cells);
    }

    @Override
    public void finish() {
        if (!hasHeader) {
            printHeader();
        }
    }

    private void printHeader() {
        hasHeader = true;
        if (addsValue && fields.isEmpty()) {
            parts.add(RecordPart.named("value").orElseThrow());
        }
        List<String> named = parts.stream().map(RecordPart::name).toList();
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
        return new CliException(
                ExitCode.FAILED,
                "the value at " + record.stored().topicPartition() + ":"
                        + record.stored().offset() + " " + cause
                        + ", unlike the first, which gave the columns; the output is incomplete",
                "--columns chooses them, as in --columns key,value or --columns value.id,value.total");
    }
}

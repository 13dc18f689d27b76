package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvOutput;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.rpc.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Counts records, in all or for each value of one part, and prints the most frequent value first. */
final class Counts implements RecordSink {
    private static final int MAX_VALUES = 100_000;
    private static final int MAX_BYTES = 16 << 20;
    private static final String COUNT = "count";

    private final Optional<RecordPart> by;
    private final Output out;
    private final Optional<CsvOutput> csv;
    private final boolean json;
    private final Map<Optional<String>, Group> groups = new HashMap<>();
    private long bytes;
    private long total;

    private static final class Group {
        final Cell value;
        final String shown;
        long count;

        Group(Cell value, String shown) {
            this.value = value;
            this.shown = shown;
        }
    }

    Counts(Optional<RecordPart> by, Output out, Optional<CsvOutput> csv, boolean json) {
        this.by = by;
        this.out = out;
        this.csv = csv;
        this.json = json;
    }

    @Override
    public List<RecordPart> parts() {
        return by.stream().toList();
    }

    @Override
    public boolean printsEachRecord() {
        return false;
    }

    @Override
    public void add(DecodedRecord record) {
        total++;
        if (by.isPresent()) {
            Cell value = by.get().of(record);
            groups.computeIfAbsent(value.text(), text -> newGroup(value, text.orElse("null"))).count++;
        }
    }

    @Override
    public void finish() {
        by.ifPresentOrElse(this::printGroups, this::printTotal);
    }

    private Group newGroup(Cell value, String shown) {
        bytes += value.bytes() == null ? 0 : value.bytes().length;
        if (groups.size() == MAX_VALUES || bytes > MAX_BYTES) {
            String name = by.orElseThrow().name();
            throw CliException.failed(
                    name + " has too many different values to count; allowed: " + Amount.count(MAX_VALUES) + ", with "
                            + Amount.bytes(MAX_BYTES) + " in all",
                    "select fewer records, or use --format '{" + name + "}' | sort | uniq -c");
        }
        return new Group(value, shown);
    }

    private void printTotal() {
        csv.ifPresent(table -> table.row(List.of(table.text(COUNT))));
        out.line(json ? "{\"" + COUNT + "\":" + total + "}" : Long.toString(total));
    }

    private void printGroups(RecordPart part) {
        List<Group> sorted = new ArrayList<>(groups.values());
        sorted.sort(Comparator.<Group>comparingLong(group -> -group.count).thenComparing(group -> group.shown));
        String title = CsvExport.title(part.plainName(), List.of(COUNT));
        if (json) {
            sorted.forEach(this::printJson);
        } else if (csv.isPresent()) {
            CsvOutput table = csv.get();
            table.row(List.of(table.text(title), table.text(COUNT)));
            sorted.forEach(group -> table.row(List.of(group.value.in(table), Long.toString(group.count))));
        } else { // not a TextTable, which would pad each row to the longest value
            String row = "%" + Math.max(COUNT.length(), Amount.count(total).length()) + "s  %s";
            out.line(row.formatted("COUNT", title.toUpperCase(Locale.ROOT)));
            sorted.forEach(group -> out.line(row.formatted(Amount.count(group.count), SafeText.of(group.shown))));
        }
    }

    private void printJson(Group group) {
        out.jsonObject(to -> {
            if (group.value.isLiteral()) {
                to.writeFieldName("value");
                to.writeRawValue(group.shown);
            } else {
                Json.writeBytes(to, "value", group.value.bytes());
            }
            to.writeNumberField(COUNT, group.count);
        });
    }
}

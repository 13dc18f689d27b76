package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvSettings;
import io.minikafka.cli.csv.CsvTable;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} that say how its input is read. */
final class InputFormat {
    static final String RAW_HINT = "--raw takes the bytes as they are";
    private static final String VALUES_HINT = "--json-values reads JSON, in which a string needs its quotes";

    @Option(
            names = {"-k", "--key-separator"},
            paramLabel = "TEXT",
            description = "Text between key and value in each line; \\t is a tab. Blank lines are skipped then. Without"
                    + " this option or --key, records have no keys.")
    private String separator;

    @Option(
            names = "--raw",
            description = "Keeps the bytes as they are: only a line feed ends a line, and nothing is decoded. Default:"
                    + " CRLF ends a line too, a byte-order mark is skipped, and UTF-16 with one becomes UTF-8.")
    private boolean raw;

    @Option(
            names = "--whole",
            description =
                    "Writes all of the input as one record, byte for byte. With --schema it is one value in JSON.")
    private boolean whole;

    @Option(
            names = "--tombstone",
            description =
                    "Writes records without a value, which delete their keys in a compacted topic: one for --key, or else one for the key on each line that is not blank.")
    private boolean tombstone;

    @Option(
            names = "--json-values",
            description =
                    "Reads plain JSON values, which may take several lines, or arrays of them. Each value becomes a record.")
    private boolean jsonValues;

    @Mixin
    private CsvOptions csv = new CsvOptions();

    @Mixin
    private FieldOptions fields = new FieldOptions();

    @Mixin
    private SchemaOptions schemas = new SchemaOptions();

    private final ExportOrigin origin = new ExportOrigin();

    /** Turns bytes into records. */
    interface Reader {
        /** Messages call the input {@code name}. */
        RecordSource open(String name, InputStream bytes) throws IOException;
    }

    SchemaOptions schemas() {
        return schemas;
    }

    ExportOrigin origin() {
        return origin;
    }

    /** Whether the options alone make the record. */
    boolean needsNoInput(RecordTemplate template) {
        return tombstone && template.key() != null;
    }

    /** Whether a line does not become a record at once. */
    boolean readsAhead() {
        return whole || csv.settings().isPresent();
    }

    /** @param json whether the input is JSON, as {@code consume --json} prints it */
    Reader reader(RecordTemplate template, boolean json, InputWarnings warnings) {
        Optional<CsvSettings> table = csv.settings();
        requireOneReading(template, json, table.isPresent());
        return table.isPresent()
                ? ofTable(table.get(), template, warnings)
                : fields.applyTo(ofText(template, json, warnings), FieldRecords.inJson(), schemas::asKey);
    }

    private void requireOneReading(RecordTemplate template, boolean json, boolean isTable) {
        if ((isTable || jsonValues)
                && (isTable == jsonValues || json || separator != null || whole || tombstone || raw)) {
            throw CliException.usage(
                    "--csv and --json-values cannot be combined with each other, --json, --key-separator, --whole, --tombstone or --raw",
                    "--key-field takes the key from a field");
        }
        if (fields.givesKey() && (separator != null || tombstone)) {
            throw CliException.usage(
                    "--key-field cannot be combined with --key-separator or --tombstone", "use only one of them");
        }
        if (json && separator != null) {
            throw CliException.usage(
                    "--json and --key-separator cannot be combined", "the key is \"key\" in the JSON object");
        }
        if (Stream.of(json, separator != null, whole, tombstone)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw CliException.usage(
                    "--json, --key-separator, --whole and --tombstone read the input in different ways",
                    "use only one of them");
        }
        if (separator != null && template.key() != null) {
            throw CliException.usage("--key and --key-separator cannot be combined", "use only one of the two");
        }
    }

    private Reader ofTable(CsvSettings settings, RecordTemplate template, InputWarnings warnings) {
        CsvTable table = new CsvTable(settings, fields.times(), schemas::fieldKinds, warnings::tell);
        Reader rows = (name, bytes) -> {
            boolean mayBeProvisional =
                    ProduceInput.isChecked(bytes) && !schemas.encodesValues(); // a schema checks the types
            return new CsvRecords(
                    table,
                    TextInput.keepingCarriageReturns(name, bytes),
                    mayBeProvisional ? CsvTable.Typing.FIRST_PASS : CsvTable.Typing.FIRST_LINES,
                    template);
        };
        return fields.applyTo(rows, (column, value, place) -> table.cell(column), schemas::asKey);
    }

    private Reader ofText(RecordTemplate template, boolean json, InputWarnings warnings) {
        if (jsonValues && !schemas.encodesValues()) {
            return (name, bytes) -> new JsonRecords(
                    new TextInput(name, bytes),
                    warnings,
                    VALUES_HINT,
                    one -> template.with(null, null, one.plainValue(), List.of()));
        }
        if (needsNoInput(template)) {
            return (name, bytes) -> new OneRecord(null, template);
        }
        if (whole) {
            return (name, bytes) ->
                    new OneRecord(schemas.encodesValues() && !raw ? new TextInput(name, bytes) : bytes, template);
        }
        LineRecords.Kind kind = tombstone ? LineRecords.Kind.KEY_OF_TOMBSTONE : LineRecords.Kind.VALUE;
        String between = separator == null ? null : Separator.of(separator);
        return (name, bytes) -> {
            if (json) {
                InputStream in = raw ? bytes : new TextInput(name, bytes);
                return new JsonRecords(
                        in, warnings, JsonFields.EXAMPLE, one -> one.record(template, schemas.decodedFields(), origin));
            }
            Lines lines = raw ? new LineReader(bytes, RecordSource.MAX_BYTES) : new TextLines(name, bytes, warnings);
            return schemas.encodesValues() && between == null && !tombstone
                    ? new JsonValues(lines, template, warnings, schemas::valueSchema, schemas::fitsValue)
                    : new LineRecords(
                            raw || tombstone ? lines : new FormatHint(lines, name, warnings), template, between, kind);
        };
    }
}

package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvSettings;
import io.minikafka.cli.csv.CsvTable;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} that say how its input is read. */
final class InputFormat {
    static final String RAW_HINT =
            "--encoding names another encoding of text, and --raw takes lines of binary data; in JSON, such data needs the base64 of consume --json";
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
                    + " the input must be text, and CRLF ends a line too.")
    private boolean raw;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of text without a byte-order mark, such as windows-1252. Default: UTF-8.")
    private String encoding;

    @Option(
            names = "--whole",
            description =
                    "Writes all of the input as one record, byte for byte. With --schema it is one value in JSON.")
    private boolean whole;

    @Option(
            names = "--tombstone",
            description =
                    "Writes records without a value, which delete their keys in a compacted topic: one for --key, or else one for the key on each line that is not blank. It reads the topic first, to reach every partition that has the key.")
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

    boolean isTombstone() {
        return tombstone;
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
        Charset charset = charset();
        return table.isPresent()
                ? ofTable(table.get(), charset, template, warnings)
                : fields.applyTo(ofText(charset, template, json, warnings), FieldRecords.inJson(), schemas::asKey);
    }

    private Charset charset() {
        if (encoding != null && (raw || (whole && !schemas.encodesValues()))) {
            throw CliException.usage("--encoding cannot be combined with --raw or --whole, which keep the bytes", "");
        }
        try {
            return encoding == null ? StandardCharsets.UTF_8 : Charset.forName(encoding);
        } catch (IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--encoding is '" + encoding + "'",
                    "allowed: an encoding that Java knows, such as windows-1252 or UTF-16LE",
                    e);
        }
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

    private Reader ofTable(CsvSettings settings, Charset charset, RecordTemplate template, InputWarnings warnings) {
        CsvTable table =
                new CsvTable(settings, fields.times(), schemas::fieldKinds, warnings::tell, warnings::requireMeant);
        Reader rows = (name, bytes) -> {
            boolean mayBeProvisional =
                    ProduceInput.isChecked(bytes) && !schemas.encodesValues(); // a schema checks the types
            return new CsvRecords(
                    table,
                    TextInput.lenient(name, bytes, charset),
                    mayBeProvisional ? CsvTable.Typing.FIRST_PASS : CsvTable.Typing.FIRST_LINES,
                    template,
                    warnings);
        };
        return fields.applyTo(rows, (column, value, place) -> table.cell(column), schemas::asKey);
    }

    private Reader ofText(Charset charset, RecordTemplate template, boolean json, InputWarnings warnings) {
        if (jsonValues && !schemas.encodesValues()) {
            return (name, bytes) -> new JsonRecords(
                    TextInput.strict(name, bytes, charset),
                    warnings,
                    VALUES_HINT,
                    one -> template.with(null, null, one.plainValue(), List.of()));
        }
        if (needsNoInput(template)) {
            return (name, bytes) -> new OneRecord(null, template);
        }
        if (whole) {
            return (name, bytes) -> new OneRecord(
                    schemas.encodesValues() && !raw ? TextInput.strict(name, bytes, charset) : bytes, template);
        }

        String between = separator == null ? null : Separator.of(separator);
        return (name, bytes) -> {
            if (json) {
                InputStream in = raw ? bytes : TextInput.strict(name, bytes, charset);
                boolean seeksEdits = !ProduceInput.isSecondPass(bytes);
                var export = new JsonFields.Export(
                        template, schemas.decodedFields(), origin, fields.times(), seeksEdits, new HashSet<>());
                return new JsonRecords(in, warnings, JsonFields.EXAMPLE, one -> one.record(export));
            }
            Lines lines = raw
                    ? new LineReader(bytes, RecordSource.MAX_BYTES)
                    : new TextLines(name, TextInput.strict(name, bytes, charset), warnings);
            return schemas.encodesValues() && between == null && !tombstone
                    ? new JsonValues(lines, template, warnings, schemas::valueSchema, schemas::fitsValue)
                    : new LineRecords(
                            raw || tombstone ? lines : new FormatHint(lines, name, warnings),
                            template,
                            between,
                            tombstone);
        };
    }
}

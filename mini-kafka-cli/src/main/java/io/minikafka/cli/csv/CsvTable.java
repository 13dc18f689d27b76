package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.formats.FieldKind;
import io.minikafka.common.text.TextException;
import io.minikafka.common.text.TextInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads each row of a table as a JSON object. It keeps the types of the columns from one pass over the input to the next, so the pass that
 * checks a file also finds them.
 */
public final class CsvTable {
    private static final int HEAD_LINES = 1000;
    private static final int HEAD_BYTES = 1 << 20;
    private static final int SHOWN_NAMES = 20;
    private static final Set<FieldKind> UNNAMED =
            Set.of(FieldKind.ABSENT, FieldKind.TEXT, FieldKind.NUMBER, FieldKind.BOOLEAN);

    private final CsvSettings settings;
    private final TimeReader times;
    private final Function<String, Set<FieldKind>> schema;
    private final Consumer<String> warnings;
    private final BiConsumer<String, String> losses;
    private final JsonBuffer json = new JsonBuffer();
    private final Map<String, Integer> indexes = new LinkedHashMap<>();

    private CsvLayout layout; // null until the first pass
    private CellRules rules; // null until the first pass
    private CsvColumn[] columns; // null until the header is read
    private byte[] header = {}; // its cells without delimiters
    private boolean hasQuotedHeader;
    private TextInput input;
    private CsvRows rows;
    private CsvRow row;
    private ClientLines clientLines; // null until the header is read

    /** Which rows decide the types of the columns. */
    public enum Typing {
        /** The objects of the first pass are provisional, and must not be written. */
        FIRST_PASS,
        FIRST_LINES
    }

    /**
     * Reads nothing yet.
     *
     * @param schema gives nothing for a field that it does not know
     * @param losses gets the place and the cause if a line would not become a record, and throws unless the user means that
     */
    public CsvTable(
            CsvSettings settings,
            TimeReader times,
            Function<String, Set<FieldKind>> schema,
            Consumer<String> warnings,
            BiConsumer<String, String> losses) {
        this.losses = losses;
        this.settings = settings;
        this.times = times;
        this.schema = schema;
        this.warnings = warnings;
    }

    /** Begins a pass. The first one waits for the lines that show the layout. */
    public void open(TextInput text, Typing typing) throws IOException {
        input = text;
        if (layout != null) {
            begin(text);
            return;
        }
        byte[] head = head(text);
        ClientLines.requireNoDrawing(head, settings);
        layout = CsvLayout.of(head, settings);
        rules = CellRules.of(head, text.hadMark(), layout, settings);
        if (layout.hasTitle()) {
            losses.accept(
                    "line " + layout.firstLine(),
                    "is taken as the header, and the text above it is skipped; --header-line names the header");
        }
        if (typing == Typing.FIRST_LINES) {
            survey(head);
        }
        begin(new SequenceInputStream(new ByteArrayInputStream(head), text));
        if (typing == Typing.FIRST_LINES) {
            settle();
        }
    }

    /** Empty at the end. */
    public Optional<byte[]> next() throws IOException {
        if (toNextRow(losses)) {
            convert();
            return Optional.of(json.toBytes());
        }
        settle();
        return Optional.empty();
    }

    /** The line on which the last row begins. */
    public long line() {
        return row.line();
    }

    /** A cell of the last row as text. Empty if it has no value. */
    public Optional<String> cell(String column) {
        int index = indexOf(column);
        return rules.hasNoValue(row, index) ? Optional.empty() : Optional.of(rules.text(row, index, column));
    }

    private int indexOf(String column) {
        Integer index = indexes.get(column);
        if (index == null) {
            throw CliException.usage(
                    "the table has no column " + column,
                    Nearest.hint(
                            column,
                            indexes.keySet(),
                            "its first columns are "
                                    + String.join(
                                            ", ",
                                            indexes.keySet().stream()
                                                    .limit(SHOWN_NAMES)
                                                    .toList())));
        }
        return index;
    }

    /** Whole lines, unless one is too long for a row. */
    private static byte[] head(InputStream text) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        int lines = 0;
        int previous = -1;
        for (int next = text.read(); next >= 0; previous = next, next = text.read()) {
            head.write(next);
            boolean endsLine = next == '\r' || (next == '\n' && previous != '\r');
            boolean isEnough = endsLine
                    ? ++lines == HEAD_LINES || head.size() >= HEAD_BYTES
                    : head.size() > HEAD_BYTES + CsvRow.MAX_BYTES;
            if (isEnough) {
                break;
            }
        }
        return head.toByteArray();
    }

    /** Also asks about the skipped lines among these, before any record is written. */
    private void survey(byte[] head) throws IOException {
        Map<String, String> skipped = new LinkedHashMap<>();
        begin(new ByteArrayInputStream(head));
        try {
            while (toNextRow(skipped::put)) {
                convert();
            }
        } catch (CliException | TextException e) {
            // The head may end inside a cell. A real mistake is reported when its row is read.
        }
        skipped.forEach(losses);
    }

    private void settle() {
        Stream.ofNullable(columns).flatMap(Stream::of).forEach(column -> column.settle(warnings));
    }

    private void begin(InputStream text) throws IOException {
        rows = new CsvRows(text, layout, settings);
        row = rows.row();
        if (settings.hasHeader()) {
            if (!toRow(() -> row.width() > 0)) {
                warnings.accept("the input has no header from line " + layout.firstLine() + " on");
                return;
            }
            hasQuotedHeader = row.isQuoted(0);
            header = Arrays.copyOf(row.bytes(), row.start(row.cells()));
        }
        if (columns == null) {
            define(settings.columns().isEmpty() ? namesInHeader() : settings.columns());
        }
        clientLines = new ClientLines(List.copyOf(indexes.keySet()), settings.placeholders());
    }

    private List<String> namesInHeader() {
        List<String> names = IntStream.range(0, row.width())
                .mapToObj(cell -> rules.text(row, cell, "column" + (cell + 1)).strip())
                .toList();
        if (settings.headerLine().isEmpty() && names.stream().anyMatch(name -> name.matches("-?\\d[\\d.,]*"))) {
            losses.accept(
                    "line " + row.line(),
                    "is taken as the header, but has a number; --columns names the columns of a table without a header");
        }
        return names;
    }

    private void define(List<String> names) {
        columns = new CsvColumn[names.size()];
        for (int i = 0; i < columns.length; i++) {
            boolean isUnnamed = names.get(i).isEmpty();
            String name = isUnnamed ? "column" + (i + 1) : names.get(i);
            if (indexes.put(name, i) != null) {
                throw CliException.usage(
                        "the table has the column " + name + " twice",
                        "--columns with --header-line " + layout.firstLine() + " gives the columns other names");
            }
            Set<FieldKind> kinds = isUnnamed ? UNNAMED : schema.apply(name);
            columns[i] = new CsvColumn(
                    name, kinds.isEmpty() ? CsvColumn.ANY : kinds, settings, layout.delimiter(), rules, times);
        }
        settings.textColumns().stream().filter(name -> !name.equals("*")).forEach(this::indexOf);
    }

    private boolean toRow(BooleanSupplier isWanted) throws IOException {
        while (rows.next()) {
            if (row.line() >= layout.firstLine() && isWanted.getAsBoolean()) {
                if (!row.isText()) {
                    throw input.refusal(row.line());
                }
                return true;
            }
            if (clientLines != null) {
                clientLines.seeGap();
            }
        }
        return false;
    }

    /** Joined files repeat their header. In a single column, that could be data, and with {@code --quoted export} it is. */
    private boolean toNextRow(BiConsumer<String, String> skips) throws IOException {
        while (toRow(this::hasValues)) {
            int length = row.start(row.cells());
            if (length == header.length
                    && columns.length > 1
                    && (!rules.isExport() || rules.isGuessedExport())
                    && Arrays.equals(header, 0, length, row.bytes(), 0, length)) {
                skips.accept("the input", "repeats its header, and such rows are skipped");
                clientLines.seeHeader();
            } else if (clientLines.isNoRow(row)) {
                skips.accept(
                        "line " + row.line(),
                        "is no row, and is skipped unless it has quotes: " + row.shown(row.firstFilled()));
            } else {
                return true;
            }
        }
        return false;
    }

    /** An empty text is a value too. */
    private boolean hasValues() {
        if (row.width() > 0 || columns == null || row.cells() != columns.length) {
            return row.width() > 0;
        }
        boolean hasText = IntStream.range(0, row.cells()).anyMatch(cell -> rules.isText(row, cell));
        if (!hasText && rules.mayBeExport() && (columns.length > 1 || row.isQuoted(0))) {
            losses.accept("line " + row.line(), "has no value, as for a tombstone, and such rows are skipped");
        }
        return hasText;
    }

    private void convert() {
        if (row.spansLines() && settings.quoting().isEmpty() && !hasQuotedHeader && looksLikeSeveralRows()) {
            throw CliException.usage(
                    "line " + row.line() + " has a quoted cell of several lines, but each of them looks like a row",
                    "--quoting none reads them as rows, and --quoting double as one");
        }
        if (settings.hasShortRows()) {
            row.fillUp(columns.length);
        }
        if (row.cells() < columns.length || row.width() > columns.length) {
            throw CliException.usage(
                    "line " + row.line() + " has " + Amount.count(row.cells(), "cell") + ", but the table has "
                            + Amount.count(columns.length, "column"),
                    adviceForWidth() + "a cell with '" + layout.delimiter()
                            + "' or a line break needs quotes; --delimiter and --header-line correct the layout");
        }
        json.clear();
        json.add('{');
        for (int i = 0; i < columns.length; i++) {
            columns[i].write(row, i, json);
        }
        json.add('}');
    }

    private String adviceForWidth() {
        if (row.cells() == columns.length + 1
                && clientLines.hasSeenOneRow()
                && settings.columns().isEmpty()) {
            return "if the header leaves out the first column, as in R, --header-line " + layout.firstLine()
                    + " --columns " + ShellWord.of("column1," + String.join(",", indexes.keySet())) + " names it; ";
        }
        return row.cells() < columns.length ? "--short-rows reads the missing cells as blank; " : "";
    }

    /**
     * Whether two stray quotes may have joined rows: without quoting, each line would be a row. Text of several lines can have as many
     * delimiters by chance, except for tabs, but then only one line has a number or a placeholder where the row has a number.
     */
    private boolean looksLikeSeveralRows() {
        String delimiter = String.valueOf(layout.delimiter());
        List<String> cells = IntStream.range(0, row.cells()).mapToObj(row::text).toList();
        List<String[]> lines = String.join(delimiter, cells)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split(Pattern.quote(delimiter), -1))
                .toList();
        int least = settings.hasShortRows() ? Math.min(2, columns.length) : columns.length;
        if (lines.size() < 2
                || lines.stream()
                        .anyMatch(
                                line -> line.length < least || line.length > Math.max(cells.size(), columns.length))) {
            return false;
        }
        return layout.delimiter() == '\t'
                || IntStream.range(0, cells.size())
                        .filter(cell -> isNumber(cells.get(cell)))
                        .allMatch(cell -> lines.stream()
                                        .filter(line -> cell >= line.length
                                                || isNumber(line[cell])
                                                || isMissing(line[cell].strip()))
                                        .count()
                                > 1);
    }

    private boolean isMissing(String cell) {
        return cell.isEmpty()
                || settings.placeholders().contains(cell)
                || CsvColumn.PLACEHOLDER.matcher(cell).matches();
    }

    private static boolean isNumber(String cell) {
        return CsvLayout.NUMBER_OR_DATE.matcher(cell.strip()).matches();
    }
}

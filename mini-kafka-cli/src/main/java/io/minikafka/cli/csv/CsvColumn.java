package io.minikafka.cli.csv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.common.formats.FieldKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes the cells of one column as a field of JSON. All get the same type: that of the schema, or else the one that fits every cell. Until
 * the column is {@linkplain #settle settled}, a cell that does not fit makes it a column of text. In an {@linkplain Quoted#EXPORT
 * export}, each cell has the type that it shows.
 */
final class CsvColumn {
    /** What a field takes if there is no schema. */
    static final Set<FieldKind> ANY = Set.of(FieldKind.NULL, FieldKind.TEXT, FieldKind.NUMBER, FieldKind.BOOLEAN);

    /** How many cells after a first one such as "n/a" are tried as numbers, for the sake of a warning. */
    private static final int PROBED_CELLS = 10;

    static final Pattern PLACEHOLDER =
            Pattern.compile("(?i)#?n[/.]?a\\.?|nan|null|nil|none|\\\\N|missing|unknown|[^\\p{L}\\p{N}]{1,12}");

    private static final JsonFactory JSON = new JsonFactory();
    private static final byte[] NULL = "null".getBytes(StandardCharsets.UTF_8);

    private final String name;
    private final byte[] label;
    private final Set<FieldKind> allowed;
    private final boolean isInferred;
    private final CellRules rules;
    private final NumberCells numbers;
    private final TimeReader times;

    private FieldKind kind; // null until a cell shows it
    private boolean isSettled;
    private String oddCell; // warns of the cell that has made text of numbers or booleans; null if there is none
    private String firstText; // the same for a first cell that is text
    private int probesLeft;
    private boolean hasBareCells; // with a value

    private boolean
            takesJson; // whether quoted objects and arrays may be JSON, because no other quoted text has occurred
    private String
            doubtfulLiteral; // describes a cell among numbers or booleans whose quotes may mark text; null if there is
    // none

    CsvColumn(
            String name,
            Set<FieldKind> allowed,
            CsvSettings settings,
            char delimiter,
            CellRules rules,
            TimeReader times) {
        List<FieldKind> types = allowed.stream()
                .filter(one -> one != FieldKind.NULL && one != FieldKind.ABSENT && one != FieldKind.WHOLE)
                .toList();
        boolean isText =
                settings.textColumns().contains(name) || settings.textColumns().contains("*");
        this.name = name;
        this.label = ('"' + new String(JsonBuffer.escaped(name), StandardCharsets.UTF_8) + "\":")
                .getBytes(StandardCharsets.UTF_8);
        this.allowed = EnumSet.copyOf(allowed);
        this.kind = isText ? FieldKind.TEXT : types.size() == 1 ? types.get(0) : null;
        this.isInferred = kind == null;
        this.takesJson = isInferred && allowed.equals(ANY);
        this.rules = rules;
        this.numbers = new NumberCells(
                name,
                settings.decimal(),
                delimiter == ',',
                isInferred,
                rules.isExport(),
                allowed.contains(FieldKind.WHOLE));
        this.times = times;
    }

    /** Adds the field to the object that {@code out} has begun. */
    void write(CsvRow row, int cell, JsonBuffer out) {
        if (rules.isInDoubt(row, cell)) {
            noteDoubt(row, cell);
        }
        if (rules.isText(row, cell) && allowed.contains(FieldKind.TEXT)) {
            writeQuoted(row, cell, out);
        } else if (rules.hasNoValue(row, cell)) {
            writeBlank(out);
        } else {
            writeTyped(row, cell, out);
        }
    }

    /** Fixes the type, because records are about to be written with it. */
    void settle(Consumer<String> warnings) {
        isSettled = true;
        if (!numbers.settle() && kind == FieldKind.NUMBER) {
            kind = FieldKind.TEXT;
        }
        if (hasLiterals()) {
            numbers.currencyWarning().ifPresent(warnings);
            numbers.requireCertain();
            requireNoDoubt();
        } else if (oddCell != null) {
            warnings.accept(oddCell);
        }
    }

    private void requireNoDoubt() {
        if (doubtfulLiteral != null) {
            throw CellRules.ambiguous(doubtfulLiteral);
        }
    }

    private boolean hasLiterals() {
        return kind == FieldKind.NUMBER || kind == FieldKind.BOOLEAN;
    }

    private void noteDoubt(CsvRow row, int cell) {
        if (takesJson && (row.isBlank(cell) || isStructure(row, cell))) {
            throw CellRules.ambiguous(row.describe(cell, name));
        } else if (isInferred && doubtfulLiteral == null && !rules.hasNoValue(row, cell)) {
            doubtfulLiteral = row.describe(cell, name);
        }
    }

    private void writeQuoted(CsvRow row, int cell, JsonBuffer out) {
        if (isInferred && row.isBlank(cell) && rules.isGuessedExport() && doubtfulLiteral == null) {
            doubtfulLiteral = row.describe(cell, name);
        }
        if (isSettled && hasLiterals()) {
            requireNoDoubt();
        }
        if (hasBareCells && row.isBlank(cell)) { // Python and pandas write a missing number in this way
            writeBlank(out);
            return;
        }
        writeLabel(out);
        boolean isJson = takesJson && isStructure(row, cell);
        if (isJson && rules.isGuessedExport()) { // an export writes the text "[1]" and that array alike
            throw CellRules.ambiguous(row.describe(cell, name));
        }
        if (isJson && rules.isExport()) {
            out.add(row.text(cell));
            return;
        }
        if (!isSettled) {
            takesJson = isJson;
            kind = rules.isExport() || row.isBlank(cell) ? kind : FieldKind.TEXT;
        }
        writeText(row, cell, out);
    }

    private void writeTyped(CsvRow row, int cell, JsonBuffer out) {
        hasBareCells = true;
        writeLabel(out);
        if (kind == null) {
            infer(row, cell, out);
        } else if (!writeAs(kind, row, cell, out) && !writeOtherLiteral(row, cell, out)) {
            misfit(row, cell);
            writeText(row, cell, out);
        } else if (probesLeft > 0) {
            probesLeft--;
            oddCell = numbers.write(row, cell, new JsonBuffer()) ? firstText : oddCell;
        }
        if (isSettled && hasLiterals()) {
            numbers.requireCertain();
            requireNoDoubt();
        }
    }

    private boolean writeOtherLiteral(CsvRow row, int cell, JsonBuffer out) {
        FieldKind other = kind == FieldKind.NUMBER ? FieldKind.BOOLEAN : FieldKind.NUMBER;
        return isInferred && rules.isExport() && allowed.contains(other) && writeAs(other, row, cell, out);
    }

    private void writeLabel(JsonBuffer out) {
        if (out.size() > 1) {
            out.add(',');
        }
        out.add(label);
    }

    private void writeBlank(JsonBuffer out) {
        if (allowed.contains(FieldKind.NULL)) {
            writeLabel(out);
            out.add(NULL);
        } else if (allowed.contains(FieldKind.TEXT) && !allowed.contains(FieldKind.ABSENT)) {
            writeLabel(out);
            out.addString("");
        }
    }

    private void infer(CsvRow row, int cell, JsonBuffer out) {
        for (FieldKind tried : List.of(FieldKind.NUMBER, FieldKind.BOOLEAN)) {
            if (allowed.contains(tried) && writeAs(tried, row, cell, out)) {
                kind = tried;
                return;
            }
        }
        kind = FieldKind.TEXT;
        firstText = asOdd(row, cell);
        probesLeft = PROBED_CELLS;
        writeText(row, cell, out);
    }

    private void misfit(CsvRow row, int cell) {
        String expected = switch (kind) {
            case NUMBER -> "numbers";
            case BOOLEAN -> "true or false";
            default -> "JSON";
        };
        if (!isInferred) {
            throw CliException.usage(row.describe(cell, name) + "; allowed by the schema: " + expected, "");
        }
        if (isSettled) {
            throw CliException.usage(
                    row.describe(cell, name) + ", whose earlier cells are " + expected,
                    "--text " + ShellWord.of(name) + " keeps the column as text");
        }
        kind = FieldKind.TEXT;
        oddCell = asOdd(row, cell);
    }

    /** The warning about a cell that makes the column text. Null for a code such as 01067, which is meant as text. */
    private String asOdd(CsvRow row, int cell) {
        String text = row.text(cell).strip();
        String advice = PLACEHOLDER.matcher(text).matches()
                ? "; if it stands for no value, add --null " + ShellWord.of(text)
                : "";
        return text.matches("'?\\d+|=\".*\"")
                ? null
                : row.describe(cell, name) + ", so the whole column is text" + advice;
    }

    /** Returns false, and writes nothing, if the cell is not of this kind. */
    private boolean writeAs(FieldKind wanted, CsvRow row, int cell, JsonBuffer out) {
        switch (wanted) {
            case NUMBER -> {
                return numbers.write(row, cell, out);
            }
            case BOOLEAN -> {
                String word = row.text(cell).strip().toLowerCase(Locale.ROOT);
                return writeIf(word.equals("true") || word.equals("false"), word, out);
            }
            case STRUCTURE -> {
                String json = row.text(cell);
                return writeIf(isOneValue(json), json, out);
            }
            case DATE ->
                out.addString(times.withYearFirst(rules.text(row, cell, name), () -> row.describe(cell, name)));
            case INSTANT ->
                out.addString(times.instant(rules.text(row, cell, name), () -> row.describe(cell, name))
                        .toString());
            default -> writeText(row, cell, out);
        }
        return true;
    }

    private static boolean writeIf(boolean fits, String json, JsonBuffer out) {
        if (fits) {
            out.add(json);
        }
        return fits;
    }

    private void writeText(CsvRow row, int cell, JsonBuffer out) {
        if (row.isPlain(cell) && row.firstByte(cell) != '\'') {
            out.add('"');
            out.add(row.bytes(), row.start(cell), row.end(cell));
            out.add('"');
        } else {
            out.addString(rules.text(row, cell, name));
        }
    }

    private static boolean isStructure(CsvRow row, int cell) {
        return (row.firstByte(cell) == '{' || row.firstByte(cell) == '[') && isOneValue(row.text(cell));
    }

    private static boolean isOneValue(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}

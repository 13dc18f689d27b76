package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What quotes and placeholders mean in one table. It is an export if the header has quotes, and the first rows have bare numbers or booleans
 * but no bare text. If all cells have quotes, they may mean nothing. A cell whose value depends on what the shape does not show is refused.
 */
final class CellRules {
    private static final Pattern NUMBER = Pattern.compile("-?[.,]?\\d[\\d.,]*([eE][+-]?\\d+)?");
    private static final Pattern NO_TEXT = Pattern.compile("(?i)-?[.,]?\\d.*|true|false");

    /** How exporters keep a spreadsheet from converting a code: as a formula that is one text, or after an apostrophe. */
    private static final Pattern PROTECTED = Pattern.compile("=\"((?:[^\"]++|\"\")*+)\"|'(\\+?\\d{3,})");

    private final Optional<Quoted> quoted; // empty if the table does not show it
    private final boolean isDetected;
    private final List<String> placeholders;
    private final boolean mayBeForSpreadsheet;

    private CellRules(Optional<Quoted> quoted, CsvSettings settings, boolean hasMark) {
        this.quoted = quoted;
        this.isDetected = settings.quoted().isEmpty();
        this.placeholders = settings.placeholders();
        this.mayBeForSpreadsheet = hasMark;
    }

    /** @param hasMark whether the table begins with a byte-order mark */
    static CellRules of(byte[] head, boolean hasMark, CsvLayout layout, CsvSettings settings) throws IOException {
        Optional<Quoted> quoted = settings.quoted().isPresent() ? settings.quoted() : detect(head, layout, settings);
        return new CellRules(quoted, settings, hasMark);
    }

    private static Optional<Quoted> detect(byte[] head, CsvLayout layout, CsvSettings settings) throws IOException {
        CsvRows rows = new CsvRows(new ByteArrayInputStream(head), layout, settings);
        CsvRow row = rows.row();
        BitSet bare = new BitSet(); // the columns with bare numbers or booleans
        BitSet delimited = new BitSet(); // those with numbers that need quotes, because they contain the delimiter
        try {
            if (!settings.hasHeader() || !hasQuotedHeader(rows, layout)) {
                return Optional.of(Quoted.ANY);
            }
            while (rows.next()) {
                boolean isMessage = row.width() == 1
                        && ClientLines.MESSAGE.matcher(row.text(0)).matches();
                for (int cell = 0; cell < row.cells() && !isMessage; cell++) {
                    String text = row.text(cell).strip();
                    if (row.isQuoted(cell)) {
                        if (text.indexOf(layout.delimiter()) >= 0
                                && NUMBER.matcher(text).matches()) {
                            delimited.set(cell);
                        }
                    } else if (!text.isEmpty() && !settings.placeholders().contains(text)) {
                        if (!NO_TEXT.matcher(text).matches()) {
                            return Optional.of(Quoted.ANY);
                        }
                        bare.set(cell);
                    }
                }
            }
        } catch (CliException e) {
            // The head may end inside a cell. A real mistake is reported when its row is read.
        }
        boolean markIsDelimiter = settings.decimal()
                .filter(mark -> mark.sign == layout.delimiter())
                .isPresent();
        boolean quotesNumbers = markIsDelimiter ? !delimited.isEmpty() : delimited.intersects(bare);
        return bare.isEmpty() || quotesNumbers ? Optional.empty() : Optional.of(Quoted.EXPORT);
    }

    private static boolean hasQuotedHeader(CsvRows rows, CsvLayout layout) throws IOException {
        CsvRow row = rows.row();
        while (rows.next()) {
            if (row.line() >= layout.firstLine() && row.width() > 0) {
                return IntStream.range(0, row.width()).allMatch(cell -> row.isQuoted(cell) || row.isBlank(cell));
            }
        }
        return false;
    }

    /** Whether the table is an export, so that a bare cell is meant as a number or a boolean. */
    boolean isExport() {
        return quoted.isPresent() && quoted.get() == Quoted.EXPORT;
    }

    /** Whether only its shape says that the table is an export. Python and spreadsheets can write the same shape. */
    boolean isGuessedExport() {
        return isDetected && isExport();
    }

    /** Whether its shape allows that, and the user has not said what it is. */
    boolean mayBeExport() {
        return isDetected && (quoted.isEmpty() || isExport());
    }

    private boolean quotesMarkText() {
        return quoted.isPresent() && quoted.get() != Quoted.ANY;
    }

    /** Whether the quotes of this cell make it text. */
    boolean isText(CsvRow row, int cell) {
        return row.isQuoted(cell) && quotesMarkText();
    }

    /** Whether this cell has quotes of which the meaning is not known. */
    boolean isInDoubt(CsvRow row, int cell) {
        return quoted.isEmpty() && row.isQuoted(cell);
    }

    /** Whether the cell is blank or a placeholder. */
    boolean hasNoValue(CsvRow row, int cell) {
        return row.isBlank(cell)
                || (!placeholders.isEmpty()
                        && !isText(row, cell)
                        && placeholders.contains(row.text(cell).strip()));
    }

    /** The text of a cell, without what protects it from a spreadsheet. */
    String text(CsvRow row, int cell, String column) {
        String text = row.text(cell);
        if (text.startsWith("=\"") || (text.startsWith("'") && !row.isQuoted(cell))) {
            Matcher code = PROTECTED.matcher(text);
            return !code.matches()
                    ? text
                    : code.group(1) == null ? code.group(2) : code.group(1).replace("\"\"", "\"");
        }
        if (!text.startsWith("'")) {
            return text;
        }
        boolean isGuarded = CsvOutput.needsApostrophe(text);
        if (isText(row, cell) && isGuarded) {
            return text.substring(1);
        }
        if (isGuessedExport() && row.isQuoted(cell) && mayBeForSpreadsheet) {
            throw CliException.usage(
                    row.describe(cell, column) + ", whose apostrophe may be that of --spreadsheet",
                    "export without that option, or keep the apostrophe with --quoted export");
        }
        if (isInDoubt(row, cell) && (isGuarded || mayBeForSpreadsheet)) {
            throw ambiguous(row.describe(cell, column));
        }
        return text;
    }

    /** The refusal of a cell, which is described, whose value depends on the program that has written the table. */
    static CliException ambiguous(String cell) {
        return CliException.usage(
                cell + ", whose meaning depends on the quotes",
                "--quoted export reads cells as consume --csv writes them, --quoted text keeps quoted cells as text, and --quoted any ignores quotes");
    }
}

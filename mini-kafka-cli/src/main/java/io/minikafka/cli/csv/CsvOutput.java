package io.minikafka.cli.csv;

import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import java.util.List;
import java.util.regex.Pattern;

/** Writes rows in which numbers are bare, and text is quoted and cannot be a formula. The console's csv.js has the same rule. */
public final class CsvOutput {
    /** Also after apostrophes, so that an import can tell the one that was added from those of the text. */
    private static final Pattern FORMULA =
            Pattern.compile("'*+(?!-\\d++(\\.\\d++)?\\z)([\t\r\n]|[\\p{Z}\\p{C}]*+[-=+@\uff0d\uff1d\uff0b\uff20])");

    /** Most likely an id, whose last digits a spreadsheet would replace with zeros. */
    private static final Pattern LONG_INTEGER = Pattern.compile("-?\\d{16,}");

    /** Words, JSON, times in UTC, and whole numbers that a spreadsheet shows digit for digit. */
    private static final Pattern STAYS =
            Pattern.compile("[\\p{L}{\\[\"]|(0|-?[1-9]\\d{0,10}|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)?\\z");

    private static final Pattern BOOLEAN_OR_DATE = Pattern.compile(
            "(?i)(true|false)\\s*\\z|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\\W*\\d");

    /** Excel takes 32,767 characters in a cell, and puts the rest into other cells. */
    private static final int CELL_CHARS = 32_000;

    private final Output out;
    private final char delimiter;
    private final DecimalMark decimal;
    private final boolean isForSpreadsheet;
    private String start; // of the next row

    /** @param isForSpreadsheet adds the byte-order mark by which Excel recognizes UTF-8, and guards against conversions */
    public CsvOutput(Output out, char delimiter, DecimalMark decimal, boolean isForSpreadsheet) {
        this.out = out;
        this.delimiter = delimiter;
        this.decimal = decimal;
        this.isForSpreadsheet = isForSpreadsheet;
        this.start = isForSpreadsheet ? "\uFEFF" : "";
    }

    /** Whether plain CSV puts an apostrophe before this text. The answer is the same for the text with that apostrophe. */
    static boolean needsApostrophe(String text) {
        return FORMULA.matcher(text).lookingAt();
    }

    /** The cell for a number or a boolean of JSON. */
    public String literal(String json) {
        if (isForSpreadsheet && LONG_INTEGER.matcher(json).matches()) {
            return text(json);
        }
        String cell = json.replace('.', decimal.sign);
        return cell.indexOf(delimiter) < 0 ? cell : '"' + cell + '"';
    }

    /** The cell for a text. */
    public String text(String text) {
        boolean isMarked = isForSpreadsheet
                ? !STAYS.matcher(text).lookingAt()
                        || BOOLEAN_OR_DATE.matcher(text).lookingAt()
                : needsApostrophe(text);
        String kept = isForSpreadsheet && text.length() > CELL_CHARS ? text.substring(0, CELL_CHARS) + "…" : text;
        return (isMarked ? "\"'" : "\"") + (out.isTerminal() ? SafeText.of(kept) : kept).replace("\"", "\"\"") + '"';
    }

    /** Prints cells that come from {@link #literal} or {@link #text}, or are empty. */
    public void row(List<String> cells) {
        String line = String.join(String.valueOf(delimiter), cells);
        out.line(start + (line.isEmpty() ? "\"\"" : line)); // readers skip an empty line
        start = "";
    }
}

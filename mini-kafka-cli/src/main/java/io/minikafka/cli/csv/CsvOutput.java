package io.minikafka.cli.csv;

import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import java.util.List;
import java.util.regex.Pattern;

/** Writes rows in which numbers are bare, and text is quoted and cannot be a formula. */
public final class CsvOutput {
    private static final Pattern FORMULA = Pattern.compile("[\t\r\n]|[\\p{Z}\\p{C}]*+[-=+@\uff0d\uff1d\uff0b\uff20]");
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-\\d++(\\.\\d++)?");

    private final Output out;
    private final char delimiter;
    private final DecimalMark decimal;
    private String start; // of the next row

    /** @param hasByteOrderMark Excel needs it to recognize UTF-8 */
    public CsvOutput(Output out, char delimiter, DecimalMark decimal, boolean hasByteOrderMark) {
        this.out = out;
        this.delimiter = delimiter;
        this.decimal = decimal;
        this.start = hasByteOrderMark ? "\uFEFF" : "";
    }

    /** The cell for a number or a boolean of JSON. */
    public String literal(String json) {
        String cell = json.replace('.', decimal.sign);
        return cell.indexOf(delimiter) < 0 ? cell : '"' + cell + '"';
    }

    /** The cell for a text. */
    public String text(String text) {
        boolean isFormula = FORMULA.matcher(text).lookingAt()
                && !NEGATIVE_NUMBER.matcher(text).matches();
        return (isFormula ? "\"'" : "\"") + (out.isTerminal() ? SafeText.of(text) : text).replace("\"", "\"\"") + '"';
    }

    /** Prints cells that come from {@link #literal} or {@link #text}, or are empty. */
    public void row(List<String> cells) {
        String line = String.join(String.valueOf(delimiter), cells);
        out.line(start + (line.isEmpty() ? "\"\"" : line)); // readers skip an empty line
        start = "";
    }
}

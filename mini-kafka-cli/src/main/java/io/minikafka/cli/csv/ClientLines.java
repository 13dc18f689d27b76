package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes the lines that database clients and reports print around the rows of a table. An instance sees the lines of one pass. It
 * compares only a few bytes of an ordinary row.
 */
final class ClientLines {
    /** Row counts, timings, prompts, rules and end marks. */
    static final Pattern MESSAGE = Pattern.compile(
            "\\(\\d+ (rows?|row\\(s\\))( affected)?\\)|\\\\\\.|\\x1a|EOF|[-=_*`]{3}.*"
                    + "|(\\d+|no) (rows?|record\\(s\\)) (selected|in set|returned|affected).*|(INSERT 0|COPY|UPDATE|DELETE) \\d+"
                    + "|(Time|Elapsed|Run Time|Completion time): .*|Timing is on\\.|SQL>.*|Changed database context .*|Warning: Null value is .*");

    private static final Pattern TOTAL =
            Pattern.compile("(?i)((grand |sub)?total[se]?|sum(a|me)?|somme|gesamt|totaal):?");
    private static final String TOTAL_INITIALS = "GSTgst";
    private static final String TOTAL_ENDINGS = "AELMSTaelmst: ";
    private static final Pattern COUNT = Pattern.compile("\\(?\\d+ r");
    private static final Pattern RULE = Pattern.compile("(?=.*---)-++(?:[,;|\t]-++)*+ *");
    /** A border, a rule with joints or gaps, or the start of a vertical layout. */
    private static final Pattern DRAWING = Pattern.compile("[-+=]*+(?<=[-=]\\+|\\+-)|[-=]++\\+[-+=]++|\\+[-=][-+=]++"
            + "| *+[\u2500-\u257f][\u2500-\u257f ]{2,}|(?=.*--)(-++ ++-[- ]*+|(?=.*\\|)(?=\\||.*[ :])[-:| ]++)"
            + "|-\\[ RECORD \\d+ ].*|\\*++ \\d+\\. row \\*+| ++\\w+ = [^,;|\t]*");

    private static final int SEEN_LINES = 10;

    private final List<String> names;
    private final List<String> placeholders;
    private long
            noteLine; // a row count, or a note that only its place at the end shows to be no row; 0 if there is none
    private boolean isSetOff; // whether a blank or skipped line follows the last row
    private boolean wasSetOff; // whether the last row followed a gap
    private long rows;
    private boolean beginWithDigits = true; // all rows so far

    ClientLines(List<String> names, List<String> placeholders) {
        this.names = names;
        this.placeholders = placeholders;
    }

    /** Refuses a table that is laid out for the eye, because padding and wrapped lines cannot be told from data. */
    static void requireNoDrawing(byte[] head, CsvSettings settings) {
        long first = settings.headerLine().orElse(1L);
        List<String> lines = new String(head, StandardCharsets.UTF_8)
                .lines()
                .skip(first - 1)
                .limit(SEEN_LINES)
                .takeWhile(line -> !line.contains("\""))
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            boolean underlinesPadding = i > 0
                    && RULE.matcher(lines.get(i)).matches()
                    && lines.get(i - 1).matches(" .*|.* [,;|\t].*");
            if (underlinesPadding
                    || (i == 0 && lines.get(0).matches(" .* \\| .*"))
                    || DRAWING.matcher(lines.get(i)).matches()) {
                throw CliException.usage(
                        "line " + (first + i) + " belongs to a table that is drawn for the eye",
                        "psql --csv, sqlite3 -csv -header, duckdb -csv -nullvalue '' and sqlplus -M 'csv on' print CSV; the output of"
                                + " mysql --batch --raw and sqlcmd -W -s , needs --quoting none --null NULL; if only a title is drawn, --header-line names the header");
            }
        }
    }

    boolean hasSeenOneRow() {
        return rows == 1;
    }

    void seeHeader() {
        noteLine = 0;
    }

    void seeGap() {
        isSetOff = rows > 0;
    }

    /** Takes each line below the header that is not blank. */
    boolean isNoRow(CsvRow row) {
        byte first = row.firstByte(0);
        boolean isDigit = first >= '0' && first <= '9';
        boolean breaksDigits = beginWithDigits && rows > 0 && !isDigit;
        boolean mayBeTotal = breaksDigits || (isSetOff && !wasSetOff) || beginsLikeTotalAndHasBlanks(row, first);
        boolean isAlone = names.size() > 1
                ? row.width() == 1
                : isSetOff || first == '(' || first == '\\' || first == 0x1a || first == 'W';
        boolean isNote = row.cells() < names.size() && (breaksDigits || (isAlone && isSetOff && !wasSetOff));
        if (((first == '-' || first == '=') && isRule(row))
                || ((isAlone || mayBeTotal)
                        && !row.isQuoted(row.firstFilled())
                        && isMessage(row, isAlone, mayBeTotal, isNote))) {
            seeGap();
            return true;
        }
        if (noteLine > 0) {
            throw CliException.usage(
                    "line " + noteLine + " looks like the end of the table, but rows follow it",
                    "import each table by itself, or give the line all of its cells if it is a row");
        }
        rows++;
        wasSetOff = isSetOff;
        isSetOff = false;
        beginWithDigits &= isDigit;
        return false;
    }

    /** A total leaves the columns of text blank. */
    private static boolean beginsLikeTotalAndHasBlanks(CsvRow row, byte first) {
        return TOTAL_INITIALS.indexOf(first) >= 0
                && TOTAL_ENDINGS.indexOf(row.bytes()[row.end(0) - 1]) >= 0
                && IntStream.range(1, row.cells()).anyMatch(row::isBlank);
    }

    private boolean isMessage(CsvRow row, boolean isAlone, boolean mayBeTotal, boolean mayBeNote) {
        String text = row.text(row.firstFilled()).strip();
        boolean isKnown = (isAlone && MESSAGE.matcher(text).matches())
                || (mayBeTotal && TOTAL.matcher(text).matches());
        if (placeholders.contains(text) || !(isKnown || (mayBeNote && !row.isBlank(0) && text.contains(" ")))) {
            return false;
        }
        noteLine = isKnown && !COUNT.matcher(text).lookingAt() ? noteLine : row.line();
        return true;
    }

    /** A rule has three characters in each column, or as many as a shorter name. Fewer are placeholders. */
    private boolean isRule(CsvRow row) {
        return row.bytes()[row.end(0) - 1] == row.firstByte(0)
                && row.width() == names.size()
                && IntStream.range(0, names.size())
                        .allMatch(cell -> !row.isQuoted(cell)
                                && row.text(cell).matches("-+|=+")
                                && row.text(cell).length()
                                        >= Math.min(3, names.get(cell).length())
                                && !placeholders.contains(row.text(cell)));
    }
}

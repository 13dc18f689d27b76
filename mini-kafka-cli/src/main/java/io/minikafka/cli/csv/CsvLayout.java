package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The delimiter and the start of a table, as its first lines show them. The delimiter is the one with which most rows have as many cells as
 * the header.
 *
 * @param firstLine of the header, or of the first row if there is none
 * @param hasTitle whether text above the header was taken for a title
 * @param isPadded whether a space follows each delimiter of the header, so that such a space is no part of a cell
 */
record CsvLayout(char delimiter, long firstLine, boolean hasTitle, boolean isPadded) {
    private static final List<Character> DELIMITERS = List.of(',', ';', '\t', '|');
    /** Excel reads the delimiter from such a first line. */
    private static final Pattern DECLARATION = Pattern.compile("\"?sep=([,;\t|])\"?[\r\n]");

    /** R puts spaces between quoted names, and may leave out that of the first column. */
    private static final Pattern OF_R =
            Pattern.compile("\"[^\"\r\n]*\"(?: \"|\r?\n\"[^\"\r\n]*\"([ \t])-?[\\d.]+\r?\n)");

    static final Pattern NUMBER_OR_DATE = Pattern.compile("[-\\d.,]+");

    private static final Comparator<Reading> BEST_FIRST = Comparator.comparingLong(Reading::fittingRows)
            .thenComparingInt(Reading::cells)
            .reversed();

    /** A row that is not blank. */
    private record Shape(
            long line,
            int cells,
            int width,
            long filled,
            String first,
            boolean hasNumber,
            boolean followsBlank,
            boolean isPadded) {}

    private record Reading(CsvLayout layout, int cells, long fittingRows) {}

    static CsvLayout of(byte[] head, CsvSettings settings) throws IOException {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        Matcher declared = DECLARATION.matcher(text);
        boolean isDeclared = declared.lookingAt();
        Matcher ofR = OF_R.matcher(text);
        if (ofR.lookingAt()
                && settings.delimiter().isEmpty()
                && settings.headerLine().orElse(1L) == 1) {
            return new CsvLayout(ofR.group(1) == null ? ' ' : ofR.group(1).charAt(0), 1, false, false);
        }
        List<Character> delimiters = settings.delimiter()
                .map(List::of)
                .orElse(isDeclared ? List.of(declared.group(1).charAt(0)) : DELIMITERS);
        long firstLine = settings.headerLine().orElse(isDeclared ? 2L : 1L);
        boolean mayHaveTitle = settings.headerLine().isEmpty() && settings.hasHeader();
        List<Reading> readings = new ArrayList<>();
        CsvLayout oneColumn = new CsvLayout(delimiters.get(0), firstLine, false, false);
        for (char delimiter : delimiters) {
            List<Shape> rows = shapes(head, new CsvLayout(delimiter, firstLine, false, false), settings);
            int comments = mayHaveTitle ? Math.max(commentRows(rows), messageRows(rows)) : 0;
            int titles = mayHaveTitle ? titleRows(rows.subList(comments, rows.size())) : 0;
            reading(delimiter, rows, comments + titles, comments).ifPresent(readings::add);
            if (comments > 0 && delimiter == oneColumn.delimiter) {
                oneColumn = new CsvLayout(delimiter, rows.get(comments).line, true, false);
            }
        }
        readings.sort(BEST_FIRST);
        if (readings.size() > 1 && BEST_FIRST.compare(readings.get(0), readings.get(1)) == 0) {
            throw CliException.usage(
                    "the cells may be separated by '" + readings.get(0).layout.delimiter + "' or by '"
                            + readings.get(1).layout.delimiter + "'",
                    "--delimiter says which");
        }
        return readings.isEmpty() ? oneColumn : readings.get(0).layout;
    }

    private static List<Shape> shapes(byte[] head, CsvLayout tried, CsvSettings settings) throws IOException {
        List<Shape> shapes = new ArrayList<>();
        CsvRows rows = new CsvRows(new ByteArrayInputStream(head), tried, settings);
        CsvRow row = rows.row();
        boolean followsBlank = false;
        try {
            while (rows.next()) {
                if (row.width() > 0 && row.line() >= tried.firstLine) {
                    long filled = IntStream.range(0, row.cells())
                            .filter(cell -> !row.isBlank(cell))
                            .count();
                    shapes.add(new Shape(
                            row.line(),
                            row.cells(),
                            row.width(),
                            filled,
                            row.text(0),
                            IntStream.range(0, row.cells())
                                    .anyMatch(cell -> NUMBER_OR_DATE
                                            .matcher(row.text(cell).strip())
                                            .matches()),
                            followsBlank,
                            settings.hasHeader() && row.isPadded()));
                }
                followsBlank = row.width() == 0;
            }
        } catch (CliException e) {
            // The delimiter is wrong, or the head ends inside a cell. A real mistake is reported when its row is read.
        }
        return shapes;
    }

    private static int messageRows(List<Shape> rows) {
        return (int) rows.stream()
                .limit(Math.max(0, rows.size() - 1))
                .takeWhile(row -> ClientLines.MESSAGE.matcher(row.first).matches()
                        && (row.width == 1 || row.first.startsWith("SQL>")))
                .count();
    }

    /** The rows with # above the header. The header may have one too, as in "#,name", or in "# x,y" above numbers. */
    private static int commentRows(List<Shape> rows) {
        int end =
                (int) rows.stream().takeWhile(row -> row.first.startsWith("#")).count();
        if (end == rows.size()) {
            return 0;
        }
        Shape next = rows.get(end);
        boolean isAboveNumbers = !next.hasNumber && end + 1 < rows.size() && rows.get(end + 1).hasNumber;
        for (int i = 0; i < end && !isAboveNumbers; i++) {
            Shape row = rows.get(i);
            if (row.width >= next.width && (!row.first.startsWith("# ") || (i == end - 1 && next.hasNumber))) {
                return i;
            }
        }
        return end;
    }

    /** A title is narrower than the table, and either fills at most half of it or is set off by a blank row. */
    private static int titleRows(List<Shape> rows) {
        int[] widths = rows.stream()
                .mapToInt(Shape::width)
                .filter(width -> width > 1)
                .sorted()
                .toArray();
        int usual = widths.length == 0 ? 0 : widths[widths.length / 2];
        int titles = 0;
        for (int i = 0; i + 1 < rows.size() && rows.get(i).width < usual; i++) {
            if (rows.get(i + 1).followsBlank || (titles == i && rows.get(i).filled * 2 <= usual)) {
                titles = i + 1;
            }
        }
        return titles;
    }

    /** Empty if the delimiter separates nothing, or only occurs in the data of a single column. */
    private static Optional<Reading> reading(char delimiter, List<Shape> rows, int titles, int comments) {
        if (rows.isEmpty() || rows.get(titles).cells < 2) {
            return Optional.empty();
        }
        Shape header = rows.get(titles);
        long fitting = rows.stream()
                .skip(titles)
                .filter(row -> row.cells >= header.width && row.width <= header.width)
                .count();
        if (titles > comments && (NUMBER_OR_DATE.matcher(header.first).matches() || fitting == 1)) {
            return reading(delimiter, rows, comments, comments);
        }
        return Optional.of(
                new Reading(new CsvLayout(delimiter, header.line, titles > 0, header.isPadded), header.width, fitting));
    }
}

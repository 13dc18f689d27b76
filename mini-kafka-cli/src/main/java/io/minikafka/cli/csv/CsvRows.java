package io.minikafka.cli.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.minikafka.cli.failure.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Objects;

/** Cuts UTF-8 into rows with FastCSV. Only one row is in memory. */
final class CsvRows {
    private static final String QUOTING =
            "a quote inside a cell is written twice, as in \"12\"\" pizza\"; --quoting backslash reads \\\" instead, and --quoting none a table without quoted cells";

    /** No byte becomes this character. */
    private static final char NO_QUOTE = Character.MAX_VALUE;

    private final Characters characters;
    private final CsvRow row;
    private final Iterator<CsvRow> parser;

    /** LF, CRLF and CR end a row. Inside quotes they stay as they are. */
    CsvRows(InputStream text, CsvLayout layout, CsvSettings settings) {
        Quoting quoting = settings.quoting().orElse(Quoting.DOUBLE);
        this.characters = new Characters(text, layout, quoting);
        this.row = new CsvRow();
        this.parser = CsvReader.builder()
                .fieldSeparator(layout.delimiter())
                .quoteCharacter(quoting == Quoting.NONE ? NO_QUOTE : '"')
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(2 * CsvRow.MAX_BYTES)
                .build(row, characters)
                .iterator();
    }

    /** Always the same object, which {@link #next} fills. */
    CsvRow row() {
        return row;
    }

    /** Returns false at the end. */
    boolean next() throws IOException {
        try {
            if (!parser.hasNext()) {
                return false;
            }
            parser.next();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            throw explained(Objects.requireNonNullElse(e.getCause(), e));
        }
        if (characters.hasEnded) { // the library would take the rest of the file for one cell
            throw CliException.usage("line " + row.line() + " has a quote that is never closed", QUOTING);
        }
        return true;
    }

    private CliException explained(Throwable cause) {
        if (cause instanceof CliException own) {
            return own;
        }
        return String.valueOf(cause.getMessage()).contains("after closing quote")
                ? CliException.usage("line " + row.line() + " has text after the closing quote of a cell", QUOTING)
                : row.tooLong();
    }

    /** One character for each byte, and a final line feed. So only a row with an open quote reaches the end. */
    private static final class Characters extends Reader {
        /** Hides a CR inside quotes from the library, which would join the row with the next one. Its low byte is the CR. */
        private static final char QUOTED_CR = 0x100 + '\r';

        private static final char PADDING = 0x100 + ' '; // a space that was left out

        private final InputStream in;
        private final CsvLayout layout;
        private final Quoting quoting;
        private final byte[] bytes = new byte[8192];
        private boolean hasLastLineFeed;
        private boolean hasEnded;
        private char last = '\n';
        private boolean isInQuotes;
        private boolean lastQuoteHasClosed;

        Characters(InputStream in, CsvLayout layout, Quoting quoting) {
            this.quoting = quoting;
            this.layout = layout;
            this.in = in;
        }

        @Override
        public int read(char[] into, int offset, int most) throws IOException {
            hasEnded = hasLastLineFeed;
            if (hasEnded) {
                return -1;
            }
            int count = in.read(bytes, 0, Math.min(most, bytes.length));
            if (count < 0) {
                hasLastLineFeed = true;
                into[offset] = '\n';
                return 1;
            }
            int end = offset;
            for (int i = 0; i < count; i++) {
                int ordinary = copyOrdinary(i, count, into, end);
                end += ordinary;
                i += ordinary;
                if (i == count) {
                    break;
                }
                char next = (char) (bytes[i] & 0xff);
                if (last == '\\' && isInQuotes && quoting == Quoting.BACKSLASH && (next == '"' || next == '\\')) {
                    next = (char) (CsvRow.ESCAPED | next); // the library knows no escapes
                } else if (next == '"' && quoting != Quoting.NONE) {
                    seeQuoteAfter(last);
                } else if (next == '\r' && isInQuotes) {
                    next = QUOTED_CR;
                } else if (layout.isPadded() && next == ' ' && last == layout.delimiter() && !isInQuotes) {
                    last = PADDING;
                    continue;
                }
                into[end++] = next;
                last = next;
            }
            return end == offset && most > 0 ? read(into, offset, most) : end - offset;
        }

        /** Copies bytes up to the first that a rule may concern, and returns their number. */
        private int copyOrdinary(int from, int to, char[] into, int at) {
            int count = 0;
            for (; from + count < to; count++) {
                char next = (char) (bytes[from + count] & 0xff);
                if (next <= '"' || next == '\\') {
                    break;
                }
                into[at + count] = next;
            }
            last = count == 0 ? last : into[at + count - 1];
            return count;
        }

        /** A quote opens at the start of a cell, or as the second of a pair inside one. */
        private void seeQuoteAfter(char previous) {
            boolean opens = !isInQuotes
                    && (previous == layout.delimiter()
                            || previous == PADDING
                            || previous == '\n'
                            || previous == '\r'
                            || (previous == '"' && lastQuoteHasClosed));
            lastQuoteHasClosed = isInQuotes;
            isInQuotes = opens;
        }

        @Override
        public void close() {
            // The input belongs to the command.
        }
    }
}

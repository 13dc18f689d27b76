package io.minikafka.cli.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.minikafka.cli.failure.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Iterator;
import java.util.Objects;

/** Cuts text into rows by the rules of RFC 4180. Only one row is in memory. */
final class CsvRows {
    private static final String QUOTING = "a quote inside a cell is written twice, as in \"12\"\" pizza\"";

    private final Characters characters;
    private final CsvRow row;
    private final Iterator<CsvRow> parser;

    /** @param text with line feeds as line ends */
    CsvRows(InputStream text, char delimiter, Charset encoding) {
        this.characters = new Characters(text);
        this.row = new CsvRow(encoding);
        this.parser = CsvReader.builder()
                .fieldSeparator(delimiter)
                .skipEmptyLines(false)
                .allowExtraFields(true)
                .allowMissingFields(true)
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
        private final InputStream in;
        private final byte[] bytes = new byte[8192];
        private boolean hasLastLineFeed;
        private boolean hasEnded;

        Characters(InputStream in) {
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
            for (int i = 0; i < count; i++) {
                into[offset + i] = (char) (bytes[i] & 0xff);
            }
            return count;
        }

        @Override
        public void close() {
            // The input belongs to the command.
        }
    }
}

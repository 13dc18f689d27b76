package io.minikafka.cli.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.text.Phrases;
import io.minikafka.common.text.TextInput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The row that was read last, as UTF-8. The parser gets one character for each byte, so that a cell of plain ASCII is
 * neither decoded nor encoded.
 */
final class CsvRow extends AbstractBaseCsvCallbackHandler<CsvRow> {
    static final int MAX_BYTES = 16 << 20;

    /** This bit marks a character that replaces the backslash before it. */
    static final int ESCAPED = 0x200;

    private static final int MAX_CELLS = 16_384;
    private static final int SHOWN_CHARS = 60;

    /** Has 1 for each byte that is not ASCII, or needs an escape in JSON. A lookup is faster than three comparisons. */
    private static final int[] NOT_PLAIN = IntStream.range(0, 256)
            .map(next -> next < ' ' || next > 0x7f || next == '"' || next == '\\' ? 1 : 0)
            .toArray();

    private final int[] starts = new int[MAX_CELLS + 1];
    private final boolean[] plain = new boolean[MAX_CELLS];
    private final boolean[] quoted = new boolean[MAX_CELLS];
    private byte[] bytes = new byte[1024];
    private int cells;
    private boolean isPlain; // whether all cells are, so that the slow checks are not needed

    @Override
    protected void handleBegin(long line) {
        cells = 0;
        isPlain = true;
    }

    @Override
    protected void handleField(int cell, char[] chars, int offset, int length, boolean isQuoted) {
        int start = starts[cell];
        if (cell == MAX_CELLS || start + length > MAX_BYTES) {
            throw tooLong();
        }
        if (start + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.min(MAX_BYTES, 2 * (start + length)));
        }
        byte[] into = bytes;
        int end = start;
        int escapes = 0;
        for (int i = offset; i < offset + length; i++) {
            char next = chars[i];
            end -= next / ESCAPED;
            into[end++] = (byte) next;
            escapes |= NOT_PLAIN[next & 0xff];
        }
        plain[cell] = escapes == 0;
        isPlain &= plain[cell];
        starts[cell + 1] = end;
        quoted[cell] = isQuoted;
        cells = cell + 1;
    }

    @Override
    protected CsvRow buildRecord() {
        return this;
    }

    /** Whether a space follows each delimiter. */
    boolean isPadded() {
        return IntStream.range(1, width()).allMatch(cell -> !isBlank(cell) && !quoted[cell] && firstByte(cell) == ' ');
    }

    /** Adds blank cells until the row has so many. */
    void fillUp(int wanted) {
        for (; cells < wanted; cells++) {
            starts[cells + 1] = starts[cells];
            quoted[cells] = false;
        }
    }

    boolean spansLines() {
        for (int at = 0, end = isPlain ? 0 : starts[cells]; at < end; at++) {
            if (bytes[at] == '\n' || bytes[at] == '\r') {
                return true;
            }
        }
        return false;
    }

    /** The line on which the row begins. */
    long line() {
        return getStartingLineNumber();
    }

    int cells() {
        return cells;
    }

    /** The number of cells without the blank ones at the end. */
    int width() {
        int width = cells;
        while (width > 0 && isBlank(width - 1)) {
            width--;
        }
        return width;
    }

    /** The first cell that is not blank, or else the first one. */
    int firstFilled() {
        return IntStream.range(0, cells)
                .filter(cell -> !isBlank(cell))
                .findFirst()
                .orElse(0);
    }

    byte[] bytes() {
        return bytes;
    }

    int start(int cell) {
        return starts[cell];
    }

    int end(int cell) {
        return starts[cell + 1];
    }

    /** Whether the cell is ASCII that a JSON string can hold without escapes. */
    boolean isPlain(int cell) {
        return plain[cell];
    }

    /** Zero for an empty cell. */
    byte firstByte(int cell) {
        return start(cell) < end(cell) ? bytes[start(cell)] : 0;
    }

    boolean isQuoted(int cell) {
        return quoted[cell];
    }

    boolean isBlank(int cell) {
        for (int i = start(cell); i < end(cell); i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t') {
                return false;
            }
        }
        return true;
    }

    String text(int cell) {
        return new String(bytes, start(cell), end(cell) - start(cell), StandardCharsets.UTF_8);
    }

    /** Whether all cells could be decoded. A zero is the sign of another encoding, except in quotes, where an export may have one. */
    boolean isText() {
        for (int cell = 0; cell < cells && !isPlain; cell++) {
            String text = plain[cell] ? "" : text(cell);
            if (text.indexOf(TextInput.UNDECODABLE) >= 0 || (!quoted[cell] && text.indexOf('\0') >= 0)) {
                return false;
            }
        }
        return true;
    }

    /** Begins a message about a cell. */
    String describe(int cell, String column) {
        return "line " + line() + " has " + shown(cell) + " in the column " + column;
    }

    String shown(int cell) {
        return '"' + Phrases.shortened(text(cell), SHOWN_CHARS) + '"';
    }

    CliException tooLong() {
        return CliException.usage(
                "line " + line() + " begins a row that is too long; allowed: " + MAX_BYTES + " bytes and " + MAX_CELLS
                        + " cells",
                "look for a quote that is not closed");
    }
}

package io.minikafka.common.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * A user's text as a stream of UTF-8. It has the given encoding, unless a byte-order mark declares UTF-8 or UTF-16. A mark is skipped at
 * the start of each line, because files get joined. A line can be read as soon as it has arrived, so a pipe has no delay.
 */
public final class TextInput extends InputStream {
    /** Stands for bytes that cannot be decoded in a {@linkplain #lenient lenient} input. Unicode reserves it for such uses. */
    public static final char UNDECODABLE = '\uFFFF';

    private static final String MARK = "\uFEFF";

    private final String name;
    private final InputStream in;
    private final boolean isStrict;
    private final char[] chars = new char[8192];

    private Charset encoding;
    private Reader reader; // null until the first read
    private ByteArrayInputStream chunk = new ByteArrayInputStream(new byte[0]);
    private long line = 1;
    private boolean atLineStart = true;
    private boolean hadMark;
    private boolean isRefused;
    private boolean hasEnded; // a terminal reports its end once

    /** A {@linkplain #strict strict} input in UTF-8. */
    public TextInput(String name, InputStream in) {
        this(name, in, StandardCharsets.UTF_8, true);
    }

    private TextInput(String name, InputStream in, Charset encoding, boolean isStrict) {
        this.name = name;
        this.in = new BufferedInputStream(in);
        this.encoding = encoding;
        this.isStrict = isStrict;
    }

    /**
     * Reading throws a {@link TextException} at bytes that cannot be decoded, and at a zero, which no text has.
     *
     * @param name what messages call the input, such as its path
     */
    public static TextInput strict(String name, InputStream in, Charset encoding) {
        return new TextInput(name, in, encoding, true);
    }

    /** For text with comments, in which a stray byte does no harm. The caller checks the other parts. */
    public static TextInput lenient(String name, InputStream in, Charset encoding) {
        return new TextInput(name, in, encoding, false);
    }

    /** Whether the input has begun with a byte-order mark. */
    public boolean hadMark() {
        return hadMark;
    }

    /** The failure for a line that is not text. */
    public TextException refusal(long inLine) {
        return new TextException(
                name + " is not " + encoding + " in line " + inLine + "; save it as UTF-8 without zero bytes");
    }

    @Override
    public int read() throws IOException {
        return hasText() ? chunk.read() : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return length == 0 ? 0 : hasText() ? chunk.read(into, offset, length) : -1;
    }

    private boolean hasText() throws IOException {
        while (chunk.available() == 0 && !hasEnded) {
            if (isRefused) { // only now, so that the lines before it are read
                throw refusal(line);
            }
            reader = reader == null ? open() : reader;
            int count = reader.read(chars);
            hasEnded = count < 0;
            if (count > 0) {
                chunk = new ByteArrayInputStream(
                        clean(new String(chars, 0, count)).getBytes(StandardCharsets.UTF_8));
            }
        }
        return !hasEnded;
    }

    private Reader open() throws IOException {
        in.mark(3);
        int first = in.read();
        int start = first < 0xEF ? first : (first << 8) | in.read();
        boolean isUtf16 = start == 0xFFFE || start == 0xFEFF;
        hadMark = isUtf16 || (start == 0xEFBB && in.read() == 0xBF);
        encoding = isUtf16 ? StandardCharsets.UTF_16 : hadMark ? StandardCharsets.UTF_8 : encoding;
        in.reset();
        return new InputStreamReader(
                first < 0 ? InputStream.nullInputStream() : in,
                encoding.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(isStrict ? '\0' : UNDECODABLE)));
    }

    private String clean(String decoded) {
        isRefused = isStrict && decoded.indexOf('\0') >= 0;
        String text = isRefused ? decoded.substring(0, decoded.indexOf('\0')) : decoded;
        for (int at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
            line++;
        }
        int start = atLineStart && text.startsWith(MARK) ? 1 : 0;
        atLineStart = text.endsWith("\n");
        return text.substring(start).replace("\n" + MARK, "\n");
    }
}

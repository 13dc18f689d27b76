package io.minikafka.common.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * A user's text as a stream of bytes in which each line ends with a line feed. CRLF and a lone CR are line ends. UTF-16 and UTF-32
 * with a byte-order mark become UTF-8. A mark is skipped at the start of each line, because files get joined. All other bytes stay
 * as they are, also if they are not UTF-8.
 *
 * <p>A line can be read as soon as its end has arrived, so a pipe or a terminal has no delay. Reading throws a {@link
 * TextException} if the input is in an encoding that cannot be known for sure, or breaks the rules of its encoding.
 */
public final class TextInput extends InputStream {
    private static final int CHUNK_BYTES = 8192;
    private static final int LATER_CHUNK_BYTES = 64 << 10;
    private static final byte[] MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NONE = {};

    private final String name;
    private final InputStream in;
    private final boolean keepsCarriageReturns;

    private Chunks chunks; // null until the first read
    private byte[] text = NONE;
    private int position;
    private int limit;
    private boolean ended;
    private boolean atLineStart = true;
    private boolean afterCarriageReturn;
    private int heldOfMark;
    private boolean hadMark;

    private interface Chunks {
        /** Waits for some bytes. Returns none at the end. */
        byte[] next() throws IOException;
    }

    /**
     * @param name what messages call the input, such as its path
     * @param in is closed with this stream
     */
    public TextInput(String name, InputStream in) {
        this(name, in, false);
    }

    private TextInput(String name, InputStream in, boolean keepsCarriageReturns) {
        this.name = name;
        this.in = in;
        this.keepsCarriageReturns = keepsCarriageReturns;
    }

    /** The same for text in which a CR may be data. Each CR stays as it is, and only a line feed begins a new line. */
    public static TextInput keepingCarriageReturns(String name, InputStream in) {
        return new TextInput(name, in, true);
    }

    /** Whether a byte-order mark was skipped so far. */
    public boolean hadMark() {
        return hadMark;
    }

    @Override
    public int read() throws IOException {
        return hasText() ? text[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        if (!hasText()) {
            return -1;
        }
        int count = Math.min(length, limit - position);
        System.arraycopy(text, position, into, offset, count);
        position += count;
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    private boolean hasText() throws IOException {
        while (position == limit && !ended) {
            clean(chunks == null ? first() : chunks.next());
        }
        return position < limit;
    }

    /** Waits for the first line and no longer, and chooses the encoding by what has arrived. */
    private byte[] first() throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        int length = 0;
        int count = 0;
        boolean hasLine = false;
        while (count >= 0 && length < buffer.length && (!hasLine || Encodings.isInDoubt(buffer, length))) {
            count = in.read(buffer, length, buffer.length - length);
            hasLine |= hasLineEnd(buffer, length, length + count);
            length += Math.max(0, count);
        }
        byte[] head = Arrays.copyOf(buffer, length);
        InputStream rest = count < 0 ? InputStream.nullInputStream() : in; // a terminal reports its end once
        Optional<Charset> wide = Encodings.of(name, head, count < 0);
        if (wide.isPresent()) {
            chunks = decoded(new SequenceInputStream(new ByteArrayInputStream(head), rest), wide.get());
            return chunks.next();
        }
        byte[] later = count < 0 ? buffer : new byte[LATER_CHUNK_BYTES];
        chunks = () -> Arrays.copyOf(later, Math.max(0, rest.read(later)));
        return head;
    }

    private static boolean hasLineEnd(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                return true;
            }
        }
        return false;
    }

    private Chunks decoded(InputStream bytes, Charset wide) {
        Reader reader = new InputStreamReader(bytes, wide.newDecoder());
        char[] chars = new char[CHUNK_BYTES];
        return () -> {
            try {
                return new String(chars, 0, Math.max(0, reader.read(chars))).getBytes(StandardCharsets.UTF_8);
            } catch (CharacterCodingException e) {
                throw new TextException(
                        name + " begins as " + Encodings.family(wide)
                                + ", but is cut off or goes on in another encoding; save it as UTF-8",
                        e);
            }
        };
    }

    private void clean(byte[] chunk) {
        position = 0;
        if (chunk.length > 0 && heldOfMark == 0 && !afterCarriageReturn && staysAsItIs(chunk)) {
            text = chunk;
            limit = chunk.length;
            atLineStart = chunk[limit - 1] == '\n';
            return;
        }
        text = new byte[heldOfMark + chunk.length];
        limit = 0;
        for (byte next : chunk) {
            if (atLineStart && next == MARK[heldOfMark]) {
                heldOfMark = (heldOfMark + 1) % MARK.length;
                hadMark |= heldOfMark == 0;
                afterCarriageReturn = false;
                continue;
            }
            releaseHeld();
            boolean endsLine = next == '\r' && !keepsCarriageReturns;
            if (next != '\n' || !afterCarriageReturn) {
                text[limit++] = endsLine ? (byte) '\n' : next;
            }
            afterCarriageReturn = endsLine;
            atLineStart = afterCarriageReturn || next == '\n';
        }
        ended = chunk.length == 0;
        if (ended) {
            releaseHeld();
        }
    }

    /** Whether the chunk has neither the first byte of a mark nor a CR that ends a line, as most chunks do. */
    private boolean staysAsItIs(byte[] chunk) {
        byte mark = MARK[0];
        byte lineEnd = keepsCarriageReturns ? mark : (byte) '\r';
        for (byte next : chunk) {
            if (next == mark || next == lineEnd) {
                return false;
            }
        }
        return true;
    }

    /** The bytes began like a mark, but are another character. */
    private void releaseHeld() {
        for (int i = 0; i < heldOfMark; i++) {
            text[limit++] = MARK[i];
        }
        heldOfMark = 0;
    }
}

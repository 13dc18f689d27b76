package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads lines as bytes, so that binary data stays unchanged. The last line may lack its line feed. */
final class LineReader implements Lines {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final int maxBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;
    private long lines;
    private boolean hadLineFeed;

    /** @param maxBytes the length of the longest line that is accepted */
    LineReader(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    @Override
    public byte[] next() throws IOException {
        ByteArrayOutputStream begun = null; // only for a line that the buffer does not hold whole
        hadLineFeed = false;
        while (!hadLineFeed && (position < limit || fill())) {
            int start = position;
            int end = endOfLine(buffer, start, limit);
            if ((begun == null ? 0 : begun.size()) + end - start > maxBytes) {
                throw CliException.usage("line " + (lines + 1) + " is longer than " + maxBytes + " bytes", "");
            }
            hadLineFeed = end < limit;
            position = hadLineFeed ? end + 1 : end;
            if (hadLineFeed && begun == null) {
                return counted(Arrays.copyOfRange(buffer, start, end));
            }
            begun = begun == null ? new ByteArrayOutputStream() : begun;
            begun.write(buffer, start, end - start);
        }
        return begun == null ? null : counted(begun.toByteArray());
    }

    @Override
    public long lineNumber() {
        return lines;
    }

    /** Whether the last line that {@link #next} has returned ended with a line feed, and not with the input. */
    boolean hadLineFeed() {
        return hadLineFeed;
    }

    private static int endOfLine(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] == '\n') {
                return at;
            }
        }
        return to;
    }

    private byte[] counted(byte[] line) {
        lines++;
        return line;
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }
}

package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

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
        ByteArrayOutputStream line = null;
        hadLineFeed = false;
        while (true) {
            if (position == limit && !fill()) {
                return line == null ? null : counted(line);
            }
            line = line == null ? new ByteArrayOutputStream() : line;
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            line.write(buffer, start, position - start);
            if (line.size() > maxBytes) {
                throw CliException.usage("line " + (lines + 1) + " is longer than " + maxBytes + " bytes", "");
            }
            if (position < limit) {
                position++;
                hadLineFeed = true;
                return counted(line);
            }
        }
    }

    @Override
    public long lineNumber() {
        return lines;
    }

    /** Whether the last line that {@link #next} has returned ended with a line feed, and not with the input. */
    boolean hadLineFeed() {
        return hadLineFeed;
    }

    private byte[] counted(ByteArrayOutputStream line) {
        lines++;
        return line.toByteArray();
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }
}

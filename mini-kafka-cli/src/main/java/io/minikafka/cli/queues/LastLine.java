package io.minikafka.cli.queues;

import io.minikafka.cli.terminal.SafeText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Passes bytes on unchanged, and remembers the beginning of the last line that is not blank.
 *
 * <p>Threads: one thread writes, and any thread may call {@link #text}.
 */
final class LastLine extends OutputStream {
    static final int MAX_BYTES = 500;

    /** A control sequence of ECMA-48, such as a color, also if its end is cut off. */
    private static final Pattern SEQUENCE = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]?");

    private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}+");

    private final OutputStream to;
    private final Object lock = new Object(); // guards the fields below
    private final byte[] line = new byte[MAX_BYTES];
    private int length;
    private boolean isCut;
    private String last = "";

    LastLine(OutputStream to) {
        this.to = to;
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        synchronized (lock) {
            for (int i = from; i < from + count; i++) {
                add(bytes[i]);
            }
        }
        to.write(bytes, from, count);
        to.flush();
    }

    /** The line without colors and control characters; empty text if there is none. It need not have ended. */
    String text() {
        synchronized (lock) {
            String text = new String(line, 0, length, StandardCharsets.UTF_8);
            if (isCut && text.endsWith("\uFFFD")) { // the cut has split a character
                text = text.substring(0, text.length() - 1);
            }
            text = CONTROLS.matcher(SEQUENCE.matcher(text).replaceAll(""))
                    .replaceAll(" ")
                    .strip();
            return text.isEmpty() ? last : SafeText.of(text) + (isCut ? "..." : "");
        }
    }

    private void add(byte next) {
        if (next == '\n' || next == '\r') {
            last = text();
            length = 0;
            isCut = false;
        } else if (length < MAX_BYTES) {
            line[length++] = next;
        } else {
            isCut = true;
        }
    }
}

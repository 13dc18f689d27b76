package io.minikafka.cli.terminal;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.text.StandardStreams;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Standard output with a buffer. A write throws {@link BrokenPipe} if the reader has gone, and a {@link CliException} for any
 * other error, such as a full disk. All later writes fail in the same way, so the output has no gap.
 */
public final class Output {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final byte[] LINE_FEED = {'\n'};

    private final boolean terminal;
    private OutputStream stream;
    private RuntimeException failure; // null until a write fails
    private boolean needsReader = true;

    public Output(OutputStream stream, boolean terminal) {
        this.stream = new BufferedOutputStream(stream, BUFFER_BYTES);
        this.terminal = terminal;
    }

    /** Whether this is a terminal. Control characters must be escaped then. */
    public boolean isTerminal() {
        return terminal;
    }

    /** Prints one line unchanged. The caller has escaped untrusted text. */
    public void line(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
        endLine();
    }

    public void endLine() {
        bytes(LINE_FEED);
    }

    /** Prints one line of JSON. */
    public void json(Json.Writer value) {
        encodedJson(Json.bytes(value));
    }

    /** Prints one line with a JSON object, whose fields {@code fields} writes. */
    public void jsonObject(Json.Writer fields) {
        json(Json.objectOf(fields::writeTo));
    }

    /** Prints one line of JSON that the caller has encoded. */
    public void encodedJson(byte[] utf8) {
        if (terminal) {
            line(SafeText.ofJson(new String(utf8, StandardCharsets.UTF_8)));
        } else {
            bytes(utf8);
            endLine();
        }
    }

    public void bytes(byte[] bytes) {
        requireIntact();
        try {
            stream.write(bytes);
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Drops all further output, for a command that must go on after a {@link BrokenPipe}. */
    public void discard() {
        stream = OutputStream.nullOutputStream();
        failure = null;
    }

    /** From now on, a closed pipe only drops all further output, and throws no {@link BrokenPipe}. */
    public void continueWithoutReader() {
        needsReader = false;
    }

    public void flush() {
        requireIntact();
        try {
            stream.flush();
        } catch (IOException e) {
            fail(e);
        }
    }

    private void requireIntact() {
        if (failure != null) {
            throw failure;
        }
    }

    private void fail(IOException cause) {
        boolean isClosed = StandardStreams.isClosedPipe(cause);
        if (isClosed && !needsReader) {
            discard();
            return;
        }
        failure = isClosed
                ? new BrokenPipe(cause)
                : new CliException(
                        ExitCode.FAILED,
                        "standard output cannot be written (" + cause.getMessage() + "), so the output is incomplete",
                        "",
                        cause);
        throw failure;
    }
}

package io.minikafka.cli.terminal;

import io.minikafka.common.text.StandardStreams;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The streams and signals of the process. Tests pass their own.
 *
 * @param in a {@link FileInputStream} only if it is a regular file, which can be read twice
 */
public record Streams(InputStream in, Output out, PrintStream err, Terminals terminals, Interrupts interrupts) {
    /** The standard streams of this process. */
    public static Streams standard(Terminals terminals, Interrupts interrupts) {
        Output out = new Output(new FileOutputStream(FileDescriptor.out), terminals.out());
        InputStream in = new File("/dev/stdin").isFile() ? new FileInputStream(FileDescriptor.in) : System.in;
        return new Streams(in, out, System.err, terminals, interrupts);
    }

    /** Prints a line to standard output. Like the next two methods, it escapes the text, which may be untrusted. */
    public void say(String text) {
        out.line(SafeText.of(text));
    }

    /** Prints a line to standard error. */
    public void note(String text) {
        err.println(SafeText.of(text));
    }

    public void warn(String text) {
        note("warning: " + text);
    }

    /** Reads a line that a person types, and nothing after it. Empty at the end of the input. */
    public Optional<String> readLine() {
        try {
            return StandardStreams.readLine(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

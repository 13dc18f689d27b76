package io.minikafka.common.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Tells whether a person or a program is at the other end of a standard stream, and reads what a person answers. */
public final class StandardStreams {
    private StandardStreams() {}

    /**
     * Whether a stream is a terminal. Only Linux can tell. Elsewhere it is a guess, which Java 22 to 24 answer with yes too often.
     *
     * @param descriptor 0 for standard input, 1 for standard output, 2 for standard error
     */
    @SuppressWarnings("SystemConsoleNull") // see above
    public static boolean isTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }

    /** Reads a line that a person types, and nothing after it. Empty at the end of the input. */
    public static Optional<String> readLine(InputStream in) throws IOException {
        int next = in.read();
        if (next < 0) {
            return Optional.empty();
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (; next >= 0 && next != '\n'; next = in.read()) {
            line.write(next);
        }
        return Optional.of(line.toString(StandardCharsets.UTF_8));
    }
}

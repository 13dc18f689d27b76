package io.minikafka.common.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells whether a person or a program is at the other end of a standard stream. */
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
}

package io.minikafka.common.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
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

    /**
     * Whether a write has failed because the reader of a pipe has gone, as with {@code | head}. Java has only the system's message
     * for that, which may be translated. So it is compared with the message of a pipe that is closed for this purpose.
     */
    public static boolean isClosedPipe(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.toLowerCase(Locale.ROOT).contains("pipe")) {
            return true; // also on Windows, where Java makes its own pipes of sockets
        }
        Pipe pipe;
        try {
            pipe = Pipe.open();
            pipe.source().close();
        } catch (IOException e) {
            return false;
        }
        try (Pipe.SinkChannel sink = pipe.sink()) {
            sink.write(ByteBuffer.allocate(1));
            return false;
        } catch (IOException e) {
            return message.equals(e.getMessage());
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

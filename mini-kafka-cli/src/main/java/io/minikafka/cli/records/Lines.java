package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import java.io.IOException;

/** The lines of an input, as bytes. */
interface Lines {
    /**
     * Returns the next line without its line end, or null at the end.
     *
     * @throws CliException if the line is too long
     */
    byte[] next() throws IOException;

    /** The number of the last line that {@link #next} has returned. The first one is 1. */
    long lineNumber();
}

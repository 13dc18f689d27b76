package io.minikafka.broker.log;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The file {@code copy-goal} of a log that has replaced a stray. A log that ends before its offset is an unfinished copy, which is not
 * worth another stray.
 */
record CopyGoal(FileSystem files, Path folder) {
    private static final String FILE = "copy-goal";

    /** Returns 0 if the file is missing or damaged. */
    long load() throws IOException {
        Path file = folder.resolve(FILE);
        String text = files.exists(file) ? new String(files.read(file), StandardCharsets.US_ASCII).strip() : "";
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    void store(long offset) throws IOException {
        files.replace(folder.resolve(FILE), (offset + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}

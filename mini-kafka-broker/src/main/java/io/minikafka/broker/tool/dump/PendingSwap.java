package io.minikafka.broker.tool.dump;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An unfinished compaction of a broker that was killed: one cleaned segment replaces those from {@code baseOffset} to
 * {@code endOffset}. The next start finishes it.
 */
record PendingSwap(Path file, long baseOffset, long endOffset) {
    private static final String FILE = "compaction-swap";
    private static final Pattern CONTENT = Pattern.compile("0\n1\n(\\d{1,18}) (\\d{1,18})\n");
    private static final int MAX_BYTES = 4096;

    /**
     * Reads the file in a partition's folder; empty if there is none.
     *
     * @throws IOException if the file is invalid; no broker starts with it
     */
    static Optional<PendingSwap> of(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Matcher content =
                CONTENT.matcher(Files.size(file) > MAX_BYTES ? "" : Files.readString(file, StandardCharsets.UTF_8));
        if (!content.matches()) {
            throw new IOException(file + " does not say which segments a compaction replaces");
        }
        return Optional.of(new PendingSwap(file, Long.parseLong(content.group(1)), Long.parseLong(content.group(2))));
    }

    /** Whether the segment with {@code offset} is being replaced, so that files may be missing. */
    boolean concerns(long offset) {
        return offset >= baseOffset && offset < endOffset;
    }
}

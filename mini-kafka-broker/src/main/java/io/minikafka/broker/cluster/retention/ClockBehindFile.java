package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code clock-behind}: until when the machine's clock was behind. Segments that were written before that may be younger than
 * their modification time says, also after the clock is corrected and the broker restarts.
 *
 * <p>Threads: the one that starts the broker loads it, the cluster's event loop calls {@link #update}, and the storage thread stores it.
 */
public final class ClockBehindFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClockBehindFile.class);
    private static final long STILL_BEHIND = Long.MAX_VALUE;

    private final FileSystem files;
    private final Path file;
    private final FailureLog failures = new FailureLog();
    private volatile long untilMs; // written by the event loop
    private long storedMs;

    private ClockBehindFile(FileSystem files, Path file, long storedMs) {
        this.files = files;
        this.file = file;
        this.untilMs = storedMs;
        this.storedMs = storedMs;
    }

    /** A damaged file means that the clock is still behind. */
    public static ClockBehindFile load(FileSystem files, Path dataFolder) throws IOException {
        Path file = dataFolder.resolve("clock-behind");
        String text = files.exists(file) ? new String(files.read(file), StandardCharsets.US_ASCII).strip() : "0";
        return new ClockBehindFile(files, file, text.matches("[0-9]{1,18}") ? Long.parseLong(text) : STILL_BEHIND);
    }

    /** Returns the new value. */
    long update(ClockVote vote) {
        if (vote.mayBeBehind()) {
            untilMs = STILL_BEHIND;
        } else if (untilMs == STILL_BEHIND) {
            untilMs = vote.ownMs();
        }
        return untilMs;
    }

    /** Writes the file if the value has changed. After a failure, the next call tries again. */
    public void store() {
        long value = untilMs;
        if (value == storedMs) {
            return;
        }
        try {
            files.replace(file, (value + "\n").getBytes(StandardCharsets.US_ASCII));
            storedMs = value;
            failures.succeeded(() -> LOG.info("{} is written again", file));
        } catch (IOException e) {
            failures.failed(() -> LOG.warn("{} cannot be written now: {}", file, e.toString()));
        }
    }
}

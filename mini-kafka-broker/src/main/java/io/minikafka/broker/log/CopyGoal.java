package io.minikafka.broker.log;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code copy-goal} of a log that has replaced a stray. A log that ends before its offset is an unfinished copy, which is not
 * worth another stray.
 *
 * @param lossyEpoch of the partition's last unclean election. A later one voids the goal, because the partition may be shorter then
 */
public record CopyGoal(long offset, int lossyEpoch) {
    private static final String FILE = "copy-goal";

    /** Whether the log ends before an earlier goal that is still valid. False if the file is missing or damaged. */
    boolean followsUnfinishedCopy(PartitionLog log) throws IOException {
        Path file = log.folder().resolve(FILE);
        String text =
                log.files().exists(file) ? new String(log.files().read(file), StandardCharsets.US_ASCII).strip() : "";
        Matcher earlier = Pattern.compile("([0-9]{1,18}) " + lossyEpoch).matcher(text);
        return earlier.matches() && log.logEndOffset() < Long.parseLong(earlier.group(1));
    }

    void store(FileSystem files, Path folder) throws IOException {
        files.replace(folder.resolve(FILE), (offset + " " + lossyEpoch + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}

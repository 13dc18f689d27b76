package io.minikafka.broker.log.recovery;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code dismissed-gaps} of a log: missing offsets that an operator knows of. Each start and each check finds them again, but they
 * are no longer reported.
 *
 * <p>Threads: any, but one at a time adds.
 */
final class DismissedGaps {
    static final String FILE = "dismissed-gaps";

    private static final Logger LOG = LoggerFactory.getLogger(DismissedGaps.class);

    private record Range(long from, long upTo) {}

    private volatile List<Range> ranges = List.of();

    void load(FileSystem files, Path folder) {
        try {
            List<Range> loaded = new ArrayList<>();
            for (String line : CheckpointText.lines(files.read(folder.resolve(FILE)))) {
                String[] fields = CheckpointText.fields(line, 2, "two offsets");
                loaded.add(new Range(Long.parseLong(fields[0]), Long.parseLong(fields[1])));
            }
            ranges = List.copyOf(loaded);
        } catch (IOException | NumberFormatException e) {
            LOG.warn("{} cannot be read, so its gaps are reported again: {}", folder.resolve(FILE), e.toString());
        }
    }

    boolean covers(long from, long upTo) {
        return ranges.stream().anyMatch(range -> range.from <= from && upTo <= range.upTo);
    }

    /** Waits for the disk. */
    void add(List<Gap> gaps, FileSystem files, Path folder) throws IOException {
        List<Range> next = new ArrayList<>(ranges);
        gaps.forEach(gap -> next.add(new Range(gap.firstOffset(), gap.endOffset())));
        files.replace(
                folder.resolve(FILE),
                CheckpointText.of(next.stream()
                        .map(range -> range.from + " " + range.upTo)
                        .toList()));
        ranges = List.copyOf(next);
    }
}

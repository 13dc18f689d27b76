package io.minikafka.quorum;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** The entries in the files of one voter. */
record StoredEntries(Path folder) {
    boolean has(long index) throws IOException {
        for (LogSegmentPath segment : segments()) {
            int entries = SegmentScan.of(Files.readAllBytes(segment.getPath())).entries();
            if (first(segment) <= index && index < first(segment) + entries) {
                return true;
            }
        }
        return false;
    }

    /** Leaves the files as if the voter had been killed before it wrote this entry. */
    void endBefore(long index) throws IOException {
        for (LogSegmentPath segment : segments()) {
            byte[] content = Files.readAllBytes(segment.getPath());
            SegmentScan scan = SegmentScan.of(content);
            if (first(segment) + scan.entries() >= index) {
                Files.delete(segment.getPath());
                if (first(segment) < index) {
                    while (first(segment) + scan.entries() > index) {
                        scan = SegmentScan.of(Arrays.copyOf(content, scan.end() - 1));
                    }
                    Files.write(
                            segment.getPath().resolveSibling("log_inprogress_" + first(segment)),
                            Arrays.copyOf(content, scan.end()));
                }
            }
        }
    }

    private static long first(LogSegmentPath segment) {
        return Long.parseLong(segment.getPath().getFileName().toString().replaceAll("\\D*(\\d+).*", "$1"));
    }

    private List<LogSegmentPath> segments() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                    .toList();
        }
    }
}

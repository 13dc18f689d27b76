package io.minikafka.quorum;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the segments of the metadata log before Ratis reads them. It drops a torn tail: a voter acknowledges an entry only
 * when it is on the disk, so nobody counts on one that a power cut has interrupted. It refuses all other damage.
 *
 * <p>Ratis cannot tell the two apart. With its policy EXCEPTION it refuses a torn entry that preallocated zeros follow, and with
 * WARN_AND_RETURN it drops the intact entries behind a damaged one.
 */
final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private static final Pattern OPEN = Pattern.compile("log_inprogress_\\d+");
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");

    private LogRecovery() {}

    /**
     * @param folder of the log; may be new
     * @throws IOException that names a damaged file and the remedy; the file stays as it is
     */
    static void run(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        for (Path file : files) {
            String name = file.getFileName().toString();
            Matcher closed = CLOSED.matcher(name);
            if (closed.matches()) {
                requireWhole(folder, file, Long.parseLong(closed.group(2)) - Long.parseLong(closed.group(1)) + 1);
            } else if (OPEN.matcher(name).matches()) {
                dropTornTail(folder, file);
            }
        }
    }

    /** A segment was on the disk before it was closed, so no part of it is torn. */
    private static void requireWhole(Path folder, Path file, long entries) throws IOException {
        SegmentScan scan = SegmentScan.of(Files.readAllBytes(file));
        if (scan.entries() != entries || scan.rest() != SegmentScan.Rest.NOTHING) {
            throw damaged(folder, file, scan);
        }
    }

    private static void dropTornTail(Path folder, Path file) throws IOException {
        SegmentScan scan = SegmentScan.of(Files.readAllBytes(file));
        if (scan.rest() == SegmentScan.Rest.INTACT_ENTRIES) {
            throw damaged(folder, file, scan);
        }
        if (scan.rest() == SegmentScan.Rest.FRAGMENT) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(scan.end()).force(true);
            }
            LOG.warn("{} is cut at position {}: its last entry was not written completely", file, scan.end());
        }
    }

    private static IOException damaged(Path folder, Path file, SegmentScan scan) {
        return new IOException(file + " is damaged at position " + scan.end()
                + ". If the other brokers have a controller, move " + folder
                + " out of the data folder and start again: this"
                + " broker keeps its records and gets the metadata from them. If they cannot elect one, bring back a copy of"
                + " the file, or see leave-cluster in docs/cluster.md");
    }
}

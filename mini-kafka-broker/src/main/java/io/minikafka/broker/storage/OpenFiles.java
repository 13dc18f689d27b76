package io.minikafka.broker.storage;

import io.minikafka.broker.overload.HeapBudgets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shares out the files that the operating system lets this process open ({@code ulimit -n}). Connections count as
 * files, and may take half of them. So clients cannot use up the files that others need, whether with partitions,
 * segments or connections. It also counts segments, which take some heap even when their files are closed.
 *
 * <p>Threads: any.
 */
public final class OpenFiles {
    /** A log writes to the batches and two indexes of its last segment. */
    private static final int FILES_OF_PARTITION = 3;

    /** This many are always allowed, so that a start need not read the limit. */
    private static final int FEW = 100;

    /** What a segment with closed files takes in the heap: measured, and mostly the paths and locks of its four files. */
    private static final int BYTES_OF_SEGMENT = 1_200;

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final String LIMIT = "Max open files";

    private final AtomicInteger ofLogs = new AtomicInteger();
    private final AtomicInteger segments = new AtomicInteger();
    private final long manySegments = HeapBudgets.SEGMENTS.bytes() / BYTES_OF_SEGMENT;
    private volatile int limit; // 0 until somebody asks

    public OpenFiles() {}

    OpenFiles(int limit) {
        this.limit = limit;
    }

    /** The limit of this process; {@code Integer.MAX_VALUE} if {@code /proc} does not have it. */
    public int limit() {
        if (limit == 0) {
            limit = read();
        }
        return limit;
    }

    private static int read() {
        try {
            for (String line : Files.readAllLines(LIMITS)) {
                if (line.startsWith(LIMIT)) {
                    return Integer.parseInt(
                            line.substring(LIMIT.length()).trim().split(" ", 2)[0]);
                }
            }
            return Integer.MAX_VALUE;
        } catch (IOException | NumberFormatException e) { // "unlimited"
            return Integer.MAX_VALUE;
        }
    }

    /** Whether there may be so many connections. */
    public boolean allowConnections(int count) {
        return count <= FEW || count <= limit() / 2;
    }

    /** How many partitions the broker may have. */
    public int maxPartitions() {
        return Math.max(FEW, maxOfLogs() / FILES_OF_PARTITION);
    }

    private int maxOfLogs() {
        return limit() / 8 * 3;
    }

    /** A log has opened a file, and keeps it open. */
    public void opened() {
        ofLogs.incrementAndGet();
    }

    /** A log has closed a file. */
    public void closed() {
        ofLogs.decrementAndGet();
    }

    public void segmentAdded() {
        segments.incrementAndGet();
    }

    public void segmentRemoved() {
        segments.decrementAndGet();
    }

    /** Whether there are so many segments, or open files, that small segments should not end. */
    public boolean needLargerSegments() {
        return segments.get() > manySegments || areTooMany();
    }

    /** Whether logs have to close files that nobody uses. */
    public boolean areTooMany() {
        int open = ofLogs.get();
        return open > FEW && open > maxOfLogs();
    }
}

package io.minikafka.broker.storage;

import com.sun.management.UnixOperatingSystemMXBean;
import io.minikafka.broker.overload.HeapBudgets;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shares out the files that the operating system lets this process open ({@code ulimit -n}). Connections count as
 * files, and may take half of them. Logs keep a third open: to open one more, they close the one that was opened first and
 * that nobody uses. So an append or a read of an open file has nothing to record. It also counts segments, which take some heap
 * even when their files are closed.
 *
 * <p>Threads: any.
 */
public final class OpenFiles {
    /** An open file of a log, which its next use opens again. */
    public interface Reopenable {
        /** Closes it unless somebody uses it now. Waits for nobody. */
        void tryClose();

        /** Whether it was used since the last call. */
        boolean takeUsed();
    }

    /** This many are always allowed, so that a start need not read the limit. */
    private static final int FEW = 100;

    /** What a segment with closed files takes in the heap: measured, and mostly the paths and locks of its four files. */
    private static final int BYTES_OF_SEGMENT = 1_200;

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final String LIMIT = "Max open files";

    private final Set<Reopenable> ofLogs = new LinkedHashSet<>(); // oldest first; guarded by its monitor
    private volatile int openCount; // its size
    private final AtomicInteger segments = new AtomicInteger();
    private final long manySegments = HeapBudgets.SEGMENTS.bytes() / BYTES_OF_SEGMENT;
    private volatile int limit; // 0 until somebody asks

    public OpenFiles() {
        this(0);
    }

    /** @param limit 0 for the limit of this process */
    public OpenFiles(int limit) {
        this.limit = limit;
    }

    /** The limit of this process; {@code Integer.MAX_VALUE} if there is none, as on Windows. */
    public int limit() {
        if (limit == 0) {
            limit = read();
        }
        return limit;
    }

    /** Prefers {@code /proc}, because the management classes would delay the start. */
    private static int read() {
        try {
            for (String line : Files.readAllLines(LIMITS)) {
                if (line.startsWith(LIMIT)) {
                    return Integer.parseInt(
                            line.substring(LIMIT.length()).trim().split(" ", 2)[0]);
                }
            }
            return askJava();
        } catch (IOException | NumberFormatException e) { // "unlimited"
            return askJava();
        }
    }

    private static int askJava() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        return limit > 0 && limit < Integer.MAX_VALUE ? (int) limit : Integer.MAX_VALUE;
    }

    /** Whether there may be so many connections. */
    public boolean allowConnections(int count) {
        return count <= FEW || count <= limit() / 2;
    }

    /** How many partitions the broker may have: the heap has room for two segments of each. */
    public int maxPartitions() {
        return (int) Math.min(Integer.MAX_VALUE, manySegments / 2);
    }

    /** Closes files until a log may open one more, as far as nobody uses them. The caller must not hold the lock of a file. */
    public void makeRoom() {
        for (int tries = openCount; tries > 0 && openCount >= FEW && openCount >= limit() / 3; tries--) {
            nextToClose().ifPresent(Reopenable::tryClose);
        }
    }

    /** Moves it to the end, where it stays if it is in use. */
    private Optional<Reopenable> nextToClose() {
        synchronized (ofLogs) {
            if (ofLogs.isEmpty()) {
                return Optional.empty();
            }
            Reopenable oldest = ofLogs.iterator().next();
            ofLogs.remove(oldest);
            ofLogs.add(oldest);
            return Optional.of(oldest);
        }
    }

    /** Closes the files that nobody has used since the last call. */
    public void closeIdle() {
        List<Reopenable> open;
        synchronized (ofLogs) {
            open = List.copyOf(ofLogs);
        }
        for (Reopenable file : open) {
            if (!file.takeUsed()) {
                file.tryClose();
            }
        }
    }

    /** A log has opened a file, and keeps it open. */
    public void opened(Reopenable file) {
        synchronized (ofLogs) {
            ofLogs.add(file);
            openCount = ofLogs.size();
        }
    }

    /** A log has closed a file. */
    public void closed(Reopenable file) {
        synchronized (ofLogs) {
            ofLogs.remove(file);
            openCount = ofLogs.size();
        }
    }

    /** How many files the logs have open. */
    public int count() {
        return openCount;
    }

    public void segmentAdded() {
        segments.incrementAndGet();
    }

    public void segmentRemoved() {
        segments.decrementAndGet();
    }

    public int segmentCount() {
        return segments.get();
    }

    /** The number of segments that fit their share of the heap. */
    public long manySegments() {
        return manySegments;
    }

    /** Whether there are so many segments that small ones should not end. */
    public boolean needLargerSegments() {
        return segments.get() > manySegments;
    }

    /** Whether so many files are in use that {@link #makeRoom} finds none to close. */
    public boolean areTooMany() {
        int open = openCount;
        return open > FEW && open > limit() / 8 * 3;
    }
}

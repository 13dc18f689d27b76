package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What Linux reports about a process ({@code proc(5)}).
 *
 * @param cpuSeconds the user and system CPU time of all its threads since its start, in steps of 10 ms
 * @param residentBytes the resident memory now
 * @param peakBytes the largest resident memory since the start
 * @param threads the number of threads now
 */
public record ProcessFigures(double cpuSeconds, long residentBytes, long peakBytes, int threads) {
    private static final double TICKS_PER_SECOND = 100; // USER_HZ; the same on all current Linux systems
    private static final int UTIME = 11; // counted after the name in parentheses, which may contain spaces
    private static final int STIME = 12;
    private static final int CUTIME = 13;
    private static final int CSTIME = 14;

    public static ProcessFigures of(long pid) {
        try {
            Path folder = Path.of("/proc", Long.toString(pid));
            double cpu = cpuSecondsIn(Files.readString(folder.resolve("stat")));
            String status = Files.readString(folder.resolve("status"));
            return new ProcessFigures(cpu, number(status, "VmRSS:") * 1024, number(status, "VmHWM:") * 1024, (int)
                    number(status, "Threads:"));
        } catch (IOException e) {
            throw new UncheckedIOException("process " + pid + " has ended", e);
        }
    }

    /** The user and system CPU time of all children of this process that have ended. */
    public static double cpuSecondsOfEndedChildren() throws IOException {
        String[] fields = fields(Files.readString(Path.of("/proc/self/stat")));
        return (Long.parseLong(fields[CUTIME]) + Long.parseLong(fields[CSTIME])) / TICKS_PER_SECOND;
    }

    /** Takes the content of the file {@code stat} of a process or a thread. */
    static double cpuSecondsIn(String stat) {
        String[] fields = fields(stat);
        return (Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME])) / TICKS_PER_SECOND;
    }

    private static String[] fields(String stat) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    private static long number(String status, String field) {
        String line = status.substring(status.indexOf(field) + field.length()).strip();
        return Long.parseLong(line.split("\\s", 2)[0]);
    }
}

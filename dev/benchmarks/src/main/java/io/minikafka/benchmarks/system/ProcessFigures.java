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

    public static ProcessFigures of(long pid) {
        try {
            Path folder = Path.of("/proc", Long.toString(pid));
            String stat = Files.readString(folder.resolve("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            double cpu = (Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME])) / TICKS_PER_SECOND;
            String status = Files.readString(folder.resolve("status"));
            return new ProcessFigures(cpu, number(status, "VmRSS:") * 1024, number(status, "VmHWM:") * 1024, (int)
                    number(status, "Threads:"));
        } catch (IOException e) {
            throw new UncheckedIOException("process " + pid + " has ended", e);
        }
    }

    private static long number(String status, String field) {
        String line = status.substring(status.indexOf(field) + field.length()).strip();
        return Long.parseLong(line.split("\\s", 2)[0]);
    }
}

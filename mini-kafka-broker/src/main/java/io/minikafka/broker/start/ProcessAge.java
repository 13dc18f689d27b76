package io.minikafka.broker.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The age of this process. Linux has it in ticks of 10 ms (proc(5): field 22 of {@code /proc/self/stat}, the first of
 * {@code /proc/uptime}). {@link ProcessHandle} would only be exact to a second. On other systems the time in which the JVM
 * itself starts is missing.
 */
public final class ProcessAge {
    private static final int TICKS_PER_SECOND = 100;
    private static final int START_TIME_AFTER_NAME = 19;

    private ProcessAge() {}

    public static long millis(long mainStartNanos) {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            double startSeconds = Double.parseDouble(afterName[START_TIME_AFTER_NAME]) / TICKS_PER_SECOND;
            String uptime = Files.readString(Path.of("/proc/uptime"));
            double nowSeconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
            return Math.round((nowSeconds - startSeconds) * 1000);
        } catch (IOException | RuntimeException e) {
            return (System.nanoTime() - mainStartNanos) / 1_000_000;
        }
    }
}

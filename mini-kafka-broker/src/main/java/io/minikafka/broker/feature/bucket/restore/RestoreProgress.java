package io.minikafka.broker.feature.bucket.restore;

import java.time.Duration;
import java.util.Locale;

/** Shows how much is done: as a moving bar on a terminal, and otherwise as a line every few seconds. Threads: one. */
final class RestoreProgress {
    private static final int BAR_CHARS = 30;
    private static final Duration BAR_INTERVAL = Duration.ofMillis(200);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(5);

    private final Terminal terminal;
    private final String verb;
    private final long totalBytes;
    private long bytes;
    private long shownNanos = System.nanoTime();
    private boolean hasBar;

    RestoreProgress(Terminal terminal, String verb, long totalBytes) {
        this.verb = verb;
        this.terminal = terminal;
        this.totalBytes = Math.max(1, totalBytes);
    }

    void add(int more) {
        bytes = Math.min(totalBytes, bytes + more);
        boolean isSeen = terminal.person().isPresent();
        if (System.nanoTime() - shownNanos < (isSeen ? BAR_INTERVAL : LINE_INTERVAL).toNanos()) {
            return;
        }
        shownNanos = System.nanoTime();
        String text = size(bytes) + " of " + size(totalBytes) + " (" + bytes * 100 / totalBytes + " %)";
        if (isSeen) {
            int done = (int) (bytes * BAR_CHARS / totalBytes);
            terminal.err().print("\r[" + "#".repeat(done) + " ".repeat(BAR_CHARS - done) + "] " + text + "\033[K");
            terminal.err().flush();
            hasBar = true;
        } else {
            terminal.err().println(verb + " " + text);
        }
    }

    /** Removes the bar. */
    void end() {
        if (hasBar) {
            terminal.err().print("\r\033[K");
            terminal.err().flush();
        }
    }

    static String size(long bytes) {
        if (bytes < 1000) {
            return bytes + " bytes";
        }
        int power = Math.min(4, (int) (Math.log10((double) bytes) / 3));
        return String.format(Locale.ROOT, "%.1f %sB", bytes / Math.pow(1000, power), "kMGT".charAt(power - 1));
    }
}

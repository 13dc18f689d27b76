package io.minikafka.broker.tool.dump;

import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Prints what is found, and counts it. While a broker is running, a problem is checked again before it is printed: a
 * half-written batch is complete by then, and a deleted file is gone.
 */
final class Report {
    private static final int LOOKS = 3;
    /** The maximum number of problems to keep in memory; further ones are dropped. */
    private static final int MAX_HELD = 1000;

    /** A part of the dump that can be repeated. It finds the same problems again if they are still there. */
    interface Part {
        void dump() throws IOException;
    }

    /** Identifies a problem. It has nothing that changes while a file grows. */
    private record Problem(String file, long position, String what) {}

    private final DumpOptions options;
    private final Lines lines;
    private final Runnable pause;
    private Map<Problem, String> held; // problems and their additions; null if problems are printed at once
    private boolean again;
    private long batches;
    private long records;
    private long journalEntries;
    private long gaps;
    private long files;
    private long problems;

    /** @param pause called before a part is repeated, to give a running broker time to finish a write */
    Report(DumpOptions options, Lines lines, Runnable pause) {
        this.options = options;
        this.lines = lines;
        this.pause = pause;
    }

    DumpOptions options() {
        return options;
    }

    /** Runs a part once. If a broker is running, repeats it until its problems are sure. */
    void examine(boolean whileABrokerRuns, Part part) throws IOException {
        if (!whileABrokerRuns) {
            part.dump();
            return;
        }
        held = new LinkedHashMap<>();
        try {
            part.dump();
            for (int look = 1; look < LOOKS && !held.isEmpty(); look++) {
                pause.run();
                Map<Problem, String> before = held;
                held = new LinkedHashMap<>();
                again = true;
                part.dump();
                held.keySet().retainAll(before.keySet());
            }
        } finally {
            again = false;
        }
        Map<Problem, String> sure = held;
        held = null;
        sure.forEach(this::tell);
    }

    /** Reports a problem at a position of a file. */
    void problem(Path file, long position, String what) {
        problem(file, position, what, "");
    }

    /** @param addition printed after the problem; may be different when the part is repeated */
    void problem(Path file, long position, String what, String addition) {
        Problem problem = new Problem(file.toString(), position, what);
        if (held == null) {
            tell(problem, addition);
        } else if (held.size() < MAX_HELD) {
            held.put(problem, addition);
        }
    }

    private void tell(Problem problem, String addition) {
        problems++;
        lines.add(problem.file(), "problem", out -> {
            out.writeNumberField("position", problem.position());
            out.writeStringField("problem", problem.what() + addition);
        });
    }

    /** Prints a line about the content of a file, unless only problems were requested. */
    void line(Path file, String type, Json.Writer fields) {
        if (!again && !options.problemsOnly()) {
            lines.add(file.toString(), type, fields);
        }
    }

    void file() {
        files += again ? 0 : 1;
    }

    void batch(Path file, long position, BatchHeader header, boolean crcValid) {
        if (!again) {
            batches++;
            line(file, "batch", out -> {
                out.writeNumberField("position", position);
                header.writeTo(out);
                out.writeBooleanField("crcValid", crcValid);
            });
        }
    }

    void record(Path file, Json.Writer fields) {
        if (!again) {
            records++;
            if (!options.batchesOnly()) {
                line(file, "record", fields);
            }
        }
    }

    /** Prints the end of a transaction, which is no record. */
    void marker(Path file, Json.Writer fields) {
        if (!options.batchesOnly()) {
            line(file, "marker", fields);
        }
    }

    /** Entries count separately against the limit, so that a data folder still shows its records. */
    void journalEntry(Path file, Json.Writer fields) {
        if (!again && journalEntries++ < options.limit()) {
            line(file, "journalEntry", fields);
        }
    }

    /** Counts a gap between two batches. */
    void gap() {
        gaps += again ? 0 : 1;
    }

    /** Whether the limit of the command line is reached. */
    boolean isFull() {
        return !again && (options.batchesOnly() ? batches : records) >= options.limit();
    }

    long problems() {
        return problems;
    }

    String summary() {
        return counted(files, "file") + ", " + counted(batches, "batch") + ", " + counted(records, "record")
                + (gaps == 0 ? "" : ", " + counted(gaps, "gap") + " between batches, as compaction leaves them") + ": "
                + (problems == 0 ? "no problems" : counted(problems, "problem"));
    }

    private static String counted(long count, String what) {
        String plural = what.endsWith("ch") ? what + "es" : what + "s";
        return count + " " + (count == 1 ? what : plural);
    }
}

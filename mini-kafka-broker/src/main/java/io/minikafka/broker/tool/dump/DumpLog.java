package io.minikafka.broker.tool.dump;

import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.common.config.ConfigException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * The program {@code dump-log}. It writes the content of files to standard output and a summary to standard error. The
 * exit status is 0 if all is well, 1 if there are problems, and 2 if the command line is wrong.
 */
public final class DumpLog {
    public static final String COMMAND = "dump-log";
    public static final String INTERRUPTED = COMMAND + ": interrupted, so not all files were checked; run it again";

    private static final int EXIT_PROBLEMS = 1;
    private static final int EXIT_USAGE = 2;
    /** 128 plus the number of SIGPIPE: what a shell reports if nobody reads the output any more. */
    private static final int EXIT_PIPE_CLOSED = 141;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final long PAUSE_NANOS = 100_000_000;

    /** A file or folder to dump, and whether a broker may be writing to it. */
    private record Target(Path path, boolean running) {}

    private DumpLog() {}

    /**
     * Runs the program.
     *
     * @param args the arguments after {@link #COMMAND}
     * @return the exit status
     */
    public static int run(String[] args, OutputStream out, PrintStream err) {
        return run(args, out, err, () -> LockSupport.parkNanos(PAUSE_NANOS));
    }

    /** @param pause see {@link Report} */
    static int run(String[] args, OutputStream out, PrintStream err, Runnable pause) {
        try {
            DumpOptions options = DumpOptions.parse(args);
            if (options.answer().isPresent()) {
                out.write(options.answer().get().getBytes(StandardCharsets.UTF_8));
                out.flush();
                return 0;
            }
            Lines lines = new Lines(new BufferedOutputStream(out, BUFFER_BYTES));
            Report report = new Report(options, lines, pause);
            for (Target target : targets(options.paths())) {
                if (!report.isFull()) {
                    dump(target, report);
                }
            }
            lines.end();
            err.println(COMMAND + ": " + report.summary());
            return report.problems() == 0 ? 0 : EXIT_PROBLEMS;
        } catch (ConfigException e) {
            e.getMessage().lines().forEach(line -> err.println(COMMAND + ": " + line));
            err.println("Try " + COMMAND + " --help.");
            return EXIT_USAGE;
        } catch (Lines.OutputException e) {
            return outputFailed((IOException) e.getCause(), err);
        } catch (IOException e) {
            return outputFailed(e, err);
        }
    }

    private static int outputFailed(IOException e, PrintStream err) {
        String message = String.valueOf(e.getMessage());
        if (message.toLowerCase(Locale.ROOT).contains("broken pipe")) {
            return EXIT_PIPE_CLOSED;
        }
        err.println(COMMAND + ": standard output cannot be written: " + message);
        return EXIT_PROBLEMS;
    }

    /** Finds the files and folders of the command line. Reports all wrong paths at once. */
    private static List<Target> targets(List<Path> paths) {
        List<Target> targets = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (Path path : paths) {
            try {
                if (!Files.exists(path)) {
                    refused.add(path + " does not exist");
                } else if (!Files.isDirectory(path) && LogFile.of(path).isEmpty() && !JournalDump.isOne(path)) {
                    refused.add(path + " is not a .log, .index, .timeindex, .snapshot, .journal or -checkpoint file");
                } else if (Files.isDirectory(path)
                        && !isPartition(path)
                        && !DataFolderDump.isOne(path)
                        && !JournalDump.isOne(path)) {
                    refused.add(
                            path
                                    + " is neither a data folder, with meta.json, nor the folder of a partition or of the journal");
                } else {
                    targets.add(new Target(path, isBrokerRunning(path)));
                }
            } catch (IOException e) {
                refused.add(path + " cannot be read: " + e);
            }
        }
        if (!refused.isEmpty()) {
            throw new ConfigException(String.join("\n", refused));
        }
        return targets;
    }

    /**
     * Decides by the content, because {@code broker-1}, the usual name of a data folder, could also be a partition's.
     */
    private static boolean isPartition(Path folder) throws IOException {
        return PartitionDump.list(folder).stream().anyMatch(file -> file.kind() != FileKind.CHECKPOINT)
                || (PartitionFolders.partition(folder.toRealPath()).isPresent() && !DataFolderDump.isOne(folder));
    }

    /** Looks for a lock in the path itself and in the two folders above it. */
    private static boolean isBrokerRunning(Path path) throws IOException {
        Path folder = path.toRealPath();
        for (int i = 0; i < 3 && folder != null; i++) {
            if (BrokerLock.isHeld(folder)) {
                return true;
            }
            folder = folder.getParent();
        }
        return false;
    }

    private static void dump(Target target, Report report) throws IOException {
        Path path = target.path();
        if (Files.isRegularFile(path) && JournalDump.isOne(path)) {
            JournalDump.dump(path, target.running(), report);
        } else if (!Files.isDirectory(path)) {
            LogFile file = LogFile.of(path).orElseThrow();
            PartitionDump folder = new PartitionDump(file.folder(), target.running(), report);
            report.examine(target.running(), () -> folder.dump(file));
            if (file.kind() == FileKind.LOG) {
                JournalDump.check(path, target.running(), report);
            }
        } else if (isPartition(path)) {
            report.examine(target.running(), new PartitionDump(path, target.running(), report)::dump);
            JournalDump.check(path, target.running(), report);
        } else if (JournalDump.isOne(path) && !DataFolderDump.isOne(path)) {
            JournalDump.dump(path, target.running(), report);
        } else {
            new DataFolderDump(path, target.running(), report).dump();
        }
    }
}

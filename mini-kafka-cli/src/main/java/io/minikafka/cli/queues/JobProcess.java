package io.minikafka.cli.queues;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program of {@code queues work}, running for one record. Threads of its own feed it, since it need not read its input. */
final class JobProcess implements AutoCloseable {
    private static final Duration TIME_TO_END = Duration.ofSeconds(5); // from SIGTERM to SIGKILL
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(1); // a child of the program may keep the pipe open
    private static final Pattern INTERPRETER = Pattern.compile("#![ \\t]*(\\S+)[^\\n]*\\n");
    private static final int FIRST_LINE_BYTES = 256; // Linux reads no more

    private final Process process;
    private final List<Thread> outputs;
    private final LastLine lastError;
    private List<ProcessHandle> terminated = List.of(); // have got SIGTERM, and no SIGKILL yet
    private long terminatedNanos;
    private OptionalLong endedNanos = OptionalLong.empty();

    private JobProcess(Process process, List<Thread> outputs, LastLine lastError) {
        this.process = process;
        this.outputs = outputs;
        this.lastError = lastError;
    }

    /** Fails before the first record is taken, which would count as a failed delivery. */
    static void requireProgram(String program) {
        boolean isPath = program.contains("/") || program.contains(File.separator);
        Stream<File> places = isPath
                ? Stream.of(new File(program))
                : Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(folder -> new File(folder, program));
        if (File.separatorChar == '/') {
            requireInterpreter(places.filter(JobProcess::canRun)
                    .findFirst()
                    .orElseThrow(() -> CliException.usage(
                            "--exec: '" + program + "' is not a program that can be run",
                            program.contains(" ")
                                    ? "write its arguments as words of their own, or use --exec sh -c '...'"
                                    : "check its path, and that it is executable")));
        }
    }

    /** For these faults of a script, the system only says that there is no such file. */
    private static void requireInterpreter(File program) {
        Matcher line;
        try (InputStream in = new FileInputStream(program)) {
            line = INTERPRETER.matcher(new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return; // a program need not be readable
        }
        if (!line.lookingAt()) {
            return;
        }
        if (line.group().endsWith("\r\n")) {
            throw CliException.usage(
                    "--exec: the script " + program + " has the line ends of Windows (CRLF)", "save it with LF");
        }
        if (!canRun(new File(line.group(1)))) {
            throw CliException.usage(
                    "--exec: the script " + program + " needs " + line.group(1)
                            + ", which is not a program that can be run",
                    "check its first line");
        }
    }

    private static boolean canRun(File file) {
        return file.isFile() && file.canExecute();
    }

    /**
     * Starts the program.
     *
     * @param value null for no input
     */
    static JobProcess start(JobRunner.Program program, JobVariables variables, byte[] value) {
        PrintStream err = program.err();
        ProcessBuilder builder = new ProcessBuilder(program.command());
        if (!program.diverted()) {
            builder.redirectOutput(ProcessBuilder.Redirect.INHERIT);
        }
        variables.putInto(builder.environment());
        LastLine lastError = new LastLine(err);
        List<Thread> outputs = new ArrayList<>();
        Process process;
        try (ErrorPipe pipe = program.inheritsError() ? ErrorPipe.none() : ErrorPipe.open()) {
            outputs.add(inBackground("job-error", () -> pipe.copyTo(lastError)));
            process = builder.redirectError(pipe.redirect()).start();
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, e.getMessage(), "the record is released", e);
        }
        if (program.diverted()) {
            outputs.add(inBackground("job-output", () -> {
                try (InputStream out = process.getInputStream()) {
                    out.transferTo(err);
                }
            }));
        }
        inBackground("job-input", () -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(value == null ? new byte[0] : value);
            }
        });
        return new JobProcess(process, outputs, lastError);
    }

    /** Waits for at most a few times {@code nanos}. Returns whether the program has ended, and its output is copied. */
    boolean waitFor(long nanos) throws InterruptedException {
        if (!terminated.isEmpty() && System.nanoTime() - terminatedNanos > TIME_TO_END.toNanos()) {
            kill();
        }
        if (!process.waitFor(nanos, TimeUnit.NANOSECONDS)) {
            return false;
        }
        if (terminated.stream().anyMatch(ProcessHandle::isAlive)) {
            TimeUnit.NANOSECONDS.sleep(nanos);
            return false;
        }
        endedNanos = OptionalLong.of(endedNanos.orElseGet(System::nanoTime));
        for (Thread output : outputs) {
            TimeUnit.NANOSECONDS.timedJoin(output, nanos);
        }
        return outputs.stream().noneMatch(Thread::isAlive)
                || System.nanoTime() - endedNanos.getAsLong() > LAST_OUTPUT.toNanos();
    }

    int exitCode() {
        return process.exitValue();
    }

    /** The last line of its standard error so far; empty text if there is none. */
    String lastErrorLine() {
        return lastError.text();
    }

    /**
     * Sends SIGTERM to the program and its children. {@link #waitFor} kills those that outlast {@link #TIME_TO_END}.
     *
     * @return false if the program has ended already
     */
    boolean terminate() {
        if (!process.isAlive()) {
            return false;
        }
        terminated = withDescendants(Stream.of(process.toHandle()));
        terminatedNanos = System.nanoTime();
        terminated.forEach(ProcessHandle::destroy);
        return true;
    }

    /** Kills the program and its children, if it still runs, and those that have outlasted {@link #terminate}. */
    void kill() {
        withDescendants(Stream.concat(Stream.of(process.toHandle()), terminated.stream()))
                .forEach(ProcessHandle::destroyForcibly);
        terminated = List.of();
    }

    @Override
    public void close() {
        kill();
    }

    /** Parents come first, so that a shell does not start its next command when a child ends. */
    private static List<ProcessHandle> withDescendants(Stream<ProcessHandle> processes) {
        return processes
                .filter(ProcessHandle::isAlive)
                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
                .distinct()
                .toList();
    }

    private interface Copy {
        void run() throws IOException;
    }

    private static Thread inBackground(String name, Copy copy) {
        return Thread.ofPlatform().name(name).daemon().start(() -> {
            try {
                copy.run();
            } catch (IOException e) {
                // the program has closed the pipe; its exit code says what it has done
            }
        });
    }
}

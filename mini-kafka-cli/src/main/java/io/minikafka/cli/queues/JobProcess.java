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
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program of {@code queues work}, running for one record. Threads of its own feed it, since it need not read its input. */
final class JobProcess implements AutoCloseable {
    private static final long LAST_OUTPUT_MS = 1000; // a child of the program may keep the pipe open
    private static final Pattern INTERPRETER = Pattern.compile("#![ \\t]*(\\S+)[^\\n]*\\n");
    private static final int FIRST_LINE_BYTES = 256; // Linux reads no more

    private final Process process;
    private final Thread output;

    private JobProcess(Process process, Thread output) {
        this.process = process;
        this.output = output;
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
     * @param value null for no input
     * @param diverted whether all output of the program goes to {@code err}; else it shares the streams of this process
     */
    static JobProcess start(
            List<String> command, JobVariables variables, byte[] value, boolean diverted, PrintStream err) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(diverted);
        if (!diverted) {
            builder.redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        }
        variables.putInto(builder.environment());
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, e.getMessage(), "the record is released", e);
        }
        inBackground("job-input", () -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(value == null ? new byte[0] : value);
            }
        });
        return new JobProcess(process, inBackground("job-output", () -> {
            try (InputStream out = process.getInputStream()) {
                out.transferTo(err);
            }
        }));
    }

    /** Returns whether the program has ended. */
    boolean waitFor(long nanos) throws InterruptedException {
        return process.waitFor(nanos, TimeUnit.NANOSECONDS);
    }

    int exitCode() throws InterruptedException {
        output.join(LAST_OUTPUT_MS);
        return process.exitValue();
    }

    /** Kills the program and its children, if it still runs. */
    @Override
    public void close() {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private interface Copy {
        void run() throws IOException;
    }

    private static Thread inBackground(String name, Copy copy) {
        Thread thread = new Thread(
                () -> {
                    try {
                        copy.run();
                    } catch (IOException e) {
                        // the program has closed the pipe; its exit code says what it has done
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}

package io.minikafka.cli.demo;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The temporary folder and the processes of the demo. {@link #close} removes both, also after Ctrl-C or SIGTERM.
 *
 * <p>Threads: any thread may call {@link #close}. Only the main thread calls the other methods.
 */
final class Workspace {
    private static final long INTERRUPT_MS = 500; // Ctrl-C reaches this process and its children at about the same time
    private static final int STEP_SECONDS = 120; // a new cluster grows first
    private static final int STOP_SECONDS = 10;
    private static final int LOOK_MS = 10;
    private static final int LAST_LINES = 10;

    final Path folder;
    private final Map<String, Process> running = new ConcurrentHashMap<>(); // by name; a signal's thread reads it
    private final Object lock = new Object(); // no process starts during or after the cleanup
    private final CountDownLatch closing = new CountDownLatch(1);

    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    Workspace(Path folder) {
        this.folder = folder;
    }

    /** The process appends its standard output to {@code out}. */
    void start(String name, List<String> command, Path out) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()))
                .redirectError(folder.resolve(name + ".err").toFile());
        synchronized (lock) {
            if (closing.getCount() == 0) {
                throw new IOException("the demo was interrupted");
            }
            running.put(name, builder.start());
        }
    }

    /** Sends SIGKILL, and waits for the end. */
    void kill(String name) {
        running.get(name).destroyForcibly().onExit().join();
        running.remove(name);
    }

    /** Closes the input of each of these clients that is left, which tells it to leave, and waits for its end. */
    void stop(List<String> clients) throws IOException, InterruptedException {
        for (String name : clients.stream().filter(running::containsKey).toList()) {
            running.get(name).getOutputStream().close();
            if (!running.get(name).waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw failure(name, "does not end");
            }
            running.remove(name);
        }
    }

    /** Fails if a process has ended unexpectedly. */
    void check() throws IOException {
        for (Map.Entry<String, Process> child : running.entrySet()) {
            if (!child.getValue().isAlive()) {
                throw failure(
                        child.getKey(),
                        "ended unexpectedly with " + child.getValue().exitValue());
            }
        }
    }

    private DemoException failure(String name, String how) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve(name + ".err"), StandardCharsets.ISO_8859_1);
        String last = String.join("\n  ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        return new DemoException(
                "%s %s%s", name, how, last.isEmpty() ? ", without a word" : "; its last words:\n  " + last);
    }

    void await(String what, Condition condition) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (!condition.holds()) {
            check();
            if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(STEP_SECONDS)) {
                throw new DemoException("%s took longer than %d s", what, STEP_SECONDS);
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
        }
    }

    /** Whether a signal ends this program. Waits a moment for the signal. */
    boolean isInterrupted() throws InterruptedException {
        return closing.await(INTERRUPT_MS, TimeUnit.MILLISECONDS);
    }

    void close() {
        closing.countDown();
        synchronized (lock) {
            running.values().forEach(child -> child.destroyForcibly().onExit().join());
            delete(folder.toFile());
        }
    }

    private static void delete(File file) {
        Stream.ofNullable(file.listFiles()).flatMap(Stream::of).forEach(Workspace::delete);
        if (!file.delete() && file.exists()) {
            throw new DemoException("%s cannot be removed", file);
        }
    }
}

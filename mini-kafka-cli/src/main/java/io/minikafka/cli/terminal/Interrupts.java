package io.minikafka.cli.terminal;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * How a long command ends on Ctrl-C or SIGTERM. It says what it has done and how to continue, and its exit status is 0 only
 * if all of its work is done, or if that work has no end.
 *
 * <p>A command that has to finish a step first calls {@link #defer} or {@link #on}, and throws {@link #stopped} when it sees
 * that the signal has {@link #happened}. Every other command ends at once with the status of the signal, and prints what it
 * has passed to {@link #explain}.
 *
 * <p>Threads: the shutdown thread of the virtual machine calls {@link #shutDown}, which runs the command's {@code stop}, and
 * {@link #explanation}. The main thread calls everything else.
 */
public final class Interrupts {
    private static final long LONGEST_END_SECONDS = 120; // a cluster stops its brokers one by one

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Runnable stop; // written by the main thread
    private volatile Supplier<CliException> explanation; // written by the main thread
    private volatile boolean happened; // written by the shutdown thread
    private volatile int status; // written by the main thread

    /**
     * The failure with which an interrupted command ends.
     *
     * @param done what was done, such as "stopped after 3 of 5 topics"
     * @param next how to continue
     */
    public static CliException stopped(String done, String next) {
        return new CliException(ExitCode.INTERRUPTED, done, next);
    }

    /** From now on, a signal only sets {@link #happened}, which the command must check between its steps. */
    public void defer() {
        on(() -> {});
    }

    /** Like {@link #defer}, and {@code stop} wakes a command that waits. It must return quickly. */
    public void on(Runnable stop) {
        this.stop = stop;
    }

    /**
     * Sets what the process prints if a signal ends it before the command has returned.
     *
     * @param stopped runs on another thread while the command goes on, so it may read only immutable or volatile state
     */
    public void explain(Supplier<CliException> stopped) {
        explanation = stopped;
    }

    /** Like {@link #explain(Supplier)}, for a text that is true until the command sets the next one. */
    public void explain(String done, String next) {
        explain(() -> stopped(done, next));
    }

    public boolean happened() {
        return happened;
    }

    /** The command has ended and has written all of its output. */
    public void ended(int exitStatus) {
        status = exitStatus;
        ended.countDown();
    }

    /** Returns whether a command has finished its work. The process must end with its {@link #status} then. */
    public boolean shutDown() throws InterruptedException {
        Runnable ending = stop;
        if (ending == null || ended.getCount() == 0) {
            return false;
        }
        happened = true;
        ending.run();
        return ended.await(LONGEST_END_SECONDS, TimeUnit.SECONDS);
    }

    /** Empty if the command has ended, since it has then reported its outcome itself. */
    public Optional<CliException> explanation() {
        return ended.getCount() == 0
                ? Optional.empty()
                : Optional.ofNullable(explanation).map(Supplier::get);
    }

    public int status() {
        return status;
    }
}

package io.minikafka.broker.health;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks every few seconds whether the periodic tasks run and the port accepts connections. It logs what is wrong, opens a
 * closed port again, and reports what only a restart can repair: a thread that has ended, or a port that stays closed.
 *
 * <p>Threads: it has a plain thread of its own, because an executor may end when the heap is full. {@link #problems} may be
 * called from any thread.
 */
public final class Watchdog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    /** How often in a row a closed port is tried before the broker gives up. */
    static final int PORT_ATTEMPTS = 12;

    private final PeriodicTasks tasks;
    private final Runnable diskCheck;
    private final Consumer<String> onFatal;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Set<PeriodicTask> logged = new HashSet<>(); // failing tasks; the watchdog's thread only
    private int failedAttempts; // to open the port; the watchdog's thread only
    private volatile Optional<String> portProblem = Optional.empty(); // written by the watchdog's thread

    /** The listening port. */
    @FunctionalInterface
    public interface Port {
        /** Opens the port if it is closed. Returns what is wrong if that failed. */
        Optional<String> ensureOpen();
    }

    /**
     * @param diskCheck runs with each look
     * @param onFatal is told why the broker cannot go on, again with each look
     */
    public Watchdog(PeriodicTasks tasks, Runnable diskCheck, Consumer<String> onFatal) {
        this.diskCheck = diskCheck;
        this.tasks = tasks;
        this.onFatal = onFatal;
    }

    public void start(Duration interval, Port port) {
        Runnable look = new SurvivingTask("watchdog", () -> look(port));
        new DefaultThreadFactory("mini-kafka-watchdog", true)
                .newThread(() -> {
                    while (!isClosedAfter(interval)) {
                        look.run();
                    }
                })
                .start();
    }

    private boolean isClosedAfter(Duration wait) {
        try {
            return closed.await(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    void look(Port port) {
        diskCheck.run();
        List<PeriodicTask> failing = tasks.failing();
        logged.retainAll(failing);
        for (PeriodicTask task : failing) {
            String problem = task.problem().orElse(task.name());
            if (task.hasEnded()) {
                giveUp(problem + ", as it does when the heap is full; -Xmx allows more");
            } else if (logged.add(task)) {
                LOG.error("{}", problem, task.stack());
            }
        }
        portProblem = port.ensureOpen();
        failedAttempts = portProblem.isPresent() ? failedAttempts + 1 : 0;
        if (failedAttempts >= PORT_ATTEMPTS) {
            giveUp(portProblem.orElseThrow());
        }
    }

    private void giveUp(String reason) {
        if (closed.getCount() > 0) { // else the broker stops its threads itself
            LOG.error("The broker cannot go on. {}", reason);
            onFatal.accept(reason);
        }
    }

    /** What is wrong, in words for an operator; empty if nothing is. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(tasks.problems());
        portProblem.ifPresent(problems::add);
        return problems;
    }

    /** Ends the checks; one that has begun may still finish. */
    @Override
    public void close() {
        closed.countDown();
    }
}

package io.minikafka.broker.simulation.brokers;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.netty.util.IllegalReferenceCountException;
import java.util.ConcurrentModificationException;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Prints the faults and the brokers' log with the simulated time. It fails the run if a broker logs an exception that shows a bug, or finds damage on an intact disk. */
final class Journal extends AppenderBase<ILoggingEvent> {
    private static final List<Class<? extends Throwable>> BUGS = List.of(
            Error.class,
            ClassCastException.class,
            ConcurrentModificationException.class,
            IllegalReferenceCountException.class,
            IndexOutOfBoundsException.class,
            NoSuchElementException.class,
            NullPointerException.class);

    private static final Pattern DAMAGE = Pattern.compile(
            "cannot be read|is damaged|was damaged|is cut at|are missing|may have lost records|although it had been");

    /** The broker uses a snapshot before it is synced, because it can write it again. */
    private static final Pattern TORN_BY_DESIGN = Pattern.compile("\\.snapshot is damaged");

    private final Scheduler scheduler;
    private final Setup setup;
    private final Level printed;
    private final Set<SimulatedProcess> askingForRestart = new HashSet<>();

    Journal(Scheduler scheduler, Setup setup, Level printed) {
        this.setup = setup;
        this.scheduler = scheduler;
        this.printed = printed;
    }

    void install() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.getLoggerContext().reset();
        root.setLevel(Level.WARN);
        root.getLoggerContext()
                .getLogger("io.minikafka")
                .setLevel(printed.isGreaterOrEqual(Level.WARN) ? Level.WARN : printed);
        root.addAppender(this);
        start();
    }

    void note(String event) {
        System.out.printf("%7d ms  %s%n", scheduler.nowMs(), event);
    }

    /** Whether the process has logged an error that names a restart as its remedy. */
    boolean asksForRestart(SimulatedProcess process) {
        return askingForRestart.contains(process);
    }

    @Override
    protected void append(ILoggingEvent event) {
        int host = scheduler.currentProcess().host();
        String line = (host == Network.OUTSIDE ? "client" : "broker " + host) + " " + event.getLevel() + " "
                + event.getFormattedMessage();
        Throwable thrown = event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null;
        if (event.getLevel().isGreaterOrEqual(printed)) {
            note(thrown == null ? line : line + ": " + thrown);
        }
        if (event.getLevel() == Level.ERROR && line.contains("restart")) {
            askingForRestart.add(scheduler.currentProcess());
        }
        if (event.getLevel().isGreaterOrEqual(Level.WARN) && (isBug(thrown) || isFalseAlarm(line))) {
            scheduler.fail(new AssertionError(line, thrown));
        }
    }

    /** No power cut may leave a file that looks damaged. */
    private boolean isFalseAlarm(String line) {
        return !setup.hasBadBroker()
                && DAMAGE.matcher(line).find()
                && !TORN_BY_DESIGN.matcher(line).find();
    }

    private static boolean isBug(Throwable thrown) {
        return thrown != null && (BUGS.stream().anyMatch(bug -> bug.isInstance(thrown)) || isBug(thrown.getCause()));
    }
}

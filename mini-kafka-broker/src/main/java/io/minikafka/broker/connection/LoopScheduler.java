package io.minikafka.broker.connection;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairQueue;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The busy clients of one event loop: the time that they share, and their line when it is used up. */
final class LoopScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(LoopScheduler.class);

    /** What they may use together before the loop looks at its sockets again. */
    static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A client that needs more in each period is busy. */
    static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** That limit is lower, but not below this, while thousands of clients that need little fill the loop together. */
    private static final long MIN_QUICK_NANOS = QUICK_NANOS / 32;

    /** How often that limit changes. */
    private static final long CHANGE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** As long as no more wait in line, turns have their full length. */
    private static final int FEW = 10;

    /** The more wait, the shorter is a turn, down to this part: otherwise a new client would wait for seconds. */
    private static final int MAX_PARTS = 100;

    /** Who needs much does not wait for ever. */
    private static final int TURNS_BY_AGE = 4;

    private static final FastThreadLocal<LoopScheduler> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected LoopScheduler initialValue() {
            return new LoopScheduler();
        }
    };

    private final FairQueue<ClientKey, Runnable> waiting = new FairQueue<>(TURNS_BY_AGE);
    private long usedNanos;
    private long endNanos = TURN_NANOS; // of the turn of the present client, in used time
    private Object latest; // the client that has used some of it last
    private boolean shared; // whether several have
    private boolean scheduled;
    private long quickNanos = QUICK_NANOS;
    private long quickUsedNanos; // by clients that are not busy, since that time
    private long quickSinceNanos;

    private LoopScheduler() {}

    /**
     * Whether the busy clients of the calling event loop have used more than {@code limitNanos} since the turns began, or the present
     * client more than its part.
     */
    static boolean areOver(long limitNanos) {
        LoopScheduler line = OF_LOOP.get();
        return line.usedNanos > Math.min(limitNanos, line.endNanos);
    }

    /** Whether a client of the calling event loop that needs so much in each period has to share the time of the busy ones. */
    static boolean isBusy(long neededNanos) {
        return neededNanos > MIN_QUICK_NANOS && neededNanos > OF_LOOP.get().quickNanos;
    }

    /** Clients that are not busy wait for nobody, so together they may only use half of the time. */
    static void useQuickly(long nanos, long nowNanos) {
        LoopScheduler line = OF_LOOP.get();
        line.quickUsedNanos += nanos;
        long sinceNanos = nowNanos - line.quickSinceNanos;
        if (sinceNanos > CHANGE_NANOS) {
            if (line.quickUsedNanos > sinceNanos / 2) {
                line.quickNanos = Math.max(MIN_QUICK_NANOS, line.quickNanos / 2);
            } else if (line.waiting.size() <= FEW) {
                line.quickNanos = Math.min(QUICK_NANOS, line.quickNanos * 2);
            }
            line.quickUsedNanos = 0;
            line.quickSinceNanos = nowNanos;
        }
    }

    static void use(Object client, long nanos) {
        LoopScheduler line = OF_LOOP.get();
        line.shared |= line.latest != null && line.latest != client;
        line.latest = client;
        line.usedNanos += nanos;
    }

    /** A single busy client would wait for nobody, and that takes time: a tenth of what a producer needs. */
    static void beginAlone(Object client) {
        LoopScheduler line = OF_LOOP.get();
        if (!line.shared && line.latest == client) {
            line.usedNanos = 0;
        }
    }

    /** Has {@code turn} called when it is the turn of this client. To be called on {@code loop}. */
    static void add(EventExecutor loop, Runnable turn, ClientKey address, long neededNanos) {
        LoopScheduler line = OF_LOOP.get();
        line.waiting.add(turn, address, neededNanos);
        line.schedule(loop);
    }

    /** A task that is scheduled, not executed, lets the loop look at its sockets first. */
    private void schedule(EventExecutor loop) {
        if (!scheduled) {
            scheduled = true;
            loop.schedule(() -> next(loop), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void next(EventExecutor loop) {
        scheduled = false;
        usedNanos = 0;
        latest = null;
        shared = false;
        try {
            while (waiting.size() > 0 && usedNanos <= TURN_NANOS / 2) {
                next();
            }
        } catch (Throwable t) { // nobody looks at the result of a scheduled task
            LOG.error("The turn of a client failed", t);
        } finally {
            endNanos = TURN_NANOS;
            if (waiting.size() > 0) {
                schedule(loop);
            }
        }
    }

    private void next() {
        FairQueue.Entry<Runnable> next = waiting.next();
        long startNanos = usedNanos;
        endNanos = startNanos + TURN_NANOS / Math.min(MAX_PARTS, 1 + waiting.size() / FEW);
        next.item().run();
        // A client cannot help it if the process pauses, or if Java loads classes for it.
        waiting.charge(next, Math.min(usedNanos - startNanos, TURN_NANOS));
    }
}

package io.minikafka.broker.log.sync;

import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The event loops, and similar threads, that append for clients. Each starts its round after its queued work, so that all appends of
 * one iteration share an fsync. Their tasks must therefore never block on a future of a log. Threads: any.
 */
public final class WriteLoops {
    private final List<Loop> loops = new CopyOnWriteArrayList<>();

    static final class Loop {
        final EventExecutor thread;
        boolean hasQueuedStart; // only for that thread

        Loop(EventExecutor thread) {
            this.thread = thread;
        }
    }

    public void add(Iterable<EventExecutor> threads) {
        threads.forEach(thread -> loops.add(new Loop(thread)));
    }

    Optional<Loop> current() {
        for (Loop loop : loops) {
            if (loop.thread.inEventLoop()) {
                return Optional.of(loop);
            }
        }
        return Optional.empty();
    }
}

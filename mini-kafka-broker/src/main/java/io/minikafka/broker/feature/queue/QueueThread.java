package io.minikafka.broker.feature.queue;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.feature.queue.core.QueueTime;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairExecutor;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.EventExecutor;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns all queues, and its clocks. Addresses take turns with their requests.
 *
 * <p>Threads: any may hand over tasks; the timers are for the owner.
 */
final class QueueThread implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(QueueThread.class);

    /** Half of what a thread of the broker takes, so that there is always room for events. */
    private static final int MAX_REQUESTS = 50_000;

    /** Ends locks, and what else waits for a client. */
    final CoordinatorClock clientTimers;

    /** Ends backoffs and delays. */
    final CoordinatorClock brokerTimers;

    private final EventExecutor owner;
    private final BrokerClock clock;
    private final long startNanos;
    private final FairExecutor<ClientKey> requests;
    private final AtomicInteger requestCount = new AtomicInteger();
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>(); // a few for each loaded partition at most
    private final AtomicInteger eventCount = new AtomicInteger();

    QueueThread(EventExecutor owner, BrokerClock clock) {
        this.owner = owner;
        this.clock = clock;
        this.clientTimers = new CoordinatorClock(clock, clock, owner);
        this.startNanos = clientTimers.nanos();
        this.brokerTimers = clientTimers.ofBroker();
        this.requests = new FairExecutor<>(owner, System::nanoTime, 1);
    }

    /** Whether the caller runs on the thread of the queues. */
    boolean inEventLoop() {
        return owner.inEventLoop();
    }

    QueueTime now() {
        return new QueueTime(clock.millis(), steadyMs());
    }

    long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(clientTimers.nanos() - startNanos);
    }

    /** The time of {@link #clientTimers} for one of {@link #steadyMs}. */
    long nanosAt(long steadyMs) {
        return startNanos + TimeUnit.MILLISECONDS.toNanos(steadyMs);
    }

    /** Runs {@code task} after the earlier ones of its address. Returns false if too many wait, or if the broker stops. */
    boolean request(ClientKey address, Runnable task) {
        if (requestCount.get() >= MAX_REQUESTS) {
            return false;
        }
        try {
            requests.execute(address, 0, task, nanos -> requestCount.decrementAndGet());
            requestCount.incrementAndGet();
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Runs an event of the broker itself, never within this call. It is lost only if the broker stops. */
    @Override
    public void execute(Runnable event) {
        events.add(event);
        if (eventCount.getAndIncrement() == 0) {
            runEventsLater();
        }
    }

    /** Makes an event of the outcome of some work, which may also throw instead of beginning. */
    <T> void after(Supplier<CompletableFuture<T>> work, Consumer<T> done, Consumer<BrokerException> failed) {
        CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> execute(
                        failure == null
                                ? () -> done.accept(result)
                                : () -> failed.accept(BrokerException.of(failure))));
    }

    private void runEventsLater() {
        try {
            owner.execute(this::runEvents);
        } catch (RejectedExecutionException e) {
            LOG.debug("The queues have stopped");
        }
    }

    /** Requests have their turn before the events that these cause. */
    private void runEvents() {
        assert owner.inEventLoop();
        int count = eventCount.get();
        for (int i = 0; i < count; i++) {
            try {
                events.remove().run();
            } catch (Throwable t) { // errors too: memory that ran out is there for the next event
                LOG.error("An event of the queues failed", t);
            }
        }
        if (eventCount.addAndGet(-count) > 0) {
            runEventsLater();
        }
    }

    /** Runs {@code task} after a time of the machine. */
    Future<?> later(Runnable task, long delayMs) {
        try {
            return owner.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return owner.newFailedFuture(e); // the broker stops
        }
    }
}

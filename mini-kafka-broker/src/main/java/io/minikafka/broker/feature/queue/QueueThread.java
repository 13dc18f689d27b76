package io.minikafka.broker.feature.queue;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.feature.queue.core.QueueTime;
import io.minikafka.broker.overload.Busy;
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
 * The thread that owns all queues, and its clocks. The requests of different client addresses take turns.
 *
 * <p>Threads: any may hand over tasks; the timers are for the owner.
 */
final class QueueThread implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(QueueThread.class);

    /** Half the capacity of the executor's task queue, so that there is always room for events. */
    private static final int MAX_REQUESTS = 50_000;

    /** Runs the timers that expire record locks and time out acknowledgements, on the clock of clients. */
    final CoordinatorClock clientTimers;

    /** Runs the timers that end the backoffs and delays of records, on the clock of the broker. */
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

    /** Converts a value of {@link #steadyMs} to a time of {@link #clientTimers}. */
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

    /** Starts {@code work}, and later runs {@code done} or {@code failed} on this thread. If {@code work} throws, that is a failure too. */
    <T> void after(Supplier<CompletableFuture<T>> work, Consumer<T> done, Consumer<BrokerException> failed) {
        CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> execute(
                        failure == null
                                ? () -> done.accept(result)
                                : () -> failed.accept(BrokerException.of(failure))));
    }

    private void runEventsLater() {
        if (!Busy.offer(owner, this::runEvents)) {
            LOG.debug("The queues have stopped");
        }
    }

    /** Runs the events that are queued now. Events that they add run in a later task, so that requests are not starved. */
    private void runEvents() {
        assert owner.inEventLoop();
        int count = eventCount.get();
        for (int i = 0; i < count; i++) {
            try {
                events.remove().run();
            } catch (Throwable t) { // errors too: the next event may succeed after an OutOfMemoryError
                LOG.error("An event of the queues failed", t);
            }
        }
        if (eventCount.addAndGet(-count) > 0) {
            runEventsLater();
        }
    }

    /** Runs {@code task} after a delay in real time, even if a test moves the broker's clock. */
    Future<?> later(Runnable task, long delayMs) {
        try {
            return owner.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return owner.newFailedFuture(e); // the broker stops
        }
    }

    /** Runs {@code task} on this thread when {@code future} has ended in any way. */
    void when(CompletableFuture<Void> future, Runnable task) {
        after(() -> future, done -> task.run(), failure -> task.run());
    }
}

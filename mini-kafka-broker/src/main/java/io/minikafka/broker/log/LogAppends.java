package io.minikafka.broker.log;

import io.minikafka.broker.log.sync.LogDurability;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * How a thread that serves several clients appends to a log without waiting for the disk.
 *
 * <p>Threads: any.
 */
public final class LogAppends {
    /** The first step of a flood syncs all that it has written so far, which can take longer than a client waits for its response. */
    private static final long MAX_PAUSE_MS = 500;

    final LogWriter writer;
    private final Supplier<CompletableFuture<Void>> sync;
    private final Executor appenders;

    LogAppends(LogWriter writer, LogDurability durability, Executor appenders) {
        this.writer = writer;
        // Each step starts the next. On the same thread, a thousand that end at once would overflow the stack.
        this.sync = () ->
                CompletableFuture.supplyAsync(durability::syncNow, appenders).thenCompose(synced -> synced);
        this.appenders = appenders;
    }

    /**
     * What a producer or a follower has to wait for before it appends; see {@link WritePacing}. It never fails.
     */
    public Optional<CompletableFuture<?>> pause(ScheduledExecutorService timers) {
        Optional<CompletableFuture<?>> step = writer.recent.pause(
                sync, System::nanoTime, writer.config().flush().syncsCommits());
        return step.isEmpty() ? step : Optional.of(bounded(step.get(), timers));
    }

    /** The last append was that of a replica that catches up. */
    public void copied() {
        writer.recent.copied(System.nanoTime());
    }

    /** The last append was that of a replica that has caught up. */
    public void caughtUp() {
        writer.recent.caughtUp(System.nanoTime());
    }

    private static CompletableFuture<?> bounded(CompletableFuture<?> step, ScheduledExecutorService timers) {
        CompletableFuture<?> end = step.copy();
        try {
            Future<?> timer = timers.schedule(() -> end.complete(null), MAX_PAUSE_MS, TimeUnit.MILLISECONDS);
            end.thenRun(() -> timer.cancel(false));
        } catch (RejectedExecutionException stopping) {
            end.complete(null);
        }
        return end;
    }

    /** Whether an append of these batches may have to wait for the disk, and so belongs on the {@link #appenders}. */
    public boolean mayWait(ByteBuffer batches) {
        return writer.mayWait(batches);
    }

    /** Something is about to lock the active segment while it reads the disk. */
    void expectWaits() {
        writer.recent.expectWaits(System.nanoTime());
    }

    public WritePacing pacing() {
        return writer.recent.pacing;
    }

    public Executor appenders() {
        return appenders;
    }
}

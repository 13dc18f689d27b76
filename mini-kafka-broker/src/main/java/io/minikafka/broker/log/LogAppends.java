package io.minikafka.broker.log;

import io.minikafka.broker.log.sync.LogDurability;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * How a thread that serves several clients appends to a log without waiting for the disk.
 *
 * <p>Threads: any.
 */
public final class LogAppends {
    private final LogWriter writer;
    private final Supplier<CompletableFuture<Void>> sync;
    private final Executor appenders;

    LogAppends(LogWriter writer, LogDurability durability, Executor appenders) {
        this.writer = writer;
        this.sync = durability::syncNow;
        this.appenders = appenders;
    }

    /** What a producer has to wait for before it appends; see {@link WritePacing}. It never fails. */
    public Optional<CompletableFuture<?>> pause() {
        return writer.recent.pause(sync, System::nanoTime);
    }

    /** Whether an append of these batches may have to wait for the disk, and so belongs on the {@link #appenders}. */
    public boolean mayWait(ByteBuffer batches) {
        return writer.mayWait(batches);
    }

    public WritePacing pacing() {
        return writer.recent.pacing;
    }

    public Executor appenders() {
        return appenders;
    }
}

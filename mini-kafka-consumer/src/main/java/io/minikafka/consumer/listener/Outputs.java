package io.minikafka.consumer.listener;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.serialization.SerializationException;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives tasks the records that their handler returns, and writes them.
 *
 * <p>Threads: the handlers' threads call {@link #run}, and the polling thread the other methods. A thread of its own waits for the
 * transactions, so that polls and handlers go on meanwhile.
 */
final class Outputs<K extends @Nullable Object, V extends @Nullable Object, R> implements Attempts.Call<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final OutputHandler<K, V, R> handler;
    private final RecordOutput.Writer<R> writer;
    private final ExecutorService thread;

    Outputs(OutputHandler<K, V, R> handler, RecordOutput.Writer<R> writer, String threadName) {
        this.handler = handler;
        this.writer = writer;
        this.thread = Executors.newSingleThreadExecutor(new DefaultThreadFactory(threadName, true));
    }

    @Override
    public void run(List<Task<K, V>> tasks) throws Exception {
        for (Task<K, V> task : tasks) {
            List<R> returned = Objects.requireNonNull(
                    handler.handle(task.record), "the handler has returned null; allowed: a list, which may be empty");
            List<SerializedRecord> outputs = new ArrayList<>(returned.size());
            for (R record : returned) {
                outputs.add(serialize(record));
            }
            task.outputs = outputs;
        }
    }

    /** Waits out an outage of the schema registry, which must not use up the retries of a valid record. */
    private SerializedRecord serialize(R record) throws InterruptedException {
        while (true) {
            try {
                return writer.serialize(record);
            } catch (SerializationException e) {
                if (!Source.isTransient(e.getCause())) {
                    throw e;
                }
                LOG.warn("an output is serialized again after: {}", e.toString());
                Thread.sleep(Commits.RETRY_BACKOFF.toMillis()); // on the handler's thread, which has no other work
            }
        }
    }

    /** As {@link RecordOutput.Writer#commit}. */
    CompletableFuture<Void> commit(
            List<Task<?, ?>> finished, Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        return CompletableFuture.runAsync(
                () -> {
                    List<SerializedRecord> records = new ArrayList<>(finished.size());
                    finished.forEach(task -> task.outputs.forEach(records::add));
                    writer.commit(records, offsets, member);
                },
                thread);
    }

    /** Gives up a transaction that has not ended. May be called again. */
    void close() {
        if (thread.isShutdown()) {
            return;
        }
        thread.shutdownNow();
        try {
            thread.awaitTermination(Source.BROKER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writer.close();
        }
    }
}

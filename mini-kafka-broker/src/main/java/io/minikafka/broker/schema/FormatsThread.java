package io.minikafka.broker.schema;

import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairExecutor;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.Formats;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fair queue with two budgets: the way to {@code mini-kafka-formats}. The addresses of clients take turns.
 *
 * <p>Threads: any.
 */
public final class FormatsThread {
    static final int MAX_TASKS = 1_000;
    static final int MAX_BYTES = 16 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(FormatsThread.class);

    private final FairExecutor<ClientKey> thread;
    private final SchemaParser parser;
    private final Budget tasks = new Budget(MAX_TASKS);
    private final Budget bytes = new Budget(MAX_BYTES);

    public FormatsThread(Executor thread) {
        this(thread, () -> Formats.load()::parse, HeapBudgets.ONE_SCHEMA.bytes(), HeapBudgets.PARSED_SCHEMAS.bytes());
    }

    FormatsThread(Executor thread, Supplier<SchemaParser.Parser> loader, long maxSchemaBytes, long cacheBytes) {
        this.thread = new FairExecutor<>(thread, System::nanoTime, 1);
        this.parser = new SchemaParser(loader, maxSchemaBytes, cacheBytes);
    }

    /**
     * Fails with THROTTLING_QUOTA_EXCEEDED if too much waits. A task that is alone may have any size.
     *
     * @param heldBytes what the task keeps in memory while it waits
     */
    <T> CompletableFuture<T> call(Access client, long heldBytes, Function<SchemaParser, T> task) {
        long taskCount = tasks.add(1);
        boolean isFull = (bytes.add(heldBytes) > bytes.limit() && taskCount > 1) || taskCount > tasks.limit();
        CompletableFuture<T> result;
        try {
            result = isFull
                    ? busy()
                    : CompletableFuture.supplyAsync(() -> run(task), thread.of(ClientKey.of(client.host())));
        } catch (RejectedExecutionException e) {
            result = busy();
        }
        return result.whenComplete((done, failure) -> {
            tasks.add(-1);
            bytes.add(-heldBytes);
        });
    }

    private <T> T run(Function<SchemaParser, T> task) {
        try {
            return task.apply(parser);
        } catch (BrokerException | CompletionException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            LOG.error("A request for schemas failed; the registry is as it was before", e);
            throw e;
        }
    }

    private static <T> CompletableFuture<T> busy() {
        return CompletableFuture.failedFuture(BrokerException.ofElement(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "too many requests for schemas wait; allowed: " + MAX_TASKS + ", with " + MAX_BYTES
                        + " bytes. Try again"));
    }
}

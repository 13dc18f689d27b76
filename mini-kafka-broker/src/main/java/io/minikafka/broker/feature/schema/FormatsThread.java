package io.minikafka.broker.feature.schema;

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
 * Fair queue with two budgets: it passes tasks to the thread {@code mini-kafka-formats}. The addresses of clients take turns.
 * Slow compatibility checks have the thread {@code mini-kafka-checks} and at most half of the budgets, so that they hold up
 * nothing else.
 *
 * <p>Threads: any.
 */
final class FormatsThread {
    static final int MAX_TASKS = 1_000;
    static final int MAX_BYTES = 16 << 20;
    static final int MAX_SLOW_TASKS = MAX_TASKS / 2;
    static final int MAX_SLOW_BYTES = MAX_BYTES / 2;
    private static final Logger LOG = LoggerFactory.getLogger(FormatsThread.class);

    private final FairExecutor<ClientKey> thread;
    private final FairExecutor<ClientKey> checks;
    private final SchemaParser parser;
    private final Room all = new Room("requests for schemas", new Budget(MAX_TASKS), new Budget(MAX_BYTES));
    private final Room slow = new Room(
            "slow compatibility checks", new Budget(MAX_SLOW_TASKS), new Budget(MAX_SLOW_BYTES)); // a part of all

    /** Counts the tasks that wait or run. A task that is alone may have any size. */
    private record Room(String what, Budget tasks, Budget bytes) {
        <T> CompletableFuture<T> admit(long heldBytes, Supplier<CompletableFuture<T>> task) {
            long taskCount = tasks.add(1);
            boolean isFull = (bytes.add(heldBytes) > bytes.limit() && taskCount > 1) || taskCount > tasks.limit();
            CompletableFuture<T> result;
            try {
                result = isFull ? busy() : task.get();
            } catch (RejectedExecutionException e) {
                result = busy();
            }
            return result.whenComplete((done, failure) -> {
                tasks.add(-1);
                bytes.add(-heldBytes);
            });
        }

        private <T> CompletableFuture<T> busy() {
            return CompletableFuture.failedFuture(BrokerException.ofElement(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "too many " + what + " wait; allowed: " + tasks.limit() + ", with " + bytes.limit()
                            + " bytes. Try again"));
        }
    }

    FormatsThread(Executor thread, Executor checks) {
        this(
                thread,
                checks,
                () -> Formats.load()::parse,
                HeapBudgets.ONE_SCHEMA.bytes(),
                HeapBudgets.PARSED_SCHEMAS.bytes());
    }

    FormatsThread(
            Executor thread,
            Executor checks,
            Supplier<SchemaParser.Parser> loader,
            long maxSchemaBytes,
            long cacheBytes) {
        this.thread = new FairExecutor<>(thread, System::nanoTime, 1);
        this.checks = new FairExecutor<>(checks, System::nanoTime, 1);
        this.parser = new SchemaParser(loader, maxSchemaBytes, cacheBytes);
    }

    /**
     * Fails with THROTTLING_QUOTA_EXCEEDED if too much waits.
     *
     * @param heldBytes what the task keeps in memory while it waits
     */
    <T> CompletableFuture<T> call(Access client, long heldBytes, Function<SchemaParser, T> task) {
        return all.admit(heldBytes, () -> submit(thread, client, task));
    }

    /** The same on {@code mini-kafka-checks}. The task may wait for a {@link #call}. */
    <T> CompletableFuture<T> callSlow(Access client, long heldBytes, Function<SchemaParser, T> task) {
        return slow.admit(heldBytes, () -> all.admit(heldBytes, () -> submit(checks, client, task)));
    }

    private <T> CompletableFuture<T> submit(FairExecutor<ClientKey> on, Access client, Function<SchemaParser, T> task) {
        return CompletableFuture.supplyAsync(() -> run(task), on.of(ClientKey.of(client.host())));
    }

    private <T> T run(Function<SchemaParser, T> task) {
        try {
            return task.apply(parser);
        } catch (BrokerException | CompletionException | Verdicts.SlowCheckException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            LOG.error("A request for schemas failed; the registry is as it was before", e);
            throw e;
        }
    }
}

package io.minikafka.broker.request;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Offload in steps: serves the elements of a request in windows, usually of a hundred. All at once, they would fill the queue of the
 * thread that serves them, and the requests of others would be refused.
 *
 * <p>Threads: any. The action also runs on the thread that serves the elements.
 */
public final class EachElement {
    public static final int AT_ONCE = 100;

    private EachElement() {}

    /**
     * Starts the action for all elements in order, and returns their results in the same order.
     *
     * @param action returns futures that do not fail
     */
    public static <T, R> CompletableFuture<List<R>> all(List<T> elements, Function<T, CompletableFuture<R>> action) {
        return from(0, AT_ONCE, elements, () -> true, action, new ArrayList<>());
    }

    /** Also fails before the next window if {@code client} has disconnected. Others need the thread that serves them. */
    public static <T, R> CompletableFuture<List<R>> all(
            Client client, int window, List<T> elements, Function<T, CompletableFuture<R>> action) {
        return from(0, window, elements, client::isOpen, action, new ArrayList<>());
    }

    private static <T, R> CompletableFuture<List<R>> from(
            int first,
            int atOnce,
            List<T> elements,
            BooleanSupplier isWanted,
            Function<T, CompletableFuture<R>> action,
            List<R> results) {
        for (int begin = first; begin < elements.size(); begin += atOnce) {
            if (!isWanted.getAsBoolean()) {
                return CompletableFuture.failedFuture(
                        new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "the client has gone"));
            }
            int end = Math.min(begin + atOnce, elements.size());
            List<CompletableFuture<R>> started =
                    elements.subList(begin, end).stream().map(action).toList();
            CompletableFuture<Void> done =
                    Futures.allOf(started).thenRun(() -> started.forEach(one -> results.add(one.join())));
            if (!done.isDone() || done.isCompletedExceptionally()) {
                return done.thenCompose(added -> from(end, atOnce, elements, isWanted, action, results));
            }
        }
        return CompletableFuture.completedFuture(results);
    }
}

package io.minikafka.common.client;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Tries several brokers until one succeeds. The next one is tried when one has failed or takes long; the earlier ones go on.
 * On the event loop.
 */
public final class Race<T> {
    /**
     * If a broker knows no coordinator yet and all are tried, the silent ones have so much time to know better. Then the caller asks again.
     * Other errors wait for all attempts, because they may be those of one broker, and may be final.
     */
    private static final long LAST_CHANCE_MS = 700;

    private final EventLoop loop;
    private final Queue<InetSocketAddress> untried;
    private final Function<InetSocketAddress, CompletableFuture<T>> attempt;
    private final ToLongFunction<InetSocketAddress> patienceMs;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private int running;
    private boolean lacksCoordinator; // whether a broker has said so
    private BrokerException told; // the failure of all, once one has failed

    private Race(
            EventLoop loop,
            Collection<InetSocketAddress> addresses,
            Function<InetSocketAddress, CompletableFuture<T>> attempt,
            ToLongFunction<InetSocketAddress> patienceMs) {
        this.loop = loop;
        this.untried = new ArrayDeque<>(addresses);
        this.attempt = attempt;
        this.patienceMs = patienceMs;
    }

    /**
     * Starts with the first address, of which there must be one. If all fail, the first failure that no retry can mend is told. If
     * there is none, it is the first of all.
     *
     * @param patienceMs after this time without a result, the next address is tried
     */
    public static <T> CompletableFuture<T> run(
            EventLoop loop,
            Collection<InetSocketAddress> addresses,
            Function<InetSocketAddress, CompletableFuture<T>> attempt,
            ToLongFunction<InetSocketAddress> patienceMs) {
        Race<T> race = new Race<>(loop, addresses, attempt, patienceMs);
        race.tryNext();
        return race.result;
    }

    private void tryNext() {
        InetSocketAddress address = result.isDone() ? null : untried.poll();
        if (address == null) {
            return;
        }
        running++;
        Future<?> next = untried.isEmpty()
                ? null
                : loop.schedule(this::tryNext, patienceMs.applyAsLong(address), TimeUnit.MILLISECONDS);
        if (lacksCoordinator && untried.isEmpty()) {
            giveLastChance();
        }
        attempt.apply(address).whenComplete((value, thrown) -> {
            running--;
            if (next != null) {
                next.cancel(false);
            }
            if (thrown == null) {
                result.complete(value);
            } else {
                failed(BrokerException.of(thrown));
            }
        });
    }

    private void failed(BrokerException failure) {
        if (told == null || (told.retriable() && !failure.retriable())) {
            told = failure;
        }
        lacksCoordinator |= failure.code() == ErrorCode.COORDINATOR_NOT_AVAILABLE;
        if (running == 0 && untried.isEmpty()) {
            result.completeExceptionally(told);
        } else if (!untried.isEmpty()) {
            tryNext();
        } else if (lacksCoordinator) {
            giveLastChance();
        }
    }

    private void giveLastChance() {
        if (!result.isDone() && !loop.isShuttingDown()) {
            Future<?> end = loop.schedule(this::endUnlessFinal, LAST_CHANCE_MS, TimeUnit.MILLISECONDS);
            result.whenComplete((value, failure) -> end.cancel(false));
        }
    }

    private void endUnlessFinal() {
        if (told.retriable()) {
            result.completeExceptionally(told);
        }
    }
}

package io.minikafka.broker.security;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.TwoLevelExecutor;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the checks of passwords one after the other, and makes guessing slow.
 *
 * <p>Threads: any may call {@link #run}. The worker runs the checks and owns everything else. It is not an event loop, because
 * a check takes milliseconds.
 */
final class LoginAttempts {
    /** Of one address; further ones are refused. They take up to 2 s together. */
    static final int MAX_WAITING = 100;

    private static final long REFUSAL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventExecutor worker;
    private final LongSupplier nanoClock;
    private final Audit audit;
    private final SlowedAddresses addresses = new SlowedAddresses();
    private final TwoLevelExecutor<ClientKey> checks; // by site, then by network

    /**
     * Who tries to log in.
     *
     * @param user empty if he is not known yet
     */
    record Attempt(String user, String host, String mechanism) {}

    LoginAttempts(EventExecutor worker, LongSupplier nanoClock, Audit audit) {
        this.worker = worker;
        this.nanoClock = nanoClock;
        this.audit = audit;
        this.checks = TwoLevelExecutor.byCount(worker, MAX_WAITING);
    }

    /**
     * Runs the check of a password, which fails with {@link ErrorCode#SASL_AUTHENTICATION_FAILED} if it is wrong. The future then
     * fails 100 ms later. It fails with a retriable error if too many others from the same address wait.
     */
    <T> CompletableFuture<T> run(Attempt attempt, Supplier<T> check) {
        return onWorker(attempt, result -> begin(attempt, check, result));
    }

    /** The same for a token. Nobody can guess one, so it neither waits for wrong passwords nor counts as one. */
    <T> CompletableFuture<T> runForToken(Attempt attempt, Supplier<T> check) {
        return onWorker(attempt, result -> check(attempt, check, result));
    }

    private <T> CompletableFuture<T> onWorker(Attempt attempt, Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        ClientKey client = ClientKey.of(attempt.host);
        try {
            checks.of(client.site(), client).execute(() -> task.accept(result));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    busy("too many clients log in at once, or the broker stops; try again"));
        }
        return result;
    }

    private <T> void begin(Attempt attempt, Supplier<T> check, CompletableFuture<T> result) {
        SlowedAddresses.Turn turn = addresses.turnOf(attempt.host, attempt.user, nanoClock.getAsLong());
        Runnable task = () -> check(attempt, () -> counted(attempt, turn, check), result);
        if (turn.delayNanos() > SlowedAddresses.LONGEST_DELAY_NANOS) {
            result.completeExceptionally(
                    busy(
                            "there were too many wrong passwords from " + attempt.host
                                    + "; stop any client there that has an outdated password for this user, and try again in a minute"));
        } else if (turn.delayNanos() > 0) {
            later(task, turn.delayNanos(), result);
        } else {
            task.run();
        }
    }

    private <T> T counted(Attempt attempt, SlowedAddresses.Turn turn, Supplier<T> check) {
        try {
            T proved = check.get();
            addresses.succeeded(attempt.host, attempt.user);
            return proved;
        } catch (BrokerException e) {
            addresses.failed(attempt.host, attempt.user, turn, nanoClock.getAsLong());
            throw e;
        }
    }

    private <T> void check(Attempt attempt, Supplier<T> check, CompletableFuture<T> result) {
        try {
            result.complete(check.get());
        } catch (BrokerException e) {
            audit.loginFailed(attempt.user, attempt.host, attempt.mechanism);
            later(() -> result.completeExceptionally(e), REFUSAL_DELAY_NANOS, result);
        } catch (Throwable t) { // or the client would wait for ever
            result.completeExceptionally(t);
        }
    }

    /** If the worker ends before, the client does not wait for ever. */
    private void later(Runnable task, long delayNanos, CompletableFuture<?> result) {
        worker.schedule(task, delayNanos, TimeUnit.NANOSECONDS).addListener(ended -> {
            if (!ended.isSuccess()) {
                result.completeExceptionally(busy("the broker stops"));
            }
        });
    }

    static BrokerException refusal(String message) {
        return BrokerException.ofElement(ErrorCode.SASL_AUTHENTICATION_FAILED, message);
    }

    static BrokerException busy(String message) {
        return BrokerException.ofElement(ErrorCode.COORDINATOR_NOT_AVAILABLE, message);
    }
}

package io.minikafka.broker.security;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.overload.TwoLevelExecutor;
import io.minikafka.broker.security.OidcProvider.Failure;
import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the provider of single sign-on, one call at a time, and reports what fails. Client addresses take turns.
 *
 * <p>Threads: any. Only the given thread waits for the provider, so passwords are checked while it hangs.
 */
public final class ProviderCalls {
    public static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

    /** Of one address; further ones are refused. */
    private static final int MAX_WAITING = 100;

    /** Anybody can cause a call, and a provider may refuse all users if the broker asks it too often. */
    private static final int CALLS_PER_SECOND = 20;

    /** How long a browser waits for its turn and for the provider. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(ProviderCalls.class);

    private final String subject;
    private final OidcProvider provider;
    private final TwoLevelExecutor<ClientKey> thread;
    private final TokenBucket rate = new TokenBucket(CALLS_PER_SECOND, System.nanoTime());
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private final Map<String, OncePerMinute> logged = new ConcurrentHashMap<>(); // by remedy, of which there are few
    private volatile List<SecurityProblem> problems = List.of(); // written by the thread

    interface Call<T> {
        T with(OidcProvider provider) throws Failure;
    }

    public ProviderCalls(OidcConfig config, OidcProvider provider, Executor thread) {
        this.subject = "single sign-on with " + config.issuer();
        this.provider = provider;
        this.thread = TwoLevelExecutor.byCount(thread, MAX_WAITING);
    }

    /** Begins to find out whether the provider can be used. Call it at startup, and then every {@link #CHECK_INTERVAL}. */
    public void check() {
        if (isChecking.compareAndSet(false, true)) {
            thread.executeFirst(() -> {
                try {
                    checkNow();
                } finally {
                    isChecking.set(false);
                }
            });
        }
    }

    private void checkNow() {
        List<SecurityProblem> before = problems;
        try {
            provider.check();
            problems = List.of();
            if (!before.isEmpty()) {
                LOG.info("The console's {} works again", subject);
            }
        } catch (Failure e) {
            String found = subject + " fails: " + e.found();
            problems = List.of(new SecurityProblem("provider", found, e.todo, false));
            if (before.isEmpty() || !before.get(0).found.equals(found)) {
                LOG.error("The console's {}. To solve this, {}", found, e.todo);
            }
        }
    }

    /** What the last check has found. */
    public List<SecurityProblem> problems() {
        return problems;
    }

    /** Fails with {@link ErrorCode#SASL_AUTHENTICATION_FAILED}, or with a retriable error if a later call may succeed. */
    <T> CompletableFuture<T> run(String host, Call<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        ClientKey client = ClientKey.of(host);
        try {
            thread.of(client.site(), client).execute(() -> complete(result, call));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    LoginAttempts.busy("too many users sign in at once, or the broker stops; try again"));
        }
        return result.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(
                        thrown instanceof TimeoutException
                                ? LoginAttempts.busy("the identity provider is too slow; try again")
                                : thrown));
    }

    private <T> void complete(CompletableFuture<T> result, Call<T> call) {
        if (result.isDone()) {
            return; // the browser waits no longer
        }
        try {
            TimeUnit.NANOSECONDS.sleep(rate.take(1, System.nanoTime()));
            result.complete(call.with(provider));
        } catch (Failure e) {
            result.completeExceptionally(reported(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.completeExceptionally(LoginAttempts.busy("the broker stops"));
        } catch (Throwable t) { // or the browser would wait in vain
            result.completeExceptionally(t);
        }
    }

    private BrokerException reported(Failure failure) {
        logged.computeIfAbsent(failure.todo, first -> new OncePerMinute())
                .say(unsaid -> LOG.warn(
                        "A {} fails: {}. To solve this, {}{}",
                        subject,
                        failure.found(),
                        failure.todo,
                        OncePerMinute.more(unsaid, "more")));
        String message = "Single sign-on failed: " + failure.getMessage() + ". To solve this, " + failure.todo + ".";
        return failure.mayPass ? LoginAttempts.busy(message) : LoginAttempts.refusal(message);
    }
}

package io.minikafka.broker.security;

import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import io.minikafka.common.error.ErrorDetail;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jose4j.jwk.JsonWebKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of the identity provider. They are read at startup, again when they are old or a read has failed, and when a token
 * names one that is not there, or none.
 *
 * <p>Threads: any. Only the reader waits for the provider, with one read at a time. Logins wait for the reader without a thread.
 */
final class ProviderKeys {
    /** Logins that may wait for keys; further ones are refused. */
    static final int MAX_WAITING = 100;

    /** Between two reads for logins, because anybody can send a token with an unknown key. */
    static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);
    private static final String CHECK = "provider";

    /** How long a login waits for a provider that has just failed. */
    private static final long SHORT_PATIENCE_MS = 500;

    private static final long NEVER_MS = Long.MIN_VALUE / 2;

    private final JwtConfig config;
    private final InstantSource clock;
    private final Executor reader;
    private final Duration timeout;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicReference<CompletableFuture<Void>> reading =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private volatile List<JsonWebKey> keys = List.of(); // written by the reader, as what follows
    private volatile long readMs = NEVER_MS;
    private volatile long readForLoginMs = NEVER_MS;
    private volatile Optional<OidcProvider.Failure> failure = Optional.empty(); // of the last read

    /**
     * @param reader one thread
     * @param timeout after which a login goes on with the keys that there are
     */
    ProviderKeys(JwtConfig config, InstantSource clock, Executor reader, Duration timeout) {
        this.config = config;
        this.clock = clock;
        this.reader = reader;
        this.timeout = timeout;
    }

    /** The newest ones. */
    List<JsonWebKey> keys() {
        return keys;
    }

    /** Begins a read if the keys are old or missing. Does not wait for it. */
    void refresh() {
        if (isOld() || problem().isPresent()) {
            current(false);
        }
    }

    /** Whether there are no keys because the setup is wrong. */
    boolean isUnusable() {
        return keys.isEmpty() && failure.filter(last -> !last.mayPass).isPresent();
    }

    /** What was wrong with the last read. */
    Optional<SecurityProblem> problem() {
        String subject = "the keys of the identity provider at " + config.shownUrl();
        boolean hasKeys = !keys.isEmpty();
        Optional<SecurityProblem> failed = failure.map(last -> new SecurityProblem(
                CHECK,
                subject + " cannot be read: " + last.found()
                        + (hasKeys ? "; the old keys stay in use" : "; no token can log in"),
                last.todo,
                hasKeys));
        if (failed.isPresent() || hasKeys) {
            return failed;
        }
        return Optional.of(
                readMs == NEVER_MS
                        ? new SecurityProblem(CHECK, subject + " are still being read", "try again in a moment", true)
                        : new SecurityProblem(
                                CHECK,
                                subject + " include none that the broker can use; no token can log in",
                                "let it sign tokens with RSA, ECDSA or EdDSA",
                                false));
    }

    /**
     * Completes when the keys are new enough for a token. Fails with a retriable error if they cannot be read and the key of the
     * token is not known, or if too many logins wait.
     *
     * @param id of the key; null if the token does not name it
     */
    CompletableFuture<Void> ready(String id) {
        return refreshed(id).thenRun(() -> {
            Optional<OidcProvider.Failure> last = failure;
            if (!isKnown(id) && (last.isPresent() || !reading.get().isDone())) {
                throw LoginAttempts.busy(last.map(cause -> "the broker cannot read the keys of the identity provider: "
                                        + cause.getMessage())
                                .orElse("the identity provider does not answer; try again"))
                        .with(ErrorDetail.LOGIN, "keys");
            }
        });
    }

    private CompletableFuture<Void> refreshed(String id) {
        boolean mayRead = clock.millis() - readForLoginMs > SHORTEST_INTERVAL.toMillis();
        if (!isKnown(id) && (mayRead || isOld())) {
            return read();
        }
        if (isOld() || (id == null && mayRead)) {
            // The key may have been replaced. Most likely it has not, so a provider that is down or slow refuses
            // nobody.
            if (failure.isEmpty()) {
                return read().exceptionally(tooManyWait -> null);
            }
            current(true);
        }
        return CompletableFuture.completedFuture(null);
    }

    private boolean isOld() {
        return clock.millis() - readMs > config.refreshInterval().toMillis();
    }

    private boolean isKnown(String id) {
        return keys.stream().anyMatch(key -> id == null || id.equals(key.getKeyId()));
    }

    private CompletableFuture<Void> read() {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return CompletableFuture.failedFuture(LoginAttempts.busy("too many clients log in at once; try again"));
        }
        long patienceMs = failure.isPresent() ? SHORT_PATIENCE_MS : timeout.toMillis();
        return current(true)
                .copy()
                .completeOnTimeout(null, patienceMs, TimeUnit.MILLISECONDS)
                .whenComplete((done, thrown) -> waiting.decrementAndGet());
    }

    /** The read that is under way, or a new one. */
    private CompletableFuture<Void> current(boolean isForLogin) {
        CompletableFuture<Void> last = reading.get();
        CompletableFuture<Void> next = new CompletableFuture<>();
        if (!last.isDone() || !reading.compareAndSet(last, next)) {
            return reading.get();
        }
        try {
            reader.execute(() -> {
                try {
                    fetch(isForLogin);
                } finally {
                    next.complete(null);
                }
            });
        } catch (RejectedExecutionException e) {
            next.completeExceptionally(LoginAttempts.busy("the broker stops"));
        }
        return next;
    }

    private void fetch(boolean isForLogin) {
        String before =
                readMs == NEVER_MS ? "" : problem().map(found -> found.found).orElse("");
        try {
            keys = new KeySetReader(config, timeout).read();
            failure = Optional.empty();
        } catch (OidcProvider.Failure e) {
            failure = Optional.of(e);
        }
        readMs = clock.millis(); // not before: tokens that come meanwhile have to wait for the keys, too
        if (isForLogin) {
            readForLoginMs = readMs;
        }
        Optional<SecurityProblem> now = problem();
        if (now.isPresent() && !now.get().found.equals(before)) {
            LOG.error("JSON web tokens: {}. To solve this, {}", now.get().found, now.get().todo);
        } else if (now.isEmpty() && !before.isEmpty()) {
            LOG.info("The keys of the identity provider at {} have been read", config.shownUrl());
        }
    }
}

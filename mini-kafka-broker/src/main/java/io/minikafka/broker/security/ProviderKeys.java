package io.minikafka.broker.security;

import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of the identity provider. They are read again when they are old, and when a token names one that is not there,
 * or none.
 *
 * <p>Threads: any. Only the reader waits for the provider, with one read at a time. Logins wait for the reader without a thread.
 */
final class ProviderKeys {
    /** Logins that may wait for keys; further ones are refused. */
    static final int MAX_WAITING = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);
    private static final int MAX_BYTES = 1 << 20;

    /** Anybody can send a token with an unknown key. */
    private static final long SHORTEST_INTERVAL_MS = Duration.ofSeconds(10).toMillis();

    private final JwtConfig config;
    private final InstantSource clock;
    private final Executor reader;
    private final Duration timeout;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicReference<CompletableFuture<Void>> reading =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private volatile List<JsonWebKey> keys = List.of(); // written by the reader, as what follows
    private volatile long readMs = Long.MIN_VALUE / 2;
    private volatile boolean failed;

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

    /**
     * Completes when the keys are new enough for a token. Fails with a retriable error if the provider does not answer and the key of
     * the token is not known, or if too many logins wait.
     *
     * @param id of the key; null if the token does not name it
     */
    CompletableFuture<Void> ready(String id) {
        return refreshed(id).thenRun(() -> {
            if (!isKnown(id) && (failed || !reading.get().isDone())) {
                throw LoginAttempts.busy("the identity provider does not answer; try again");
            }
        });
    }

    private CompletableFuture<Void> refreshed(String id) {
        if (isDue(id)) {
            return read();
        }
        if (id == null && clock.millis() - readMs > SHORTEST_INTERVAL_MS) {
            // The token may have a new key. Most likely it has not, so a provider that is down or slow refuses nobody.
            if (!failed) {
                return read().exceptionally(tooManyWait -> null);
            }
            current();
        }
        return CompletableFuture.completedFuture(null);
    }

    private boolean isDue(String id) {
        long ageMs = clock.millis() - readMs;
        return ageMs > config.refreshInterval().toMillis() || (ageMs > SHORTEST_INTERVAL_MS && !isKnown(id));
    }

    private boolean isKnown(String id) {
        return keys.stream().anyMatch(key -> id == null || id.equals(key.getKeyId()));
    }

    private CompletableFuture<Void> read() {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return CompletableFuture.failedFuture(LoginAttempts.busy("too many clients log in at once; try again"));
        }
        return current()
                .copy()
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, failure) -> waiting.decrementAndGet());
    }

    /** The read that is under way, or a new one. */
    private CompletableFuture<Void> current() {
        CompletableFuture<Void> last = reading.get();
        CompletableFuture<Void> next = new CompletableFuture<>();
        if (!last.isDone() || !reading.compareAndSet(last, next)) {
            return reading.get();
        }
        try {
            reader.execute(() -> {
                try {
                    fetch();
                } finally {
                    next.complete(null);
                }
            });
        } catch (RejectedExecutionException e) {
            next.completeExceptionally(LoginAttempts.busy("the broker stops"));
        }
        return next;
    }

    private void fetch() {
        try {
            URLConnection connection = config.keys().toURL().openConnection();
            connection.setConnectTimeout((int) timeout.toMillis());
            connection.setReadTimeout((int) timeout.toMillis());
            try (InputStream in = connection.getInputStream()) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new IOException("the key set is too long; allowed: " + MAX_BYTES + " bytes");
                }
                String json = UserText.decode("the key set", bytes);
                keys = List.copyOf(new JsonWebKeySet(json).getJsonWebKeys());
                failed = false;
            }
        } catch (IOException | JoseException | RuntimeException e) {
            failed = true;
            LOG.error(
                    "The keys for tokens cannot be read from {}, and the old ones stay: {}",
                    config.keys(),
                    e.toString());
        } finally {
            readMs = clock.millis(); // not before: tokens that come meanwhile have to wait for the keys, too
        }
    }
}

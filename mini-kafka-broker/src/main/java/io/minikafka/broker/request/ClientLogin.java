package io.minikafka.broker.request;

import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.security.Login;
import io.minikafka.broker.security.Logins;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.broker.security.SaslLogin;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The login of a client over its connection. Its other requests wait while a token is checked. On the client's event loop. */
public final class ClientLogin {
    /** Before its login, a client cannot send longer frames: a stranger gets little memory. */
    public static final int MAX_FRAME_BYTES = 64 << 10;

    private final Client client;
    private Runnable whenLoggedIn = () -> {};
    private Logins logins; // null until a login begins
    private SaslLogin next; // null unless another token is expected
    private boolean checking;
    private Login current; // null until a login has succeeded
    private String begunMechanism = "";
    private long loggedInNanos;
    private long maxReauthMs; // of the last login that succeeded

    ClientLogin(Client client) {
        this.client = client;
    }

    /** Runs {@code task} after each login. */
    public void then(Runnable task) {
        whenLoggedIn = task;
    }

    /** The mechanisms that this client may use. */
    public List<String> mechanisms(Logins with) {
        return with.mechanisms(sasl(), Encryption.isPrivate(client.channel()));
    }

    /**
     * Begins a login. One that has not ended is forgotten.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_SASL_MECHANISM}
     */
    public void begin(Logins with, String mechanism) {
        client.assertOnLoop();
        logins = with;
        begunMechanism = mechanism;
        next = null;
        next = client.access().isBroker()
                ? with.beginForwarded(mechanism)
                : with.begin(sasl(), mechanism, Encryption.isPrivate(client.channel()), client.host());
    }

    private SaslConfig sasl() {
        return client.listener().logins().sasl();
    }

    /** The limit of {@code connections.max.reauth.ms} for the current login; 0 if it has none. Only Kafka's protocol obeys it. */
    public long maxReauthMs() {
        return maxReauthMs;
    }

    /** Whether the current login is older than {@link #maxReauthMs}. */
    public boolean isOverdue() {
        return maxReauthMs > 0 && System.nanoTime() - loggedInNanos > TimeUnit.MILLISECONDS.toNanos(maxReauthMs);
    }

    /** The last login on this connection. Empty also for a certificate, and over HTTP. */
    public Optional<Login> current() {
        return Optional.ofNullable(current);
    }

    /** Whether a token is being checked. */
    boolean isChecking() {
        return checking;
    }

    /** Checks the next token of the client. The future completes on the event loop. */
    public CompletableFuture<SaslLogin.Answer> next(byte[] token) {
        client.assertOnLoop();
        if (next == null) {
            return CompletableFuture.failedFuture(BrokerException.ofElement(
                    ErrorCode.ILLEGAL_SASL_STATE, "this token belongs to no login; name a mechanism first"));
        }
        if (token.length > MAX_FRAME_BYTES) { // who has logged in before can send that
            return CompletableFuture.failedFuture(BrokerException.ofElement(
                    ErrorCode.SASL_AUTHENTICATION_FAILED,
                    "a token of " + token.length + " bytes; allowed: " + MAX_FRAME_BYTES));
        }
        SaslLogin login = next;
        next = null;
        checking = true;
        CompletableFuture<SaslLogin.Answer> result = new CompletableFuture<>();
        Futures.guarded(() -> login.next(token)) // whatever a token does, the client gets an answer
                .whenComplete((answer, failure) -> client.onLoop(() -> {
                    checking = false;
                    if (failure != null) {
                        result.completeExceptionally(failure);
                    } else if (answer.login().isEmpty()) {
                        next = login;
                        result.complete(answer);
                    } else if (isSomebodyElse(answer.login().get())) {
                        result.completeExceptionally(BrokerException.ofElement(
                                ErrorCode.SASL_AUTHENTICATION_FAILED,
                                "this connection belongs to " + client.access().principal() + "; use another one"));
                    } else {
                        finish(answer.login().get());
                        result.complete(answer);
                    }
                }));
        return result;
    }

    /** A client may log in again, but answers to the requests of one user must not reach another one. */
    private boolean isSomebodyElse(Login login) {
        return current != null
                && !client.access().principal().equals(login.access().principal());
    }

    private void finish(Login login) {
        client.loggedIn(login.access());
        current = login;
        loggedInNanos = System.nanoTime();
        maxReauthMs = sasl().maxReauthMs().getOrDefault(begunMechanism, 0L);
        logins.keep(login, client.channel());
        whenLoggedIn.run();
    }
}

package io.minikafka.common.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.minikafka.common.api.Authenticate;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.sasl.ScramClient;
import io.minikafka.common.sasl.ScramMechanism;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.FutureListener;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a client in on each of its connections. On the event loop. */
final class ClientLogin {
    private static final Logger LOG = LoggerFactory.getLogger(ClientLogin.class);
    private static final int NONCE_BYTES = 24;

    /** A login that expires is repeated after this part of its time. */
    private static final double REPEATED_AFTER = 0.85;

    private static final long SHORTEST_LIFETIME_MS = 1000; // it does not get longer: the token is still the old one

    private final ClientConfig config;
    private final Credentials credentials;
    private final EventLoop loop;
    private final SecureRandom random = new SecureRandom();
    private byte[] salt = {}; // those of the last login, so that the next one takes no milliseconds
    private int iterations;
    private byte[] saltedPassword;

    ClientLogin(ClientConfig config, Credentials credentials, EventLoop loop) {
        this.config = config;
        this.credentials = credentials;
        this.loop = loop;
    }

    /** Completes with the connection. If the broker refuses the login, the connection is closed. */
    CompletableFuture<Connection> on(Connection connection, InetSocketAddress broker) {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        tokens(connection).whenComplete((done, failure) -> {
            if (failure == null) {
                repeatBefore(done.sessionLifetimeMs, connection);
                result.complete(connection);
                return;
            }
            connection.close();
            BrokerException cause = BrokerException.of(failure);
            if (!cause.retriable()) {
                credentials.refused();
            }
            String who = credentials.user.isEmpty() ? "the client" : "user " + credentials.user;
            result.completeExceptionally(
                    cause.explaining(who + " cannot log in at " + broker.getHostString() + ":" + broker.getPort())
                            .with(ErrorDetail.LOGIN, ErrorDetail.LOGIN.of(cause).orElse("other")));
        });
        return result;
    }

    /** Gets a new token before the old one expires, and the broker closes the connection. 0 ms: it does not expire. */
    private void repeatBefore(long lifetimeMs, Connection connection) {
        if (lifetimeMs < SHORTEST_LIFETIME_MS) {
            return;
        }
        Future<?> next = loop.schedule(() -> repeat(connection), (long) (lifetimeMs * REPEATED_AFTER), MILLISECONDS);
        FutureListener<Object> cancel = closed -> next.cancel(false);
        connection.closeFuture().addListener(cancel);
        next.addListener(done -> connection.closeFuture().removeListener(cancel)); // or a connection would collect them
    }

    private void repeat(Connection connection) {
        tokens(connection).whenComplete((done, failure) -> {
            if (failure == null) {
                repeatBefore(done.sessionLifetimeMs, connection);
            } else if (connection.isOpen()) {
                LOG.warn(
                        "the connection to {} ends with its login, which cannot be repeated: {}",
                        connection.remoteAddress(),
                        BrokerException.of(failure).getMessage());
            }
        });
    }

    private CompletableFuture<Authenticate.Result> tokens(Connection connection) {
        Optional<ScramMechanism> scram = ScramMechanism.of(credentials.mechanism);
        return scram.isPresent() ? prove(connection, scram.get()) : sendSecret(connection);
    }

    private CompletableFuture<Authenticate.Result> prove(Connection connection, ScramMechanism mechanism) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        ScramClient scram = new ScramClient(
                mechanism,
                credentials.user,
                (newSalt, newIterations) -> salted(mechanism, newSalt, newIterations),
                Base64.getEncoder().encodeToString(nonce));
        return call(connection, Optional.of(mechanism.wireName), scram.first())
                .thenCompose(challenge -> call(connection, Optional.empty(), scram.prove(challenge.data)))
                .thenApply(answer -> {
                    scram.check(answer.data);
                    return answer;
                });
    }

    private byte[] salted(ScramMechanism mechanism, byte[] newSalt, int newIterations) {
        if (!Arrays.equals(salt, newSalt) || iterations != newIterations) {
            saltedPassword = mechanism.saltedPassword(credentials.secret.get().value(), newSalt, newIterations);
            salt = newSalt;
            iterations = newIterations;
        }
        return saltedPassword;
    }

    private CompletableFuture<Authenticate.Result> sendSecret(Connection connection) {
        if (config.tls.isEmpty()
                && !credentials.allowsReadablePassword
                && !connection.remoteAddress().getAddress().isLoopbackAddress()) {
            return CompletableFuture.failedFuture(
                    new BrokerException(
                            ErrorCode.SASL_AUTHENTICATION_FAILED,
                            "others could read the password or token on its way; set security.protocol=SASL_SSL, or a"
                                    + " sasl.mechanism that begins with SCRAM. PLAIN with security.protocol=SASL_PLAINTEXT accepts the risk"));
        }
        return credentials
                .message()
                .whenCompleteAsync((message, failure) -> {}, loop)
                .thenCompose(message -> call(connection, Optional.of(credentials.mechanism), message));
    }

    private CompletableFuture<Authenticate.Result> call(
            Connection connection, Optional<String> mechanism, byte[] token) {
        return connection.callForResult(new Authenticate.Request(mechanism, token), config.requestTimeout);
    }
}

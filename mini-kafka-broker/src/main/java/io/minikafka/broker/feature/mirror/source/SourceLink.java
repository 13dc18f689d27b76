package io.minikafka.broker.feature.mirror.source;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.minikafka.broker.feature.mirror.source.SourceConnection.Reply;
import io.minikafka.common.client.Credentials;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.sasl.ScramClient;
import io.minikafka.common.sasl.ScramMechanism;
import io.minikafka.wire.ApiSpec;
import io.minikafka.wire.ClientRequest;
import io.minikafka.wire.client.ApiVersionsRequest;
import io.minikafka.wire.client.ApiVersionsResponse.ApiVersion;
import io.minikafka.wire.client.FetchRequest;
import io.minikafka.wire.client.SaslAuthenticateRequest;
import io.minikafka.wire.client.SaslHandshakeRequest;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Sends requests to one broker of the source, one after the other. It connects and logs in when need be. On its event loop. */
final class SourceLink {
    private static final int MAX_SETUP_BYTES = 64 << 10;
    private static final int FETCH_OF_KAFKA_2_1 = 10;
    private static final int MAX_THROTTLE_MS = 300_000;
    /** A connection is replaced after this part of its login's lifetime, before the source would close it. */
    private static final double USED_LIFETIME = 0.8;

    /** The stage that a connection has reached. If the connection fails, the stage selects the cause and remedy in the message. */
    enum Stage {
        CONNECTING,
        HANDSHAKE,
        GREETING,
        LOGGING_IN,
        UNUSED,
        USED
    }

    private final SourceConfig config;
    private final EventLoop loop;
    private final InetSocketAddress address;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private SourceConnection connection;
    private Stage stage = Stage.CONNECTING;
    private List<ApiVersion> versions = List.of();
    private long openedNanos;
    private long lifetimeMs; // of the SASL session; 0 if it never expires
    private long mutedUntilNanos;
    private boolean closed;

    SourceLink(SourceConfig config, EventLoop loop, InetSocketAddress address) {
        this.config = config;
        this.loop = loop;
        this.address = address;
    }

    /** For a response without records, in the highest version that both sides have. */
    <R> CompletableFuture<R> ask(ApiSpec api, ClientRequest<R> request) {
        return call(api, api.highestVersion(), 0, version -> request).thenApply(Reply::withoutFrame);
    }

    /**
     * Sends the request that {@code build} makes for the highest version, up to {@code highest}, that both sides have.
     *
     * @param waitMs for how long the request allows the source to wait
     */
    <R> CompletableFuture<Reply<R>> call(ApiSpec api, int highest, int waitMs, IntFunction<ClientRequest<R>> build) {
        CompletableFuture<Reply<R>> reply =
                last.handle((done, failure) -> done).thenCompose(turn -> attempt(api, highest, waitMs, build));
        last = reply.handle((done, failure) -> null); // keeps no response alive
        return reply;
    }

    /** A connection that has worked and then stays silent may be dead. The request, which only reads, is then repeated on a new one. */
    private <R> CompletableFuture<Reply<R>> attempt(
            ApiSpec api, int highest, int waitMs, IntFunction<ClientRequest<R>> build) {
        return ready(waitMs).thenCompose(ready -> {
            int version = version(api, highest);
            boolean isOld = stage == Stage.USED && connection.patienceMs() < config.requestTimeoutMs;
            long limitMs = isOld ? connection.patienceMs() : config.requestTimeoutMs;
            return send(api, version, build.apply(version), waitMs + limitMs)
                    .exceptionallyCompose(failure -> isOld && connection.hasTimedOut()
                            ? attempt(api, highest, waitMs, build)
                            : CompletableFuture.failedFuture(failure));
        });
    }

    /** Whether the broker has this version of an API, or a later one. */
    CompletableFuture<Boolean> offers(int apiKey, int version) {
        CompletableFuture<Boolean> offers = last.handle((done, failure) -> done)
                .thenCompose(turn -> ready(0))
                .thenApply(
                        ready -> versions.stream().anyMatch(one -> one.apiKey == apiKey && one.maxVersion >= version));
        last = offers;
        return offers;
    }

    /** A source that throttles reads nothing for the time that it has named, so the timeout begins after that. */
    private <R> CompletableFuture<Reply<R>> send(ApiSpec api, int version, ClientRequest<R> request, long limitMs) {
        long timeoutMs = mutedMs() + limitMs;
        return connection
                .call(api, version, request, Source.MAX_RESPONSE_BYTES, timeoutMs)
                .thenApply(reply -> {
                    int throttleMs = Math.min(request.throttleTimeMs(reply.response()), MAX_THROTTLE_MS);
                    mutedUntilNanos = System.nanoTime() + MILLISECONDS.toNanos(throttleMs);
                    boolean first = stage != Stage.USED;
                    stage = Stage.USED;
                    return new Reply<>(reply.response(), reply.frame(), first);
                });
    }

    private long mutedMs() {
        return stage == Stage.USED ? Math.max(0, NANOSECONDS.toMillis(mutedUntilNanos - System.nanoTime())) : 0;
    }

    private CompletableFuture<?> ready(int waitMs) {
        if (closed) {
            return CompletableFuture.failedFuture(explain(new ClosedChannelException()));
        }
        long ageMs = NANOSECONDS.toMillis(System.nanoTime() - openedNanos) + mutedMs() + waitMs; // at the response
        if (connection != null && connection.isOpen() && (lifetimeMs <= 0 || ageMs < lifetimeMs * USED_LIFETIME)) {
            return CompletableFuture.completedFuture(null);
        }
        disconnect();
        stage = Stage.CONNECTING;
        openedNanos = System.nanoTime();
        connection = new SourceConnection(config, this::explain);
        return connection
                .connect(loop, address, () -> stage = Stage.HANDSHAKE)
                .thenCompose(connected -> {
                    stage = Stage.GREETING;
                    return setUp(ApiVersionsRequest.API, 0, new ApiVersionsRequest());
                })
                .thenCompose(offered -> {
                    versions = offered.apiKeys;
                    stage = Stage.LOGGING_IN;
                    if (version(FetchRequest.API, FetchRequest.API.highestVersion()) < FETCH_OF_KAFKA_2_1) {
                        throw refusal(ErrorCode.UNSUPPORTED_VERSION, "is too old; allowed: Kafka 2.1 and newer");
                    }
                    return config.credentials.map(this::logIn).orElse(CompletableFuture.completedFuture(null));
                })
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        stage = Stage.UNUSED;
                    } else {
                        disconnect();
                    }
                });
    }

    private <R> CompletableFuture<R> setUp(ApiSpec api, int highest, ClientRequest<R> request) {
        int version = highest == 0 ? 0 : version(api, highest);
        return connection
                .call(api, version, request, MAX_SETUP_BYTES, config.setupTimeout.toMillis())
                .thenApply(Reply::withoutFrame);
    }

    private int version(ApiSpec api, int highest) {
        for (ApiVersion offered : versions) {
            int version = Math.min(highest, offered.maxVersion);
            if (offered.apiKey == api.key() && version >= Math.max(offered.minVersion, api.lowestVersion())) {
                return version;
            }
        }
        throw refusal(
                ErrorCode.UNSUPPORTED_VERSION,
                "does not offer " + api.name() + " in a version from " + api.lowestVersion() + " to " + highest
                        + "; allowed: a broker's port for clients, not that of a controller, of Kafka 2.1 and newer");
    }

    private CompletableFuture<?> logIn(Credentials who) {
        if (who.mechanism.equals(Credentials.OAUTHBEARER) && !connection.isPrivate()) {
            throw refusal(
                    ErrorCode.SASL_AUTHENTICATION_FAILED,
                    "gets no token, because others could read it on its way; set security.protocol=SASL_SSL");
        }
        SaslHandshakeRequest handshake = new SaslHandshakeRequest();
        handshake.mechanism = who.mechanism;
        return setUp(SaslHandshakeRequest.API, 1, handshake).thenCompose(answer -> {
            if (answer.errorCode != 0) {
                throw refusal(
                        ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                        answer.mechanisms.isEmpty()
                                ? "has no logins on this port; remove the user, and set security.protocol=PLAINTEXT or SSL"
                                : "does not allow " + who.mechanism + "; set sasl.mechanism to one of "
                                        + answer.mechanisms);
            }
            Optional<ScramMechanism> mechanism = ScramMechanism.of(who.mechanism);
            if (mechanism.isEmpty()) {
                return who.message()
                        .whenCompleteAsync((message, failure) -> {}, loop)
                        .thenCompose(message -> token(who, message))
                        .thenAccept(challenge -> requireAccepted(who, challenge));
            }
            String password = who.secret.get().value();
            ScramClient scram = new ScramClient(
                    mechanism.get(),
                    who.user,
                    (salt, iterations) -> mechanism.get().saltedPassword(password, salt, iterations),
                    UUID.randomUUID().toString());
            return token(who, scram.first())
                    .thenCompose(challenge -> token(who, scram.prove(challenge)))
                    .thenAccept(scram::check);
        });
    }

    private CompletableFuture<byte[]> token(Credentials who, byte[] token) {
        SaslAuthenticateRequest request = new SaslAuthenticateRequest();
        request.authBytes = token;
        return setUp(SaslAuthenticateRequest.API, SaslAuthenticateRequest.API.highestVersion(), request)
                .thenApply(answer -> {
                    if (answer.errorCode != 0) { // the source's error message could contain the token
                        throw refusedLogin(who);
                    }
                    lifetimeMs = answer.sessionLifetimeMs;
                    return answer.authBytes;
                });
    }

    /** With OAUTHBEARER, a refusal comes as a challenge. */
    private void requireAccepted(Credentials who, byte[] challenge) {
        if (who.mechanism.equals(Credentials.OAUTHBEARER) && challenge.length > 0) {
            throw refusedLogin(who);
        }
    }

    private BrokerException refusedLogin(Credentials who) {
        who.refused();
        return refusal(
                ErrorCode.SASL_AUTHENTICATION_FAILED,
                who.mechanism.equals(Credentials.OAUTHBEARER)
                        ? "refuses the identity provider's token; check the audience and the issuer that the source expects"
                        : "refuses the login of user " + who.user + " with " + who.mechanism
                                + "; check the name, the password, and that the user has this sasl.mechanism");
    }

    private Throwable explain(Throwable cause) {
        return refusal(
                ErrorCode.NETWORK_EXCEPTION,
                closed
                        ? "is no longer used"
                        : SourceErrors.ofConnection(cause, stage, config, config.servers.contains(address)));
    }

    private BrokerException refusal(ErrorCode code, String problem) {
        return BrokerException.ofElement(
                code,
                "the source at " + NetUtil.toSocketAddressString(address.getHostString(), address.getPort()) + " "
                        + problem);
    }

    void disconnect() {
        if (connection != null) {
            connection.close(new ClosedChannelException());
        }
    }

    /** Fails all calls. */
    void close() {
        closed = true;
        disconnect();
    }
}

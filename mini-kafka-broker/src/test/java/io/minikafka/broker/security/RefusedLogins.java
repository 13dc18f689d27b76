package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.SecurityConfig.Authorization;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.sasl.ScramClient;
import io.minikafka.common.sasl.ScramMechanism;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/**
 * The logins of a broker with one user, Ann. Strangers have seen what she sent, but for her password and her tokens. None of them
 * may get in, and each has to be refused as one who is wrong, not by an error of ours.
 */
final class RefusedLogins {
    private static final long NOW_MS = 1_000_000_000_000L;

    private final EmbeddedChannel worker = new EmbeddedChannel(); // runs tasks when told to, and has its own time
    private final SecurityImage image = new SecurityImage(
            "aGVsbG8=",
            Map.of("ann", new UserImage("ann", false, 1, ScramCredential.ofPassword("annsPassword", new Random(1)))),
            Map.of("t1", new TokenImage("t1", "ann", TokenImage.hash("mk_annsToken"), 0, 0)),
            Set.of(),
            Map.of());
    private final Logins logins;
    private final SaslConfig sasl;
    private final List<byte[]> seen;
    private String seenNonce;
    private int strangers;

    /** @param folder for the key of an identity provider */
    RefusedLogins(Path folder) throws IOException, JoseException {
        worker.freezeTime();
        EllipticCurveJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId("key");
        Path keys = folder.resolve("keys.json");
        Files.writeString(keys, new JsonWebKeySet(key).toJson(OutputControlLevel.PUBLIC_ONLY));
        JwtConfig config = JwtConfig.of(
                        Settings.parse(
                                JwtConfig.KEYS,
                                Map.of(
                                        "sasl.oauthbearer.jwks.endpoint.url",
                                        keys.toUri().toString(),
                                        "sasl.oauthbearer.expected.audience",
                                        "mini-kafka",
                                        "sasl.oauthbearer.expected.issuer",
                                        "id")),
                        Map.of())
                .orElseThrow();
        sasl = new SaslConfig("", List.of(), Map.of(), Map.of(), Map.of(), Optional.of(config), Optional.empty());
        logins = new Logins(
                        () -> image,
                        Authorizer.OFF,
                        new OutsideNames(Set.of(), Authorization.ACL, List.of()),
                        new Audit(() -> Instant.ofEpochMilli(NOW_MS), System::nanoTime),
                        worker.eventLoop(),
                        () -> Instant.ofEpochMilli(NOW_MS),
                        () -> 0)
                .with(
                        config,
                        new JsonWebTokens(
                                config, () -> Instant.ofEpochMilli(NOW_MS), Runnable::run, Duration.ofSeconds(1)));
        seen = logInAsAnn(expired(key));
    }

    private static String expired(EllipticCurveJsonWebKey key) throws JoseException {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("ann");
        claims.setAudience("mini-kafka");
        claims.setIssuer("id");
        claims.setExpirationTime(NumericDate.fromMilliseconds(NOW_MS - 60_000));
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims.toJson());
        token.setKey(key.getPrivateKey());
        token.setKeyIdHeaderValue("key");
        token.setAlgorithmHeaderValue("ES256");
        return token.getCompactSerialization();
    }

    /** What was on the way when Ann logged in in all ways. */
    List<byte[]> seen() {
        return seen;
    }

    private List<byte[]> logInAsAnn(String expired) {
        ScramMechanism sha256 = ScramMechanism.SCRAM_SHA_256;
        ScramClient scram = new ScramClient(
                sha256, "ann", (salt, count) -> sha256.saltedPassword("annsPassword", salt, count), "nonce");
        byte[] first = scram.first();
        byte[] challenge = logins.begin(sasl, sha256.wireName, true, "192.0.2.1")
                .next(first)
                .join()
                .token();
        seenNonce = nonce(latin1(challenge));
        return List.of(
                first,
                challenge,
                scram.prove(challenge),
                bytes("y,a=ann,n=ann,r=nonce"),
                bytes("\0ann\0annsPasswo"),
                bytes("ann\0ann\0mk_annsTok"),
                bytes("n,,\1auth=Bearer " + expired + "\1\1"),
                bytes("n,a=ann,\1host=b\1auth=Bearer " + expired + "\1\1"),
                bytes(expired),
                bytes(new LoginCookie("ann", 1, NOW_MS - 1).signed(image, sasl)),
                bytes("mk_annsTok"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    int mechanisms() {
        return logins.mechanisms(sasl, true).size();
    }

    /** A stranger sends these messages in one login. Where one has Ann's nonce, it gets that of this login. */
    void logIn(int mechanism, List<byte[]> messages) {
        SaslLogin login = logins.begin(sasl, logins.mechanisms(sasl, true).get(mechanism), true, newAddress());
        String nonce = seenNonce;
        for (byte[] message : messages) {
            byte[] sent = latin1(latin1(message).replace(seenNonce, nonce));
            String answer = latin1(answer(sent, next(login, sent)));
            nonce = answer.startsWith("r=") ? nonce(answer) : nonce;
        }
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String nonce(String challenge) {
        return challenge.substring(2, challenge.indexOf(",s="));
    }

    /** A stranger sends this as a token, and then as a cookie. */
    void show(byte[] token) {
        String text = new String(token, StandardCharsets.UTF_8);
        answer(
                token,
                logins.withToken(sasl, text, newAddress())
                        .thenApply(login -> new SaslLogin.Answer(token, Optional.of(login))));
        assertThat(logins.withCookie(sasl, text, newAddress())).isEmpty();
    }

    /** So that none is slowed down. */
    private String newAddress() {
        strangers++;
        return "10." + (strangers >> 16 & 255) + "." + (strangers >> 8 & 255) + "." + (strangers & 255);
    }

    private static CompletableFuture<SaslLogin.Answer> next(SaslLogin login, byte[] message) {
        try {
            return login.next(message);
        } catch (BrokerException e) { // as it does if the client broke the rules of the mechanism
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Empty for a refusal. */
    private byte[] answer(byte[] sent, CompletableFuture<SaslLogin.Answer> answer) {
        worker.runPendingTasks();
        worker.advanceTimeBy(100, TimeUnit.MILLISECONDS);
        worker.runPendingTasks();
        assertThat(answer).as(() -> Arrays.toString(sent)).isDone();
        return answer.handle((given, failure) -> {
                    if (failure == null) {
                        assertThat(given.login())
                                .as(() -> Arrays.toString(sent))
                                .isEmpty();
                        return given.token();
                    }
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    assertThat(cause).as(() -> Arrays.toString(sent)).isInstanceOf(BrokerException.class);
                    assertThat(((BrokerException) cause).code()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
                    return new byte[0];
                })
                .join();
    }
}

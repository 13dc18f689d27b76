package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.OctetKeyPairJsonWebKey;
import org.jose4j.jwk.OkpJwkGenerator;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class JsonWebTokensTest {
    private static final Identity ANN = new Identity("User:ann");
    private static final RsaJsonWebKey FIRST = key("first"); // making one takes long

    @TempDir
    Path folder;

    private final Map<String, String> settings = new HashMap<>();
    private long nowMs = 1_000_000_000_000L;
    private Duration patience = Duration.ofSeconds(30);
    private JsonWebTokens tokens;

    private static RsaJsonWebKey key(String id) {
        try {
            RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
            key.setKeyId(id);
            return key;
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void publishTheFirstKey() throws IOException {
        publish(FIRST);
        settings.put("sasl.oauthbearer.jwks.endpoint.url", keysFile().toUri().toString());
        settings.put("sasl.oauthbearer.expected.audience", "mini-kafka");
        settings.put("sasl.oauthbearer.expected.issuer", "https://id.example.com");
        tokens = tokens(Runnable::run);
    }

    private JsonWebTokens tokens(Executor reader) {
        return new JsonWebTokens(
                JwtConfig.of(Settings.parse(JwtConfig.KEYS, settings), Map.of()).orElseThrow(),
                () -> Instant.ofEpochMilli(nowMs),
                reader,
                patience);
    }

    private Path keysFile() {
        return folder.resolve("keys.json");
    }

    private void publish(PublicJsonWebKey... published) throws IOException {
        Files.writeString(keysFile(), new JsonWebKeySet(published).toJson(OutputControlLevel.PUBLIC_ONLY));
    }

    private JwtClaims claims() {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("ann");
        claims.setAudience("mini-kafka");
        claims.setIssuer("https://id.example.com");
        claims.setExpirationTime(NumericDate.fromMilliseconds(nowMs + 60_000));
        return claims;
    }

    private static String signed(JwtClaims claims, PublicJsonWebKey by) throws JoseException {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setPayload(claims.toJson());
        signature.setKey(by.getPrivateKey());
        signature.setKeyIdHeaderValue(by.getKeyId());
        signature.setAlgorithmHeaderValue(by instanceof RsaJsonWebKey ? "RS256" : "EdDSA");
        return signature.getCompactSerialization();
    }

    private JsonWebTokens.Owner owner(String token) {
        tokens.prepare(token).join();
        return tokens.ownerOf(token);
    }

    @Test
    void aTokenNamesItsUserUntilItExpires() throws JoseException {
        String token = signed(claims(), FIRST);

        assertThat(owner(token)).isEqualTo(new JsonWebTokens.Owner(ANN, nowMs + 60_000, false));
        nowMs += 91_000;
        assertThatThrownBy(() -> owner(token)).hasMessageContaining("it has expired");
    }

    @Test
    void tokensOfOthersDoNotCount() throws JoseException {
        JwtClaims forAnother = claims();
        forAnother.setAudience("shop");
        JwtClaims fromAnother = claims();
        fromAnother.setIssuer("https://evil.example.com");

        JwtClaims early = claims();
        early.setNotBefore(NumericDate.fromMilliseconds(nowMs + 50_000));
        JwtClaims endless = claims();
        endless.unsetClaim("exp");

        assertRefused(signed(forAnother, FIRST), "it is for another audience", "aud is \"shop\"");
        assertRefused(signed(fromAnother, FIRST), "it is from another issuer", "iss is \"https://evil.example.com\"");
        fromAnother.unsetClaim("iss");
        assertRefused(signed(fromAnother, FIRST), "it is from another issuer", "iss is missing");
        assertRefused(signed(early, FIRST), "it is not valid yet", "nbf is");
        assertRefused(signed(endless, FIRST), "it has no exp", "exp");
        assertRefused(
                signed(claims(), key("first")), "no key of the identity provider has signed it", "kid is \"first\"");
        assertRefused(
                signed(claims(), edKey("a\nb")), "no key of the identity provider has signed it", "kid is \"a\\nb\"");
        assertRefused("eyJhbGciOiJub25lIn0.e30.", "its algorithm is not allowed", "alg is \"none\"");
        assertRefused("no token", "it is no signed JSON web token", "refused");
        assertRefused("a.b.c", "it is no signed JSON web token", "refused");
    }

    @Test
    void theLogNamesTheClaimsOfATokenWithoutTheExpectedGroups() throws JoseException {
        JwtClaims withRoles = claims();
        withRoles.setStringListClaim("roles", "payments");
        String token = signed(withRoles, FIRST);
        settings.put("sasl.oauthbearer.groups.claim.name", "groups");
        tokens = tokens(Runnable::run);

        try (CapturedLog log = new CapturedLog()) {
            assertThatThrownBy(() -> owner(token)).hasMessageContaining("it has no claim groups");
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("sub is \"ann\", and its claims are \"sub aud iss exp roles\"");
        }
    }

    /** The client gets the reason each time, and the log once. */
    private void assertRefused(String token, String reason, String detail) {
        tokens = tokens(Runnable::run);
        try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> owner(token)).hasMessage("the token does not count here: " + reason);
            }
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains(reason, detail)
                    .doesNotContain(token);
        }
    }

    private static PublicJsonWebKey edKey(String id) throws JoseException {
        PublicJsonWebKey key = OkpJwkGenerator.generateJwk(OctetKeyPairJsonWebKey.SUBTYPE_ED25519);
        key.setKeyId(id);
        return key;
    }

    @Test
    void theKeysMayBeSavedByPowerShell() throws JoseException, IOException {
        PublicJsonWebKey key = edKey("saved");
        publish(key);
        Files.writeString(keysFile(), Files.readString(keysFile()) + "\r\n", StandardCharsets.UTF_16);

        assertThat(owner(signed(claims(), key)).user()).isEqualTo(ANN);
    }

    @Test
    void aTokenMayBeSignedWithEdDsa() throws JoseException, IOException {
        PublicJsonWebKey key = edKey("ed");
        publish(FIRST, key);

        assertThat(owner(signed(claims(), key)).user()).isEqualTo(ANN);
    }

    @Test
    void tokensWithoutTheIdOfTheirKeyCountThroughARotation() throws JoseException, IOException {
        PublicJsonWebKey old = edKey(null);
        PublicJsonWebKey next = edKey(null);
        publish(old);
        assertThat(owner(signed(claims(), old)).user()).isEqualTo(ANN);

        publish(old, next);
        nowMs += 11_000;

        assertThat(owner(signed(claims(), next)).user()).isEqualTo(ANN);
        assertThat(owner(signed(claims(), old)).user()).isEqualTo(ANN);
        assertThatThrownBy(() -> owner(signed(claims(), edKey(null))))
                .hasMessageContaining("no key of the identity provider");
        Files.delete(keysFile());
        for (int i = 0; i < 2; i++) {
            nowMs += 11_000;
            assertThat(owner(signed(claims(), next)).user())
                    .as("without the provider")
                    .isEqualTo(ANN);
        }
    }

    /** Whoever reads the public key could otherwise make tokens. */
    @Test
    void thePublicKeyIsNoPasswordForTokens() throws JoseException {
        JsonWebSignature forged = new JsonWebSignature();
        forged.setPayload(claims().toJson());
        forged.setKey(new HmacKey(FIRST.getPublicKey().getEncoded()));
        forged.setKeyIdHeaderValue("first");
        forged.setAlgorithmHeaderValue("HS256");
        String token = forged.getCompactSerialization();
        String unsigned = "eyJhbGciOiJub25lIn0." + token.split("\\.", -1)[1] + ".";

        assertThatThrownBy(() -> owner(token)).hasMessageContaining("does not count");
        assertThatThrownBy(() -> owner(unsigned)).hasMessageContaining("does not count");
    }

    @Test
    void aNewKeyIsFoundAtOnceButNotLookedForAllTheTime() throws JoseException, IOException {
        assertThat(owner(signed(claims(), FIRST)).user()).isEqualTo(ANN);
        RsaJsonWebKey next = key("next");
        publish(next);
        String token = signed(claims(), next);

        assertThatThrownBy(() -> owner(token)).as("asked a moment ago").hasMessageContaining("does not count");
        nowMs += 11_000;
        assertThat(owner(token).user()).isEqualTo(ANN);
    }

    @Test
    void tokensWaitForKeysThatAreBeingRead() throws JoseException, IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        settings.put("sasl.oauthbearer.jwks.endpoint.url", pipe.toUri().toString());
        String token = signed(claims(), FIRST);
        ExecutorService reader = Executors.newSingleThreadExecutor();
        try {
            tokens = tokens(reader);
            CompletableFuture<Void> first = tokens.prepare(token);
            CompletableFuture<Void> second;
            try (Writer keys = Files.newBufferedWriter(pipe)) { // opens when the reader does
                second = tokens.prepare(token);
                assertThat(second).isNotDone();
                keys.write(Files.readString(keysFile()));
            }
            CompletableFuture.allOf(first, second).join();
        } finally {
            reader.shutdown();
        }
        assertThat(tokens.ownerOf(token).user()).isEqualTo(ANN);
    }

    /** Strangers can send tokens with unknown keys as often as they like. */
    @Test
    void onlySoManyLoginsWaitForTheProvider() throws JoseException {
        List<Runnable> reads = new ArrayList<>();
        tokens = tokens(reads::add);
        String token = signed(claims(), FIRST);

        List<CompletableFuture<Void>> waiting = new ArrayList<>();
        for (int i = 0; i < ProviderKeys.MAX_WAITING; i++) {
            waiting.add(tokens.prepare(token));
        }
        CompletableFuture<Void> further = tokens.prepare(token);

        assertThat(further).isCompletedExceptionally();
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(reads).hasSize(1);
        reads.get(0).run();
        assertThat(waiting).allMatch(CompletableFuture::isDone);
        assertThat(owner(token).user()).isEqualTo(ANN);
    }

    @Test
    void aLoginDoesNotWaitLongForAProviderThatIsSilent() throws JoseException {
        patience = Duration.ofMillis(1);
        tokens = tokens(read -> {});

        assertThat(tokens.prepare(signed(claims(), FIRST)))
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("the identity provider does not answer; try again");
    }

    @Test
    void withKnownKeysLoginsGoOnWithoutTheProvider() throws JoseException, IOException {
        String token = signed(claims(), FIRST);
        owner(token);
        Files.delete(keysFile());
        nowMs += Duration.ofHours(2).toMillis();

        assertThat(owner(signed(claims(), FIRST)).user()).isEqualTo(ANN);
        assertThatThrownBy(() -> owner(signed(claims(), key("next"))))
                .hasMessageContaining("their file cannot be read")
                .cause()
                .matches(failure -> BrokerException.of(failure).retriable());
    }

    @Test
    void aKeyWhoseIdIsNoTextIsNone() throws JoseException {
        String[] parts = signed(claims(), FIRST).split("\\.", -1);
        String head = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"RS256\",\"kid\":5}".getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> owner(head + "." + parts[1] + "." + parts[2]))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("does not count");
    }

    @Test
    void anUnverifiedAudienceMayBeAnyOrNoneButAnExpectedOneIsStillChecked() throws JoseException {
        JwtClaims without = claims();
        without.unsetClaim("aud");
        settings.put("sasl.oauthbearer.allow.unverified.audience", "true");
        assertRefused(signed(without, FIRST), "it is for another audience", "aud is missing");

        settings.remove("sasl.oauthbearer.expected.audience");
        tokens = tokens(Runnable::run);

        assertThat(owner(signed(without, FIRST)).user()).isEqualTo(ANN);
        assertThat(owner(signed(claims(), FIRST)).user()).isEqualTo(ANN);
    }

    @Test
    void theClientIdStandsOnlyForAMissingAudience() throws JoseException {
        JwtClaims claims = claims();
        claims.setClaim("client_id", "mini-kafka");
        claims.setAudience("shop");
        assertRefused(signed(claims, FIRST), "it is for another audience", "aud is \"shop\"");

        claims.unsetClaim("aud");
        assertThat(owner(signed(claims, FIRST)).user()).isEqualTo(ANN);

        claims.setClaim("client_id", "shop");
        assertRefused(signed(claims, FIRST), "it is for another audience", "client_id is \"shop\"");
    }

    @Test
    void severalClaimsForNamesNeedAListOfTheClients() {
        settings.remove("sasl.oauthbearer.expected.audience");
        settings.put("sasl.oauthbearer.allow.unverified.audience", "true");
        settings.put("sasl.oauthbearer.sub.claim.name", "cognito:username,username,sub");

        assertThatThrownBy(() -> tokens(Runnable::run))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("a person could have the name of an application");
    }

    @Test
    void keysThatAppearAfterTheStartAreFoundByTheNextTokenAndByTheNextRefresh() throws JoseException, IOException {
        Files.delete(keysFile());
        JsonWebTokens idle = tokens(Runnable::run);
        idle.refresh();
        tokens.refresh();
        assertThat(idle.problems()).singleElement().matches(problem -> !problem.isWarning);

        publish(FIRST);
        idle.refresh();

        assertThat(idle.problems()).isEmpty();
        assertThat(owner(signed(claims(), FIRST)).user()).isEqualTo(ANN);
    }

    @Test
    void aFailedRefreshIsOnlyAWarningWhileThereAreKeys() throws IOException {
        tokens.refresh();
        Files.delete(keysFile());
        tokens.refresh();
        assertThat(tokens.problems()).as("no read is due").isEmpty();

        nowMs += Duration.ofHours(2).toMillis();
        tokens.refresh();

        assertThat(tokens.problems()).singleElement().matches(problem -> problem.isWarning);
    }

    @Test
    void withoutAnAudienceTheBrokerDoesNotStart() {
        settings.remove("sasl.oauthbearer.expected.audience");

        assertThatThrownBy(() -> JwtConfig.of(Settings.parse(JwtConfig.KEYS, settings), Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("sasl.oauthbearer.expected.audience");
    }
}

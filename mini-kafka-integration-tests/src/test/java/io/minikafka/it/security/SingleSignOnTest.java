package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.HmacKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The console's single sign-on at the level of HTTP: each check of a response, and the sessions. The longer tests are in the suite for
 * identity providers, although they use the mock.
 */
final class SingleSignOnTest extends SingleSignOnTestBase {
    @Test
    void theSessionHasNameAndGroupsButNoToken() throws IOException {
        String url = page.authorizationUrl();
        RawHttp.Response finished = page.finish(provider.respondTo(url));

        assertThat(OpenIdProvider.parameters(url))
                .containsOnlyKeys(
                        "response_type",
                        "client_id",
                        "redirect_uri",
                        "scope",
                        "state",
                        "nonce",
                        "code_challenge",
                        "code_challenge_method")
                .containsEntry("response_type", "code")
                .containsEntry("code_challenge_method", "S256")
                .containsEntry("scope", "openid profile");
        assertThat(url + finished).doesNotContain(provider.issued);
        assertThat(finished.header("Set-Cookie")).endsWith("; Max-Age=900; HttpOnly; SameSite=Strict");
        assertThat(page.get("/session").body())
                .contains("\"principal\":\"User:ann\"", "\"groups\":[\"Group:payments\",\"Group:staff\"]");
    }

    @Test
    void twoTabsCanSignInAtOnceWithValuesOfTheirOwn() throws IOException {
        String first = page.authorizationUrl();
        String second = page.authorizationUrl();

        for (String name : List.of("state", "nonce", "code_challenge")) {
            assertThat(second).doesNotContain(OpenIdProvider.parameters(first).get(name));
        }
        assertThat(page.finish(provider.respondTo(first)).status()).isEqualTo(204);
        assertThat(page.finish(provider.respondTo(second)).status()).isEqualTo(204);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            &state=[^&]* | ''                            | state of the response
            &state=      | &state=1                      | state of the response
            &iss=        | &state=x&iss=                 | state of the response
            &iss=.*      | &iss=https://other.example    | issuer of the response is https://other.example
            &iss=.*      | ''                            | issuer of the response is missing
            code=[^&]*   | other=1                       | has no code
            code=        | code=1                        | invalid_grant
            code=[^&]*   | error=access_denied&error_description=Not+assigned | (Not assigned). To solve this, ask the provider's
            code=[^&]*   | error=invalid_scope           | invalid_scope. To solve this, check console.oidc.scope
            """)
    void aChangedResponseIsRefused(String pattern, String replacement, String message) throws IOException {
        String response = provider.respondTo(page.authorizationUrl());

        assertRefused(page.finish(response.replaceFirst(pattern, replacement)), message);
    }

    @Test
    void aResponseCountsOnceAndOnlyInItsBrowserAndAtItsAddress() throws IOException {
        LoginPage owner = new LoginPage(broker.address());
        String response = provider.respondTo(owner.authorizationUrl());

        assertRefused(page.finish(response), "state of the response", "allow cookies");
        page.authorizationUrl();
        assertRefused(page.finish(response), "state of the response");

        page.cookies.putAll(owner.cookies);
        page.redirectUri = LoginPage.ORIGIN + "/other/login";
        assertRefused(page.finish(response), "at this address");

        assertThat(owner.finish(response).status()).isEqualTo(204);
        page.redirectUri = owner.redirectUri;
        assertRefused(page.finish(response), "invalid_grant");
    }

    @Test
    void theCodeOfAnotherSignInFailsPkce() throws IOException {
        String other = provider.respondTo(new LoginPage(broker.address()).authorizationUrl());
        String own = provider.respondTo(page.authorizationUrl());

        assertRefused(page.finish(own.replaceFirst("code=[^&]*", other.split("&", -1)[0])), "invalid_grant");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://other.example/login",
                "http://localhost.other.example/login",
                "http://localhost@other.example/login",
                "http://localhost:1/login",
                "//other.example/login",
                "http://localhost/",
                "http://localhost/?next=/login",
                "http://localhost/#/login",
                "http://localhost/a b/login"
            })
    void theRedirectTargetIsTheBrokersOwnLoginPage(String target) throws IOException {
        page.redirectUri = target;

        assertThat(page.start().message()).contains("redirectUri is \"" + target, "allowed: the page /login");
    }

    static Stream<Arguments> wrongClaims() {
        long hourLater = System.currentTimeMillis() / 1000 + 3600;
        return Stream.of(
                claim("nonce", "other", "nonce"),
                claim("nonce", null, "nonce"),
                claim("iss", "https://other.example", "issuer: https://other.example"),
                claim("aud", "other", "audience: [other]"),
                claim("aud", List.of(OpenIdProvider.CLIENT, "other"), "(azp) is missing"),
                claim("azp", "other", "(azp) is other"),
                claim("exp", 1, "Expired"),
                claim("exp", null, "(exp)"),
                claim("iat", hourLater, "issue time"),
                claim("nbf", hourLater, "not valid yet"),
                claim("sub", null, "(sub)"),
                claim("preferred_username", null, "it has no preferred_username"),
                claim("preferred_username", "ANONYMOUS", "have not logged in"),
                claim("groups", null, "it has no claim groups"),
                claim("_claim_names", Map.of("groups", "src1"), "has left out its claim groups"));
    }

    private static Arguments claim(String name, Object value, String message) {
        Consumer<JwtClaims> change =
                value == null ? claims -> claims.unsetClaim(name) : claims -> claims.setClaim(name, value);
        return arguments(name + "=" + value, change, message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongClaims")
    void anIdTokenWithAWrongClaimIsRefused(String name, Consumer<JwtClaims> change, String message) throws IOException {
        provider.changeClaims = change;

        assertRefused(page.signIn(provider), "the ID token", "is refused", message);
    }

    private RawHttp.Response signInWithUserInfo(String json) throws IOException {
        provider.changeDiscovery =
                document -> document.put("userinfo_endpoint", provider.issuer().replace("staff", "userinfo"));
        provider.userInfo = json.replace('\'', '"');
        return page.signIn(provider);
    }

    @Test
    void userInfoAddsOnlyWhatTheIdTokenLacks() throws IOException {
        assertThat(signInWithUserInfo("").status()).as("it is not asked").isEqualTo(204);
        provider.groups = null;

        signInWithUserInfo("{'sub':'4711','preferred_username':'bob','groups':['temps']}");

        assertThat(page.get("/session").body()).contains("User:ann", "[\"Group:temps\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'sub':'4712','groups':[]} | another sub
            {'groups':[]}              | another sub
            {'sub':'4711'}             | request its scope
            <html>                     | not a JSON object
            ""                         | UserInfo with the HTTP status 403
            """)
    void unusableUserInfoIsRefused(String json, String message) throws IOException {
        provider.groups = null;

        assertRefused(signInWithUserInfo(json), message);
    }

    @Test
    void anIdTokenNeedsASignatureWithAPublishedKey() throws Exception {
        PublicJsonWebKey other = OpenIdProvider.newKey();
        provider.changeSignature = token -> token.setKey(other.getPrivateKey());
        assertRefused(page.signIn(provider), "not signed with a key of the provider");

        provider.changeSignature = token -> {
            token.setAlgorithmConstraints(AlgorithmConstraints.NO_CONSTRAINTS);
            token.setAlgorithmHeaderValue("none");
            token.setKey(null);
        };
        assertRefused(page.signIn(provider), "algorithm is none");

        provider.changeSignature = token -> {
            token.setDoKeyValidation(false);
            token.setAlgorithmHeaderValue("HS256");
            token.setKey(new HmacKey(OpenIdProvider.SECRET.getBytes(StandardCharsets.UTF_8)));
        };
        assertRefused(page.signIn(provider), "algorithm is HS256");
    }

    @ParameterizedTest
    @CsvSource({"id_token, other", "eyJ, x", "'\"', ''", ".+, ''"})
    void anUnreadableAnswerWithTokensIsNotRepeated(String pattern, String replacement) throws IOException {
        provider.changeTokens = tokens -> tokens.replaceAll(pattern, replacement);

        assertRefused(page.signIn(provider), "no readable ID token");
    }

    @Test
    void theSecretGoesIntoTheFormIfTheProviderWantsItThere() throws IOException {
        provider.changeDiscovery =
                document -> document.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));

        assertThat(page.signIn(provider).status()).isEqualTo(204);
    }

    @ParameterizedTest
    @CsvSource({
        "issuer, https://other.example, 'calls itself https://other.example, not http://localhost'",
        "issuer, '', not a discovery document",
        "authorization_endpoint, javascript:alert(1), authorization_endpoint is javascript:",
        "token_endpoint, http://127.0.0.1:1/token, token_endpoint is http://",
        "userinfo_endpoint, http://127.0.0.1:1/me, userinfo_endpoint is http://",
        "jwks_uri, file:///keys, jwks_uri is file:"
    })
    void aWrongDiscoveryDocumentIsRefused(String name, String value, String message) throws IOException {
        provider.changeDiscovery = document -> document.put(name, value);

        assertRefused(page.start(), message);
    }

    @Test
    void aHundredIdsOfGroupsFitAndTooManyAreRefusedInsteadOfCut() throws IOException {
        List<String> ids = IntStream.range(0, 200)
                .mapToObj(i -> UUID.nameUUIDFromBytes(new byte[] {(byte) i}).toString())
                .toList();
        provider.groups = ids;
        assertRefused(page.signIn(provider), "200 groups", "allowed: 3300", "send only the groups");

        provider.groups = ids.subList(0, 100);
        assertThat(page.signIn(provider).status()).isEqualTo(204);
        assertThat(page.get("/session").json().get("groups")).hasSize(100);
    }

    @Test
    void aChangedCookieIsNoSession() throws IOException {
        String state = OpenIdProvider.parameters(page.authorizationUrl()).get("state");
        String[] cookie = page.signIn(provider).header("Set-Cookie").split("[=;]", 3);

        for (String value : List.of("A" + cookie[1], cookie[1] + "A", cookie[1].split("\\.", -1)[0], ".", state)) {
            page.cookies.put(cookie[0], value);
            assertThat(page.get("/session").status()).as(value).isEqualTo(401);
        }
    }

    @Test
    void sessionsAndUnfinishedSignInsExpire() throws IOException {
        TestClock clock = TestClock.standing();
        try (Broker own = TestBroker.start(
                        FileSystem.local(),
                        clock,
                        folder.resolve("clock"),
                        settings("super.users=User:ann", "create.topics=orders:1:1", "http.stream.heartbeat.ms=10"));
                RawHttp stream = new RawHttp(own.address())) {
            page = new LoginPage(own.address());
            String late = provider.respondTo(page.authorizationUrl());
            page.signIn(provider);
            stream.send(stream.head("GET", "/topics/orders/stream", page.cookieHeader()) + "\r\n");
            assertThat(stream.readHead().status()).isEqualTo(200);

            clock.moveWallClock(Duration.ofMinutes(15).minusMillis(1));
            assertThat(page.get("/session").status()).isEqualTo(200);
            clock.moveWallClock(Duration.ofMillis(1));
            assertRefused(page.finish(late), "more than 15 minutes");
            assertThatThrownBy(stream::readRecord).hasMessage("the answer ends");
        }
    }

    @Test
    @Tag("keycloak")
    void aShorterLifetimeEndsTheLongerSessions() throws IOException {
        try (Broker before = start("lifetime")) {
            page = new LoginPage(before.address());
            assertThat(page.signIn(provider).status()).isEqualTo(204);
        }
        try (Broker after = start("lifetime", "console.oidc.session.ms=60000")) {
            page.broker = after.address();

            assertThat(page.get("/session").status()).isEqualTo(401);
        }
    }

    @Test
    void afterALogoutTheProviderMustAskUntilSomebodyHasSignedIn() throws IOException {
        page.signIn(provider);
        page.post("/logout", Map.of());

        assertThat(page.get("/session").status()).isEqualTo(401);
        assertThat(page.get("/login/methods").body()).contains("\"loggedOut\":true");
        assertThat(page.authorizationUrl()).contains("prompt=login");
        page.signIn(provider);
        assertThat(page.authorizationUrl()).doesNotContain("prompt");
    }

    @Test
    @Tag("keycloak")
    void strangersCannotMakeTheBrokerAskTheProviderWithoutLimit() throws IOException {
        long beginNanos = System.nanoTime();
        for (int i = 0; i < 30; i++) {
            page.authorizationUrl();
        }

        assertThat(Duration.ofNanos(System.nanoTime() - beginNanos))
                .as("20 at once, and 20 in each further second")
                .isGreaterThanOrEqualTo(Duration.ofMillis(500));
    }

    @Test
    void thePasswordWorksWhileTheProviderHangs() throws Exception {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        provider.beforeAnswer = () -> {
            asked.complete(null);
            released.join();
            throw new IllegalStateException("the provider is down");
        };
        FutureTask<RawHttp.Response> started = new FutureTask<>(new LoginPage(broker.address())::start);
        new Thread(started).start();
        try {
            asked.join();
            assertThat(logInAsAdmin().status()).isEqualTo(204);
            assertThat(page.get("/session").body()).contains("User:admin").doesNotContain("signOnEndsMs");
        } finally {
            released.complete(null);
        }

        assertThat(started.get().status()).isEqualTo(503);
        assertThat(started.get().message()).contains("does not answer", "check console.oidc.issuer");
    }

    @Test
    @Tag("keycloak")
    void anyBrokerOfAClusterFinishesASignInAndAcceptsItsSession() throws IOException {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        Map<String, String> settings = asMap(settings(
                "cluster.keystore.location=" + key, "tls=auto", "tls.required=false", "super.users=Group:payments"));
        try (TestCluster cluster = new TestCluster(folder.resolve("cluster"), 2, settings)) {
            cluster.start(1, 2);
            page = new LoginPage(cluster.broker(1).address());
            String response = provider.respondTo(page.authorizationUrl());

            page.broker = cluster.broker(2).address();
            assertThat(page.finish(response).status()).isEqualTo(204);

            for (int id = 1; id <= 2; id++) { // one of them forwards the request to the controller
                page.broker = cluster.broker(id).address();
                Map<String, ?> params = Map.of("topics", List.of(Map.of("name", "of-" + id)));
                assertThat(page.post(
                                        "/rpc",
                                        Map.of("jsonrpc", "2.0", "id", 1, "method", "createTopics", "params", params))
                                .body())
                        .contains("of-" + id)
                        .doesNotContain("error");
            }
            page.broker = broker.address();
            assertThat(page.get("/session").status()).as("another cluster").isEqualTo(401);
        }
    }
}

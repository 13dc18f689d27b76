package io.minikafka.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientCredentialsTest {
    private static final String URL = TokenSource.URL.name();
    private static final Map<String, String> OPTIONS = Map.of("clientId", "billing", "clientSecret", "s+cret");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer provider;
    private volatile int status;
    private volatile String answer;
    private long seconds;

    @BeforeEach
    void startProvider() throws IOException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            try (exchange) {
                String basic =
                        exchange.getRequestHeaders().getFirst("Authorization").replace("Basic ", "");
                requests.add(new String(Base64.getDecoder().decode(basic), UTF_8) + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(answer.replace('\'', '"').getBytes(UTF_8));
            }
        });
        provider.start();
        respond(200, "{'access_token':'first','expires_in':100}");
    }

    @AfterEach
    void stopProvider() {
        provider.stop(0);
    }

    private void respond(int nextStatus, String nextAnswer) {
        status = nextStatus;
        answer = nextAnswer;
    }

    private ClientCredentials client(Map<String, String> more, Map<String, String> options) {
        Map<String, String> settings = new HashMap<>(
                Map.of(URL, "http://127.0.0.1:" + provider.getAddress().getPort() + "/token"));
        settings.putAll(more);
        return new ClientCredentials(
                Settings.parse(TokenSource.KEYS, settings), options, true, () -> TimeUnit.SECONDS.toMillis(seconds));
    }

    @Test
    void theSettingsOverrideTheOptionsOfTheLoginModule() {
        client(Map.of(), OPTIONS).get();
        client(
                        Map.of(
                                "sasl.oauthbearer.client.credentials.client.id",
                                "a:b",
                                "sasl.oauthbearer.scope",
                                "read write",
                                "sasl.oauthbearer.header.urlencode",
                                "true"),
                        OPTIONS)
                .get();

        assertThat(requests)
                .containsExactly(
                        "billing:s+cret grant_type=client_credentials",
                        "a%3Ab:s%2Bcret grant_type=client_credentials&scope=read+write");
    }

    @Test
    void aTokenIsSharedRenewedInTimeAndKeptWhileTheProviderIsDown() {
        ClientCredentials client = client(Map.of(), OPTIONS);
        client.get();
        respond(200, "{'access_token':'second','expires_in':'100'}");

        seconds = 79;
        assertThat(client.get().value()).isEqualTo("first");
        seconds = 80;
        assertThat(client.get().value()).isEqualTo("second");
        respond(503, "");
        seconds = 179;
        assertThat(client.get().value()).isEqualTo("second");
        assertThat(client.get().value()).isEqualTo("second");
        assertThat(requests).hasSize(3);
        seconds = 180;
        assertThatThrownBy(client::get).hasMessageContaining("503");
    }

    @Test
    void aRefusedTokenIsNotSentAgain() throws Exception {
        Credentials credentials = Credentials.of(Settings.parse(
                        Stream.concat(Credentials.KEYS.stream(), ClientTls.KEYS.stream())
                                .toList(),
                        Map.of(
                                "sasl.mechanism",
                                "OAUTHBEARER",
                                URL,
                                "http://127.0.0.1:" + provider.getAddress().getPort(),
                                "sasl.jaas.config",
                                "module required clientId=a clientSecret=b extension_pool=7;")))
                .orElseThrow();
        assertThat(credentials.message().get()).asString(UTF_8).isEqualTo("n,,\1auth=Bearer first\1pool=7\1\1");
        respond(200, "{'access_token':'second'}");

        credentials.refused();

        assertThat(credentials.message().get()).asString(UTF_8).contains("second");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            401 | {'error':'invalid_client','error_description':'Bad\\u001b!'} | false | invalid_client (Bad !); check the client's id
            400 | {'error':'invalid_scope'} | false | check sasl.oauthbearer.scope
            404 | <html>                    | false | check sasl.oauthbearer.token.endpoint.url
            307 | {}                        | false | HTTP status 307
            200 | <html>                    | false | without access_token
            429 | {}                        | true  | HTTP status 429
            """)
    void aFailureHasTheProvidersAnswerAndTheRemedy(int code, String body, boolean isRetriable, String message) {
        respond(code, body);

        assertThatThrownBy(client(Map.of(), OPTIONS)::get)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s+cret")
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.retriable()).isEqualTo(isRetriable));
        assertThat(requests).hasSize(1);
    }

    @Test
    void theClientDoesNotStartWithoutASecretOrIfOthersCouldReadIt() {
        assertThatThrownBy(() -> client(Map.of(), Map.of("clientId", "billing")))
                .hasMessageContaining("client.secret");
        assertThatThrownBy(() -> client(Map.of(URL, "http://idp.invalid/token"), OPTIONS))
                .hasMessageContaining("allowed: https://");
    }
}

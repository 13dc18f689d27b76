package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends the requests of the console's login page, with the cookies of one browser. It reaches each broker under one name. */
public final class LoginPage {
    static final String ORIGIN = "http://localhost";

    final Map<String, String> cookies = new HashMap<>();
    InetSocketAddress broker;
    String redirectUri = ORIGIN + "/login";

    public LoginPage(InetSocketAddress broker) {
        this.broker = broker;
    }

    RawHttp.Response start() throws IOException {
        return post("/login/oidc/start", Map.of("redirectUri", redirectUri));
    }

    String authorizationUrl() throws IOException {
        RawHttp.Response started = start();
        assertThat(started.status()).as(started.body()).isEqualTo(200);
        return started.json().get("url").asText();
    }

    RawHttp.Response finish(String response) throws IOException {
        return post("/login/oidc/finish", Map.of("redirectUri", redirectUri, "response", response));
    }

    RawHttp.Response signIn(OpenIdProvider provider) throws IOException {
        return finish(provider.respondTo(authorizationUrl()));
    }

    RawHttp.Response get(String path) throws IOException {
        return send("GET", path, "");
    }

    public RawHttp.Response post(String path, Map<String, ?> body) throws IOException {
        return send("POST", path, RawClient.JSON.writeValueAsString(body));
    }

    String cookieHeader() {
        return cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ", "Cookie: ", ""));
    }

    private RawHttp.Response send(String method, String path, String body) throws IOException {
        try (RawHttp http = new RawHttp(broker)) {
            String head = http.head(
                    method,
                    path,
                    "Host: localhost",
                    "Origin: " + ORIGIN,
                    "Content-Type: application/json",
                    "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length,
                    cookieHeader());
            http.send(head + "\r\n" + body);
            RawHttp.Response response = http.read();
            if (!response.header("Set-Cookie").isEmpty()) {
                String[] cookie = response.header("Set-Cookie").split("[=;]", 3);
                cookies.put(cookie[0], cookie[1]);
            }
            return response;
        }
    }
}

package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/**
 * A mock of a provider that cannot run here. Its claims depend on the token, the scopes and the audience as the provider's
 * documentation says. Its person belongs to the group payments.
 */
final class DocumentedProvider implements AutoCloseable {
    /** A client that has nothing to do with the broker. */
    static final String UNRELATED = "shop";

    /** Of the client commands, at Google. */
    static final String SECRET = "the+secret&of commands";

    private static final List<String> GROUPS = List.of("payments");
    private static final String SERVICE_ACCOUNTS = ".iam.gserviceaccount.com";

    /** The name that the person has chosen. */
    volatile String person = "ann";

    /** Where Dex has found the person. */
    volatile String connector = "github";

    /** Where the address of the page is in the answer of the device flow. */
    volatile String pageField = "verification_uri";

    private final String name;
    private final PublicJsonWebKey key = OpenIdProvider.newKey();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, Map<String, String>> requests = new ConcurrentHashMap<>(); // by client

    enum Kind {
        ID_TOKEN,
        USER_INFO,
        PERSON,
        APPLICATION
    }

    DocumentedProvider(String name, Path keysFile) throws IOException, JoseException {
        this.name = name;
        Files.writeString(keysFile, keys());
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            } catch (JoseException e) {
                throw new IllegalStateException(e);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String issuer(String client) {
        return switch (name) {
            case "Authentik" -> url() + "/application/o/" + client + "/";
            case "Auth0" -> url() + "/";
            default -> url() + "/tenant";
        };
    }

    private String keys() {
        return new JsonWebKeySet(key).toJson(OutputControlLevel.PUBLIC_ONLY);
    }

    /** Empty for an opaque token. */
    private Map<String, Object> claims(Kind kind, String client) {
        Map<String, String> request = requests.get(client);
        List<String> scopes = List.of(request.getOrDefault("scope", "").split(" ", -1));
        return switch (name) {
            case "Keycloak" -> keycloak(kind, client);
            case "oidc-provider" -> standard(kind, client);
            case "Okta" -> okta(kind, client);
            case "Entra ID" -> entra(kind, client, scopes);
            case "Auth0" -> auth0(kind, client, request.getOrDefault("audience", ""));
            case "Cognito" -> cognito(kind, client);
            case "Google" -> google(kind, client, scopes);
            case "Dex" ->
                kind == Kind.APPLICATION
                        ? byScope(client, scopes, "hash-of-" + client, client, "groups")
                        : byScope(client, scopes, "hash-of-" + person + "-at-" + connector, dexName(), "groups");
            default -> {
                String user = kind == Kind.APPLICATION ? "ak-" + client + "-client_credentials" : person;
                yield byScope(client, scopes, "hash-of-" + user, user, "profile");
            }
        };
    }

    private String dexName() {
        return connector.equals("saml") ? "" : person;
    }

    /** Only the clients with the manual's scope get the broker's audience. */
    private Map<String, Object> keycloak(Kind kind, String client) {
        String user = kind == Kind.APPLICATION ? "service-account-" + client : person;
        String audience = kind == Kind.ID_TOKEN ? client : client.equals(UNRELATED) ? "account" : "mini-kafka";
        String type = kind == Kind.ID_TOKEN ? "ID" : "Bearer";
        return Map.of(
                "sub",
                "0a-1",
                "typ",
                type,
                "azp",
                client,
                "aud",
                audience,
                "preferred_username",
                user,
                "groups",
                GROUPS);
    }

    /** RFC 9068. */
    private Map<String, Object> standard(Kind kind, String client) {
        return switch (kind) {
            case APPLICATION -> Map.of("sub", client, "client_id", client, "aud", "mini-kafka");
            case PERSON -> Map.of("sub", person, "client_id", client, "aud", "mini-kafka", "groups", GROUPS);
            default -> Map.of("sub", person, "aud", client, "groups", GROUPS);
        };
    }

    private Map<String, Object> okta(Kind kind, String client) {
        return switch (kind) {
            case ID_TOKEN -> Map.of("sub", "00u1", "aud", client);
            case USER_INFO -> Map.of("sub", "00u1", "preferred_username", person, "groups", GROUPS);
            case PERSON -> Map.of("sub", person, "uid", "00u1", "cid", client, "aud", "mini-kafka", "groups", GROUPS);
            case APPLICATION -> Map.of("sub", client, "cid", client, "aud", "mini-kafka");
        };
    }

    private Map<String, Object> entra(Kind kind, String client, List<String> scopes) {
        if (kind != Kind.ID_TOKEN && !scopes.contains("api://mini-kafka/.default")) {
            return Map.of("sub", "for-" + client, "aud", "graph");
        }
        if (kind == Kind.APPLICATION) {
            return Map.of("sub", "0b-2", "oid", "0b-2", "azp", client, "aud", "mini-kafka");
        }
        Map<String, Object> claims = new HashMap<>(
                kind == Kind.ID_TOKEN
                        ? Map.of("sub", "for-" + client, "aud", client, "roles", GROUPS)
                        : Map.of("sub", "for-api", "azp", client, "aud", "mini-kafka", "roles", GROUPS));
        if (scopes.contains("profile")) {
            claims.putAll(Map.of("oid", "0a-1", "preferred_username", person));
        }
        return Map.copyOf(claims);
    }

    private Map<String, Object> auth0(Kind kind, String client, String audience) {
        if (kind != Kind.ID_TOKEN && audience.isEmpty()) {
            return Map.of();
        }
        String roles = "https://example.com/roles";
        return switch (kind) {
            case APPLICATION -> Map.of("sub", client + "@clients", "azp", client, "aud", audience);
            case ID_TOKEN -> Map.of("sub", "auth0|" + person, "aud", client, roles, GROUPS);
            default -> Map.of("sub", "auth0|" + person, "azp", client, "aud", audience, roles, GROUPS);
        };
    }

    private Map<String, Object> cognito(Kind kind, String client) {
        String groups = "cognito:groups";
        return switch (kind) {
            case ID_TOKEN ->
                Map.of("sub", "0a-1", "token_use", "id", "cognito:username", person, "aud", client, groups, GROUPS);
            case USER_INFO -> Map.of("sub", "0a-1", "username", person);
            case PERSON ->
                Map.of("sub", "0a-1", "token_use", "access", "username", person, "client_id", client, groups, GROUPS);
            case APPLICATION -> Map.of("sub", client, "token_use", "access", "client_id", client);
        };
    }

    /** A service account of any project can get an ID token for any audience. Nobody can verify such an account's address. */
    private Map<String, Object> google(Kind kind, String client, List<String> scopes) {
        if (kind == Kind.APPLICATION) {
            String address = client + "@acme" + SERVICE_ACCOUNTS;
            return Map.of("sub", client, "azp", client, "aud", "commands", "email", address, "email_verified", true);
        }
        Map<String, Object> claims = new HashMap<>(Map.of("sub", "1017", "azp", client, "aud", client));
        if (scopes.contains("email")) {
            claims.putAll(Map.of("email", person, "email_verified", !person.endsWith(SERVICE_ACCOUNTS)));
        }
        return kind == Kind.PERSON ? Map.of() : claims;
    }

    /** Dex and Authentik make all tokens like ID tokens. */
    private static Map<String, Object> byScope(
            String client, List<String> scopes, String subject, String user, String scopeOfGroups) {
        Map<String, Object> claims = new HashMap<>(Map.of("sub", subject, "aud", client));
        if (scopes.contains("profile") && !user.isEmpty()) {
            claims.put("preferred_username", user);
        }
        if (scopes.contains(scopeOfGroups)) {
            claims.put("groups", GROUPS);
        }
        return claims;
    }

    /** The token that a client gets for these fields of a request. */
    String tokenOf(Kind kind, String client, Map<String, String> request) throws IOException, JoseException {
        requests.put(client, request);
        return token(kind, client);
    }

    /** The OAuth error for a request, or an empty text. */
    private String errorOf(String path, Map<String, String> form) {
        boolean isOfCommands = "commands".equals(form.get("client_id"));
        if (path.equals("/device") && List.of("Entra ID", "Authentik", "Google").contains(name)) {
            return "unauthorized_client";
        }
        if (name.equals("Google") && path.equals("/token") && isOfCommands) {
            return SECRET.equals(form.get("client_secret")) ? "" : "invalid_request";
        }
        boolean lacksState = name.equals("Okta") && !form.containsKey("state");
        return path.equals("/authorize") && (lacksState || form.containsKey("client_secret")) ? "invalid_request" : "";
    }

    private void serve(HttpExchange exchange) throws IOException, JoseException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        Map<String, String> form = OpenIdProvider.parameters(
                body.isEmpty() ? "?" + exchange.getRequestURI().getRawQuery() : body);
        String path = exchange.getRequestURI().getPath();
        String error = errorOf(path, form);
        if (!error.isEmpty()) {
            exchange.sendResponseHeaders(400, 0);
            exchange.getResponseBody().write(RawClient.JSON.writeValueAsBytes(Map.of("error", error)));
            return;
        }
        switch (path) {
            case "/keys" -> send(exchange, RawClient.JSON.readTree(keys()));
            case "/userinfo" -> send(exchange, claims(Kind.USER_INFO, "console"));
            case "/token" ->
                send(exchange, tokens(form, exchange.getRequestHeaders().getFirst("Authorization")));
            case "/confirm" -> send(exchange, Map.of());
            case "/device" -> {
                requests.put(form.get("client_id"), form);
                send(
                        exchange,
                        Map.of("device_code", "1", "user_code", "A", pageField, url() + "/confirm", "interval", 1));
            }
            case "/authorize" -> {
                requests.put(form.get("client_id"), form);
                String state = form.containsKey("state") ? "&state=" + form.get("state") : "";
                exchange.getResponseHeaders().set("Location", form.get("redirect_uri") + "?code=1" + state);
                exchange.sendResponseHeaders(302, -1);
            }
            default -> send(exchange, discovery(path.contains("commands") ? "commands" : "console"));
        }
    }

    private Map<String, Object> discovery(String client) {
        Map<String, Object> document = new HashMap<>(Map.of(
                "issuer",
                issuer(client),
                "authorization_endpoint",
                url() + "/authorize",
                "token_endpoint",
                url() + "/token",
                "userinfo_endpoint",
                url() + "/userinfo",
                "jwks_uri",
                url() + "/keys",
                "response_types_supported",
                List.of("code"),
                "subject_types_supported",
                List.of("public"),
                "id_token_signing_alg_values_supported",
                List.of("ES256")));
        if (!name.equals("Cognito")) {
            document.put("device_authorization_endpoint", url() + "/device");
        }
        return document;
    }

    private Map<String, Object> tokens(Map<String, String> form, String basic) throws IOException, JoseException {
        String client = basic == null
                ? form.get("client_id")
                : new String(Base64.getDecoder().decode(basic.split(" ", 2)[1]), UTF_8).split(":", 2)[0];
        Map<String, Object> answer = new HashMap<>(Map.of("token_type", "Bearer", "expires_in", 86_400));
        if (form.get("grant_type").equals("client_credentials")) {
            requests.put(client, form);
            answer.put("access_token", token(Kind.APPLICATION, client));
        } else {
            answer.putAll(Map.of("access_token", token(Kind.PERSON, client), "id_token", token(Kind.ID_TOKEN, client)));
            answer.put("refresh_token", "again");
        }
        return answer;
    }

    private String token(Kind kind, String client) throws IOException, JoseException {
        Map<String, Object> claims = new HashMap<>(claims(kind, client));
        if (claims.isEmpty()) {
            return "opaque";
        }
        long now = System.currentTimeMillis() / 1000;
        claims.putAll(Map.of("iss", issuer(client), "iat", now, "exp", now + (kind == Kind.ID_TOKEN ? 3600 : 86_400)));
        claims.put("jti", UUID.randomUUID().toString());
        claims.put("nonce", requests.get(client).getOrDefault("nonce", ""));
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(RawClient.JSON.writeValueAsString(claims));
        token.setKey(key.getPrivateKey());
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setAlgorithmHeaderValue(key.getAlgorithm());
        return token.getCompactSerialization();
    }

    private static void send(HttpExchange exchange, Object json) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(RawClient.JSON.writeValueAsBytes(json));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

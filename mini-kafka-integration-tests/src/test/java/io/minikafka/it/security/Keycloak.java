package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.compatibility.PrivateAuthority;
import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A real Keycloak on loopback, with HTTPS from a private authority and its data in memory. {@code MINI_KAFKA_TEST_KEYCLOAK} names
 * its directory. It starts slowly, so share one among the tests of a class, and give each test a realm.
 */
public final class Keycloak implements AutoCloseable {
    /** Of the user admin in the realm master. */
    public static final String PASSWORD = "password-of-the-test";

    private final Process process;
    private final String url;
    private final HttpClient http;

    private Keycloak(Process process, String url, HttpClient http) {
        this.process = process;
        this.url = url;
        this.http = http;
    }

    /** Returns when it answers. */
    public static Keycloak start(Path folder, PrivateAuthority authority) throws IOException, GeneralSecurityException {
        Path program = Path.of(System.getenv().getOrDefault("MINI_KAFKA_TEST_KEYCLOAK", ""), "bin", "kc.sh");
        Prerequisite.require(Files.exists(program), "MINI_KAFKA_TEST_KEYCLOAK does not name Keycloak's directory");
        int port = FreePorts.choose(1).get(0);
        String url = "https://127.0.0.1:" + port;
        Path key = authority.issue("/CN=keycloak");
        Path log = folder.resolve("keycloak.log");
        HttpClient http = HttpClient.newBuilder()
                .sslContext(authority.context(Optional.empty()))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        ProcessBuilder builder = new ProcessBuilder(
                        program.toString(),
                        "start",
                        "--db=dev-mem",
                        "--cache=local",
                        "--http-host=127.0.0.1",
                        "--https-port=" + port,
                        "--hostname=" + url,
                        "--https-certificate-file=" + key.toString().replaceFirst("pem$", "crt"),
                        "--https-certificate-key-file=" + key.toString().replaceFirst("pem$", "key"),
                        "--bootstrap-admin-username=admin",
                        "--bootstrap-admin-password=" + PASSWORD)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_OPTS_KC_HEAP", "-Xmx768m");
        builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        Keycloak keycloak = new Keycloak(builder.start(), url, http);
        try {
            await("Keycloak starts")
                    .atMost(Duration.ofMinutes(8))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> !keycloak.process.isAlive() || keycloak.isReady());
            assertThat(keycloak.process.isAlive()).as(Files.readString(log)).isTrue();
            return keycloak;
        } catch (Throwable t) {
            keycloak.close();
            throw t;
        }
    }

    private boolean isReady() throws InterruptedException {
        try {
            return !adminToken().isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    public String url() {
        return url;
    }

    public String issuer(String realm) {
        return url + "/realms/" + realm;
    }

    /** The URL of an endpoint of OpenID Connect, such as {@code certs} or {@code token}. */
    public String endpoint(String realm, String name) {
        return issuer(realm) + "/protocol/openid-connect/" + name;
    }

    /** Returns the access token for a form, such as {@code grant_type=client_credentials&…}. */
    public String token(String realm, String form) throws IOException, InterruptedException {
        JsonNode answer = RawClient.JSON.readTree(send(HttpRequest.newBuilder(URI.create(endpoint(realm, "token")))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))));
        return answer.get("access_token").asText();
    }

    private String adminToken() throws IOException, InterruptedException {
        return token("master", "grant_type=password&client_id=admin-cli&username=admin&password=" + PASSWORD);
    }

    /** Creates a realm, with the empty path, or something below {@code /REALM} in Keycloak's API for administrators. */
    public void create(String path, String json) throws IOException, InterruptedException {
        send(HttpRequest.newBuilder(URI.create(url + "/admin/realms" + path))
                .header("Authorization", "Bearer " + adminToken())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException("Keycloak answers with " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    /** Its script may be running a Java process that prepares the first start. */
    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}

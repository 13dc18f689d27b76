package io.minikafka.s3;

import static io.minikafka.s3.S3StoreTest.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.common.http.HttpsProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.regions.Region;

@Timeout(60)
final class EncryptionAndProxyTest {
    private volatile MockS3.Script script = exchange -> exchange.respond(200, "");
    private MockS3 server;

    @BeforeEach
    void start() throws IOException {
        server = MockS3.start(exchange -> script.serve(exchange));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void anUploadAsksForTheConfiguredEncryption() throws IOException {
        put("http", Map.of());

        assertThat(server.requests.get(0).headers())
                .containsEntry("x-amz-server-side-encryption", "aws:kms")
                .containsEntry("x-amz-server-side-encryption-aws-kms-key-id", "alias/backup");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | AccessDenied          | dummy may not perform: kms:GenerateDataKey | ^KMS denies kms:GenerateDataKey(?!.*s3:Put)
            403 | AccessDenied          | dummy may not perform: kms:Decrypt         | ^KMS denies kms:Decrypt
            400 | KMS.DisabledException | dummy is disabled                          | the KMS key cannot be used.*Disabled
            403 | AccessDenied          | dummy with an explicit deny in a policy    | a policy denies.*set bucket.encryption
            """)
    void aRefusalBecauseOfEncryptionIsExplained(int status, String code, String text, String message) {
        script = exchange ->
                exchange.respond(status, "<Error><Code>" + code + "</Code><Message>" + text + "</Message></Error>");

        assertFails(() -> put("http", Map.of()), true, message);
    }

    @ParameterizedTest
    @CsvSource({"403, false, the proxy does not connect.*HTTP 403", "407, true, the proxy demands a login"})
    void aRequestGoesToTheProxyWhoseRefusalIsExplained(int status, boolean isLasting, String message)
            throws IOException {
        try (MockS3 proxy = MockS3.start(exchange -> exchange.respond(status, ""))) {
            assertFails(
                    () -> put("https", Map.of("HTTPS_PROXY", "http://me:dummy@" + proxy.address())),
                    isLasting,
                    message);

            assertThat(proxy.requests.get(0).line()).startsWith("CONNECT " + server.address());
        }
    }

    @Test
    void anUploadPassesThroughAProxyThatDemandsALogin(@TempDir Path folder) throws Exception {
        SSLContext tls = SlowServerTest.selfSigned(folder.resolve("keys.p12"));
        SSLSocketFactory before = HttpsURLConnection.getDefaultSSLSocketFactory();
        HttpsURLConnection.setDefaultSSLSocketFactory(tls.getSocketFactory());
        server.close();
        server = MockS3.start(tls.getServerSocketFactory(), script);
        try (MockS3 proxy = MockS3.start(this::tunnel)) {
            put("https", Map.of("HTTPS_PROXY", "http://me:dummy@" + proxy.address()));

            assertThat(proxy.requests.get(1).headers().get("Proxy-Authorization"))
                    .contains("username=\"me\"");
            assertThat(server.requests.get(0).headers()).doesNotContainKey("Proxy-Authorization");
        } finally {
            HttpsURLConnection.setDefaultSSLSocketFactory(before);
        }
    }

    /** It asks for Digest, because Java needs a property for Basic. */
    private void tunnel(MockS3.Exchange client) throws IOException {
        if (!client.headers().containsKey("Proxy-Authorization")) {
            client.respond(407, "", "Proxy-Authenticate: Digest realm=\"r\", nonce=\"n\", algorithm=SHA-256\r\n");
            return;
        }
        try (Socket store = new Socket(
                InetAddress.getLoopbackAddress(),
                URI.create("//" + server.address()).getPort())) {
            client.write("HTTP/1.1 200 OK\r\n\r\n");
            new Thread(new FutureTask<>(() -> client.socket().getInputStream().transferTo(store.getOutputStream())))
                    .start();
            store.getInputStream().transferTo(client.socket().getOutputStream());
        }
    }

    @Test
    void aWrongProxyIsRefusedOnlyWhereItApplies() throws IOException {
        Map<String, String> variables = Map.of("https_proxy", "socks5://me:dummy@" + server.address());

        assertFails(() -> put("https", variables), true, "HTTPS_PROXY is not valid");
        put("http", variables);
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "*, false",
        "'a, .acme.test', false",
        "ACME.test, false",
        "me.test, true",
        "s3.acme.test:9000, false"
    })
    void noProxyExemptsHostsAndDomains(String exempt, boolean applies) {
        HttpsProxy proxy = new HttpsProxy(Map.of("HTTPS_PROXY", server.address(), "NO_PROXY", exempt));

        assertThat(proxy.appliesTo(URI.create("https://s3.acme.test:9000"))).isEqualTo(applies);
    }

    private void put(String scheme, Map<String, String> variables) throws IOException {
        Location location = new Location(
                "acme",
                "",
                Optional.of(URI.create(scheme + "://" + server.address())),
                Region.US_EAST_1,
                Optional.of(new BucketConfig.Encryption("aws:kms", Optional.of("alias/backup"))));
        try (ObjectStore store =
                S3Store.open(location, () -> MockS3.CREDENTIALS, new HttpsProxy(variables), Duration.ofSeconds(30))) {
            store.putIfAbsent("k", new byte[3]);
        }
    }
}

package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tls.KeyFiles;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** TLS on the port that all protocols share, with the certificate that the broker makes for itself. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
final class TlsTest {
    private static final int RECORD_BYTES = 100_000; // a fetch needs many pieces

    /** The data of a broker that has made its key, which takes a process of keytool. */
    @TempDir
    static Path original;

    @TempDir
    Path folder;

    private Broker broker;

    @BeforeAll
    static void makeKey() throws IOException {
        TestBroker.start(original, "tls=auto").close();
    }

    private void start(String... settings) throws IOException {
        TestBroker.start(folder.resolve("data")).close(); // a broker refuses a folder that has only a key
        Path tls = Files.createDirectories(certificate().getParent());
        try (Stream<Path> files = Files.list(original.resolve("tls"))) {
            for (Path file : files.toList()) {
                Files.copy(file, tls.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        startWithOwnKey(settings);
    }

    private void startWithOwnKey(String... settings) throws IOException {
        List<String> all = new ArrayList<>(List.of("tls=auto", "num.network.threads=1"));
        all.addAll(List.of(settings));
        broker = TestBroker.start(
                FileSystem.local(), BrokerClock.system(), folder.resolve("data"), all.toArray(new String[0]));
    }

    @AfterEach
    void nothingLeaks() {
        broker.close();
        LeakPresenceDetector.check();
    }

    private Path certificate() {
        return folder.resolve("data/tls/broker.pem");
    }

    private Map<String, String> settings(String... more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                "localhost:" + broker.address().getPort(),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate().toString()));
        for (String setting : more) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return settings;
    }

    private static byte[] value(int number) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }

    @Test
    void nativeClientsProduceAndConsume() throws IOException {
        start();

        try (var producer = new MiniKafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 50; i++) {
                producer.send(new ProducerRecord<>("tls", 0, null, value(i)));
            }
            producer.flush();
        }

        try (var consumer = new MiniKafkaConsumer<>(
                settings("group.id=g", "auto.offset.reset=earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("tls"));
            List<byte[]> read = new ArrayList<>();
            await().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= 50;
            });
            for (int i = 0; i < 50; i++) {
                assertThat(read.get(i)).as("record " + i).isEqualTo(value(i));
            }
        }
    }

    @Test
    void kafkasClientsProduceAndConsume() throws IOException {
        start();
        Properties properties = new Properties();
        properties.putAll(settings("group.id=g", "auto.offset.reset=earliest"));

        try (var producer = new KafkaProducer<>(
                properties,
                new org.apache.kafka.common.serialization.ByteArraySerializer(),
                new org.apache.kafka.common.serialization.ByteArraySerializer())) {
            for (int i = 0; i < 50; i++) {
                producer.send(new org.apache.kafka.clients.producer.ProducerRecord<>("tls", 0, null, value(i)));
            }
            producer.flush();
        }

        try (var consumer = new KafkaConsumer<>(
                properties,
                new org.apache.kafka.common.serialization.ByteArrayDeserializer(),
                new org.apache.kafka.common.serialization.ByteArrayDeserializer())) {
            consumer.subscribe(List.of("tls"));
            List<byte[]> read = new ArrayList<>();
            await().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= 50;
            });
            for (int i = 0; i < 50; i++) {
                assertThat(read.get(i)).as("record " + i).isEqualTo(value(i));
            }
        }
    }

    @Test
    void browsersUseHttps() throws IOException, InterruptedException, GeneralSecurityException {
        start();
        String address = "https://localhost:" + broker.address().getPort();
        HttpClient http = browser(null);

        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create(address + "/rpc"))
                        .header("Origin", address)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(
                                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"apiVersions\",\"params\":{}}"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).contains("\"brokerId\":1");
    }

    /** @param own null without a certificate */
    private HttpClient browser(KeyManager[] own) throws IOException, GeneralSecurityException {
        return HttpClient.newBuilder().sslContext(trusting(own)).build();
    }

    private SSLContext trusting(KeyManager[] own) throws IOException, GeneralSecurityException {
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(
                own,
                new TrustStore(certificate(), TrustStore.PEM, "")
                        .trustManagers()
                        .getTrustManagers(),
                new SecureRandom());
        return trusting;
    }

    /** With TLS 1.2, a client could otherwise have the broker compute for one after the other on the same connection. */
    @Test
    void aConnectionHasOneHandshake() throws IOException, GeneralSecurityException {
        start();
        try (SSLSocket socket = (SSLSocket) trusting(null)
                .getSocketFactory()
                .createSocket("localhost", broker.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.getOutputStream()
                    .write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo('H');

            socket.startHandshake();

            assertThat(endOf(socket)).isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    /** With TLS 1.3, {@code startHandshake} on a connection that has had one changes the keys. */
    @Test
    void aClientMayChangeItsKeysButNotAgainAndAgain() throws IOException, GeneralSecurityException {
        start();
        try (SSLSocket socket = (SSLSocket) trusting(null)
                .getSocketFactory()
                .createSocket("localhost", broker.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.3"});
            for (int i = 0; i < 20; i++) {
                socket.startHandshake();
            }
            socket.getOutputStream()
                    .write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo('H');

            IOException failure = catchIOException(() -> {
                for (int i = 0; i < 20; i++) {
                    socket.startHandshake();
                }
                socket.getInputStream().readAllBytes();
            });

            assertThat(failure instanceof SocketTimeoutException)
                    .as("still open")
                    .isFalse();
        }
    }

    /** Null if the broker has closed the connection as it should be. */
    private static IOException endOf(SSLSocket socket) {
        try {
            socket.getInputStream().readAllBytes();
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    @Test
    void whoDoesNotUseTlsIsToldSo() throws IOException {
        start();

        try (RawClient plain = new RawClient(broker.address())) {
            plain.send("apiVersions", "{}");
            assertThat(plain.read().message()).contains("security.protocol=SSL");
        }
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send("GET /topics?x=1 HTTP/1.1\r\nHost: localhost:9092\r\n\r\n");
            assertThat(new String(http.readAll(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 308 ")
                    .contains("location: https://localhost:9092/topics?x=1");
        }
    }

    /** Or a stranger could fill the disk with traces of Netty. */
    @Test
    void whoGoesWithoutAGoodbyeLeavesNoTraceInTheLog() throws IOException {
        start();
        Logger netty = (Logger) LoggerFactory.getLogger("io.netty");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        netty.addAppender(lines);
        try {
            for (int i = 0; i < 2; i++) { // the broker has seen that the first one is gone when it answers the second
                try (RawClient plain = new RawClient(broker.address())) {
                    plain.send("apiVersions", "{}");
                    plain.read();
                    plain.socket.setSoLinger(true, 0); // closing it is a reset
                }
            }
        } finally {
            netty.detachAppender(lines);
        }

        assertThat(lines.list).isEmpty();
    }

    @Test
    void bothKindsOfConnectionsAreServedIfTlsIsNotRequired() throws IOException {
        start("tls.required=false");

        try (RawClient plain = new RawClient(broker.address())) {
            BrokerTestBase.assertServes(plain);
        }
    }

    @Test
    void clientsRefuseACertificateThatTheyDoNotTrust() throws IOException {
        start();
        Map<String, String> settings = settings("max.block.ms=" + Integer.MAX_VALUE);
        settings.remove("ssl.truststore.location");

        try (var producer = new MiniKafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("tls", new byte[1]))
                            .join())
                    .hasStackTraceContaining("TLS: ");
        }
    }

    @Test
    void metricsSayHowLongTheCertificateIsValid() throws Exception {
        start();

        assertThat(broker.metrics().scrape().get(30, TimeUnit.SECONDS))
                .containsPattern("(?m)^minikafka_certificate_remaining_seconds 3\\.15\\d*E8$"); // ten years
    }

    @Test
    void theKeyIsForItsOwnerAloneAndStaysTheSame() throws IOException {
        startWithOwnKey();
        byte[] first = Files.readAllBytes(certificate());
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(certificate().resolveSibling("broker.key"))))
                .isEqualTo("rw-------");
        broker.close();

        startWithOwnKey();

        assertThat(Files.readAllBytes(certificate())).isEqualTo(first);
    }

    @Test
    void aBrokerMayWantCertificatesOfClients() throws IOException, GeneralSecurityException {
        start("ssl.client.auth=required", "ssl.truststore.location=" + certificate());

        produce(settings("ssl.keystore.location=" + keystoreOfBroker(), "ssl.keystore.password=secret"));

        assertThatThrownBy(() -> produce(settings("max.block.ms=4000")))
                .as("without a certificate")
                .hasStackTraceContaining("certificate");
    }

    @Test
    void whoHasATrustedCertificateNeedNotLogIn() throws IOException, GeneralSecurityException {
        start(
                "authentication=required",
                "super.users=User:ann",
                "ssl.client.auth=requested",
                "ssl.truststore.location=" + certificate(),
                "ssl.principal.mapping.rules=RULE:CN=.*/ann/");
        Map<String, String> owner =
                settings("ssl.keystore.location=" + keystoreOfBroker(), "ssl.keystore.password=secret");

        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(owner)) {
            assertThat(admin.rpc("describeBroker", "{}").join()).contains("\"principal\":\"User:ann\"");
        }
        assertThatThrownBy(() -> produce(settings())).hasStackTraceContaining("set user and password in the client");
    }

    @Test
    void aLoginCountsMoreThanACertificate() throws IOException, GeneralSecurityException, InterruptedException {
        start(
                "authentication=required",
                "admin.password=correct horse battery",
                "ssl.client.auth=requested",
                "ssl.truststore.location=" + certificate(),
                "ssl.principal.mapping.rules=RULE:CN=.*/proxy/");
        Path keystore = keystoreOfBroker();
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(settings(
                "ssl.keystore.location=" + keystore,
                "ssl.keystore.password=secret",
                "user=admin",
                "password=correct horse battery"))) {
            assertThat(admin.rpc("describeBroker", "{}").join())
                    .contains("\"principal\":\"User:admin\"")
                    .doesNotContain("User:proxy");
        }

        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(keystore.toFile(), "secret".toCharArray()), "secret".toCharArray());
        HttpClient proxy = browser(keys.getKeyManagers());
        assertThat(session(proxy).body()).contains("User:proxy");
        assertThat(session(proxy, "Authorization", basic("correct horse battery"))
                        .body())
                .contains("User:admin");
        assertThat(session(proxy, "Authorization", basic("wrong")).statusCode()).isEqualTo(401);
    }

    private static String basic(String password) {
        return "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
    }

    private HttpResponse<String> session(HttpClient http, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("https://localhost:" + broker.address().getPort() + "/session"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void produce(Map<String, String> settings) {
        try (var producer = new MiniKafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("tls", new byte[1])).join();
        }
    }

    /** The broker trusts its own certificate, so this client uses the same. */
    private Path keystoreOfBroker() throws IOException, GeneralSecurityException {
        KeyFiles.Identity identity =
                new KeyFiles.Pem(certificate(), certificate().resolveSibling("broker.key")).read();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "client",
                identity.key(),
                "secret".toCharArray(),
                identity.certificates().toArray(new Certificate[0]));
        Path file = folder.resolve("client.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }
        return file;
    }
}

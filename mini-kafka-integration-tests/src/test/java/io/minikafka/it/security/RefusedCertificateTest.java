package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.minikafka.broker.Broker;
import io.minikafka.common.tls.KeyStoreFile;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.netty.util.LeakPresenceDetector;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What each kind of client, the broker's log and the audit log say when a listener refuses a certificate. */
@Timeout(30)
final class RefusedCertificateTest {
    private static final Logger LOGS = (Logger) LoggerFactory.getLogger("io.minikafka");
    private static final Logger AUDIT = (Logger) LoggerFactory.getLogger("io.minikafka.audit");
    private static final List<String> LINES = new CopyOnWriteArrayList<>();

    private static final AppenderBase<ILoggingEvent> APPENDER = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            LINES.add(event.getFormattedMessage());
        }
    };

    @TempDir
    static Path folder;

    private static TestCertificate root;
    private static Broker broker;

    /** With the words for the client, and with those for the operator. The common name is that of the constant. */
    enum Mistake {
        NONE("requires a client certificate", "has shown no certificate"),
        EXPIRED("\"CN=EXPIRED\" expired at", "expired at"),
        EARLY("\"CN=EARLY\" is not valid before", "is not valid before"),
        USAGE("\"CN=USAGE\" lacks clientAuth", "lacks clientAuth"),
        KEY("the key does not belong to the certificate \"CN=KEY\"", "key does not belong to the certificate"),
        STRANGER("does not list the issuer \"CN=stranger\"", "none from an issuer in the truststore"),
        FORGED("does not trust the issuer \"CN=root\"", "signature check failed"),
        NAMELESS("ssl.principal.mapping.rules", "gives it no user name");

        private final String told;
        private final String logged;

        Mistake(String told, String logged) {
            this.told = told;
            this.logged = logged;
        }

        /** Java's clients show no certificate of an issuer that the broker does not name. */
        String subject() {
            return this == NONE || this == STRANGER ? "" : "CN=" + name();
        }

        String keystore() throws GeneralSecurityException {
            TestCertificate own = switch (this) {
                case EXPIRED -> root.client(name(), -9, -1);
                case EARLY -> root.client(name(), 1, 9);
                case USAGE -> root.onlyServer(name());
                case STRANGER -> TestCertificate.root("stranger").client(name(), -1, 9);
                case FORGED -> TestCertificate.root().client(name(), -1, 9);
                case NONE, KEY, NAMELESS -> root.client(name(), -1, 9);
            };
            return own.certificate() + (this == KEY ? root.key() : own.key());
        }
    }

    @BeforeAll
    static void start() throws Exception {
        APPENDER.start();
        LOGS.addAppender(APPENDER);
        AUDIT.addAppender(APPENDER);
        root = TestCertificate.root();
        broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "tls=on",
                "ssl.keystore.location=" + root.server(-1, 90, "127.0.0.1").writeTo(folder.resolve("broker.pem")),
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=(?!NAMELESS)(.*)$/$1/",
                "ssl.truststore.location=" + Files.writeString(folder.resolve("root.pem"), root.certificate()));
    }

    @AfterAll
    static void stop() {
        LOGS.detachAppender(APPENDER);
        AUDIT.detachAppender(APPENDER);
        broker.close();
        LeakPresenceDetector.check();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(Mistake.values())
                .flatMap(mistake -> Stream.of("TLSv1.3", "TLSv1.2").map(version -> Arguments.of(mistake, version)));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void eachClientLearnsTheCauseAndTheBrokerLogsIt(Mistake mistake, String version) throws Exception {
        Map<String, String> settings = settings();
        settings.put("ssl.enabled.protocols", version);
        if (mistake != Mistake.NONE) {
            Path keystore = Files.writeString(folder.resolve(mistake + ".pem"), mistake.keystore());
            settings.put("ssl.keystore.location", keystore.toString());
        }

        // The clients share the words for a mistake, so one mistake shows that each passes them on with the older
        // version too.
        boolean asksAll = version.equals("TLSv1.3") || mistake == Mistake.EXPIRED;
        for (TlsClient client : asksAll ? List.of(TlsClient.values()) : List.of(TlsClient.ADMIN)) {
            assertThatThrownBy(() -> client.ask(TestBroker.addressOf(broker), settings, folder), "%s", client)
                    .hasMessageContaining(mistake.told)
                    .hasMessageNotContainingAny("took too long", "REQUEST_TIMED_OUT", "mini-kafka login");
        }

        if (version.equals("TLSv1.3")) {
            Path file = Files.write(
                    folder.resolve("doctor.properties"),
                    settings.entrySet().stream()
                            .map(Object::toString)
                            .map(line -> line.replace("\\", "/"))
                            .toList());
            assertThat(CliTestBase.run(
                                    "doctor",
                                    "--command-config",
                                    file.toString(),
                                    "--bootstrap-server",
                                    TestBroker.addressOf(broker))
                            .out())
                    .contains(mistake.told)
                    .doesNotContain("which program uses the port");
        }
        await().untilAsserted(() -> assertThat(LINES)
                .anySatisfy(line -> assertThat(line)
                        .startsWith("Closing the connection")
                        .contains(mistake.subject(), mistake.logged)
                        .doesNotContain("io.netty", "javax.net"))
                .anySatisfy(line -> assertThat(line)
                        .contains("\"subject\":\"" + mistake.subject() + "\"", mistake.logged, "\"refused\"")));
    }

    /** Mini Kafka's clients would leave the foreign certificate out, so this one is Java's own. */
    @Test
    void theLogNamesTheIssuerOfTheClientAndNotThatOfAnAppendedCertificate() throws Exception {
        TestCertificate own = TestCertificate.root("elsewhere").client("mixed", -1, 9);
        String pem = own.certificate() + root.intermediate(9).certificate();
        Certificate[] sent = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
                .toArray(Certificate[]::new);
        PrivateKey key = KeyStoreFile.read(own.writeTo(folder.resolve("mixed.pem")), "PEM", "", "")
                .get(0)
                .getPrivateKey();
        char[] password = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", key, password, sent);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys.getKeyManagers(),
                TrustStore.inline("root", root.certificate()).trustManagers().getTrustManagers(),
                null);

        try (Socket socket = context.getSocketFactory()
                .createSocket("127.0.0.1", broker.address().getPort())) {
            assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("alert");
        }

        await().untilAsserted(() -> assertThat(LINES)
                .anyMatch(line -> line.contains("\"CN=mixed\" is refused: the issuer \"CN=elsewhere\" is not in")));
    }

    @Test
    void aClientWithTlsLearnsThatThePortHasNone() throws IOException {
        try (Broker plain = TestBroker.start(folder.resolve("plain"), "offsets.topic.num.partitions=1")) {
            for (TlsClient client : TlsClient.values()) {
                assertThatThrownBy(() -> client.ask(TestBroker.addressOf(plain), settings(), folder), "%s", client)
                        .hasMessageContaining("has no TLS on this port");
            }
        }
    }

    /** The server is the test's own. Its last answer is a refusal, which the client only gets if it has tried again. */
    @ParameterizedTest
    @ValueSource(strings = {"close", "reset", "cut record", "internal_error"})
    void aBrokenHandshakeIsTriedAgain(String failure) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(
                    () -> List.of(failure, "protocol_version").forEach(answer -> answer(server, answer)),
                    task -> new Thread(task).start());

            assertThatThrownBy(() -> TlsClient.ADMIN.ask("127.0.0.1:" + server.getLocalPort(), settings(), folder))
                    .hasMessageContaining("(protocol_version)");
            served.join();
        }
    }

    private static void answer(ServerSocket server, String answer) {
        try (Socket socket = server.accept()) {
            assertThat(socket.getInputStream().read(new byte[16 << 10])).isPositive();
            switch (answer) {
                case "reset" -> socket.setSoLinger(true, 0);
                case "cut record" -> socket.getOutputStream().write(new byte[] {0x16, 3, 3, 0, 99, 2});
                case "internal_error" -> socket.getOutputStream().write(new byte[] {0x15, 3, 3, 0, 2, 2, 80});
                case "protocol_version" -> socket.getOutputStream().write(new byte[] {0x15, 3, 3, 0, 2, 2, 70});
                default -> {}
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, String> settings() {
        return new HashMap<>(Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                folder.resolve("root.pem").toString()));
    }
}

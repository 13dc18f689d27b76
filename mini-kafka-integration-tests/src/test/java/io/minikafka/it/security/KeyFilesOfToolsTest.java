package io.minikafka.it.security;

import static io.minikafka.it.security.ToolFiles.PASSWORD;
import static io.minikafka.it.security.ToolFiles.UMLAUTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.tls.KeyFiles;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.TestBroker;
import io.minikafka.it.security.ToolFiles.Container;
import io.minikafka.it.security.ToolFiles.KeyType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Key files as {@code openssl} and {@code keytool} write them, for the broker and all kinds of clients. */
@Tag("process")
@Timeout(120)
final class KeyFilesOfToolsTest {
    private static final String BOTH = "serverAuth,clientAuth";
    private static final List<String> REVERSED = List.of("root", "issuer", "own");

    private static ToolFiles files;
    private static Broker checking; // asks for the certificates of clients

    @BeforeAll
    static void issue(@TempDir Path folder) throws Exception {
        files = new ToolFiles(folder);
        files.issue("own", KeyType.P256.option, BOTH);
        files.run("cat own.pem issuer.pem own.key >checking");
        checking = start(files.keystore("checking", ""));
    }

    @AfterAll
    static void stop() {
        if (checking != null) {
            checking.close();
        }
    }

    /** The broker's choice is read from its settings, because a start for each file would take minutes. */
    @ParameterizedTest
    @MethodSource("keyTypesAndContainers")
    void eachOrderWorks(KeyType type, Container container) throws Exception {
        issueOnce(type);
        for (List<String> order : ToolFiles.orders()) {
            Map<String, String> packed = files.pack(type.name(), container, order);

            assertThat(subjects(packed)).as("%s", order).containsExactly("CN=" + type, "CN=issuer", "CN=root");
            connect(checking, packed, TlsClient.ADMIN, TlsClient.MIRROR);
        }
    }

    static Stream<Arguments> keyTypesAndContainers() {
        return Stream.of(KeyType.values())
                .flatMap(type -> Stream.of(Container.values()).map(container -> Arguments.of(type, container)));
    }

    @ParameterizedTest
    @EnumSource
    void eachKeyTypeServesWithBothVersions(KeyType type) throws Exception {
        issueOnce(type);
        Map<String, String> packed = files.pack(type.name(), Container.KEY_FIRST, REVERSED);
        try (CapturedLog log = new CapturedLog();
                Broker broker = start(packed)) {
            assertThat(log.warnings().stream().filter(line -> line.contains(files.path("out"))))
                    .hasSize(type == KeyType.ED448 ? 1 : 0);
            for (String version : List.of("TLSv1.3", "TLSv1.2")) {
                packed.put("ssl.enabled.protocols", version);
                connect(broker, packed, TlsClient.ADMIN);
            }
        }
    }

    /** Netty's BoringSSL serves only RSA and EC keys. For others, the trial handshake makes the broker take Java. */
    @ParameterizedTest
    @Tag("java-only")
    @CsvSource({"P256, true", "RSA_PSS, false", "ED25519, false"})
    void aBrokerWithBoringSslServesAndRefusesToo(KeyType type, boolean isNative, @TempDir Path data) throws Exception {
        issueOnce(type);
        Map<String, String> packed = files.pack(type.name(), Container.KEY_FIRST, REVERSED);
        String[] options = Stream.of(
                        "tls=on",
                        "ssl.client.auth=required",
                        "ssl.keystore.location=" + files.path("out"),
                        "ssl.truststore.location=" + files.path("root.pem"))
                .flatMap(setting -> Stream.of("--set", setting))
                .toArray(String[]::new);
        files.run("cat other.pem issuer.pem other.key >unfit");
        try (BrokerProcess broker = BrokerProcess.start(BrokerProcess.withNativeTls(), data, options)) {
            String address = "127.0.0.1:" + broker.address().getPort();
            TlsClient.ADMIN.ask(address, client(packed), files.folder);
            assertThatThrownBy(() -> TlsClient.ADMIN.ask(address, client(Map.of()), files.folder))
                    .hasMessageContaining("requires a client certificate");
            assertThatThrownBy(() -> TlsClient.ADMIN.ask(address, client(files.keystore("unfit", "")), files.folder))
                    .hasMessageContaining("lacks clientAuth");

            assertThat(broker.err().contains("with BoringSSL")).isEqualTo(isNative);
            await().untilAsserted(() ->
                    assertThat(broker.err()).contains("has shown no certificate", "\"CN=other\" is refused"));
        }
    }

    @Tag("representative")
    @ParameterizedTest
    @CsvSource({"RSA_PSS, PKCS7", "ED25519, LEGACY_PKCS12", "P384, PKCS12", "P256, TWO_FILES"})
    void brokerAndAllClientsUseTheSameFile(KeyType type, Container container) throws Exception {
        issueOnce(type);
        Map<String, String> packed =
                files.pack(type.name(), container, List.of("other", "root", "issuer", "own", "root"));
        try (Broker broker = start(packed)) {
            connect(broker, packed, TlsClient.values());
        }
    }

    @ParameterizedTest
    @CsvSource({"JKS, client server", "JKS, server client", "PKCS12, issuer client server", "PKCS12, server client"})
    void eachSideTakesItsKeyFromAKeystoreWithSeveral(String type, String aliases) throws Exception {
        files.issue("client", KeyType.P256.option, "clientAuth");
        files.issue("server", KeyType.P256.option, "serverAuth");
        files.run("""
                rm -f several
                for name in %s; do
                    openssl pkcs12 -export -name $name -in $name.pem -inkey $name.key -certfile issuer.pem \\
                        -passout pass:secret -out one
                    keytool -importkeystore -srckeystore one -srcstorepass secret -destkeystore several \\
                        -deststorepass secret -deststoretype %s
                done
                """.formatted(aliases, type));
        Map<String, String> packed = files.keystore("several", PASSWORD);

        assertThat(subjects(packed)).startsWith("CN=server");
        try (Broker broker = start(packed)) {
            connect(broker, packed, TlsClient.values());
        }
    }

    /** Each script prints a key, whose password is in the second column. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openssl pkcs8 -topk8 -scrypt -in own.key -passout pass:secret | secret
            openssl ec -aes256 -in own.key -passout pass:secret           | secret
            openssl pkey -outform DER -in own.key                         | ''
            """)
    void theCommandInTheMessageConvertsAKey(String script, String password) throws Exception {
        files.run("cat own.pem issuer.pem >chain; " + script + " >\"ann's key\"");
        Map<String, String> packed = new HashMap<>(Map.of(
                "ssl.certificate.location", files.path("chain"),
                "ssl.key.location", files.path("ann's key"),
                "ssl.key.password", password));

        convert(packed, "ssl.key.location", password);

        assertThat(subjects(packed)).containsExactly("CN=own", "CN=issuer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(cat own.pem; openssl ec -aes256 -in own.key -passout pass:secret; cat issuer.pem) | secret",
                "$EXPORT -legacy -passout pass:" + UMLAUTS + " | " + UMLAUTS,
                "$EXPORT -keypbe NONE -certpbe NONE -nomac -passout pass: | ''",
                "$EXPORT -keypbe camellia-256-cbc -passout pass:secret | secret",
                "$EXPORT -certpbe camellia-256-cbc -passout pass:secret | secret"
            })
    void theCommandInTheMessageConvertsAKeystore(String script, String password) throws Exception {
        files.run(
                "EXPORT='openssl pkcs12 -export -in own.pem -inkey own.key -certfile issuer.pem'\n" + script + " >odd");
        Map<String, String> packed = files.keystore("odd", password);
        assertThatThrownBy(() -> ClientTls.of(Settings.parse(ClientTls.KEYS, client(packed))))
                .hasMessageContaining("this converts it");

        convert(packed, "ssl.keystore.location", password);

        assertThat(subjects(packed)).containsExactly("CN=own", "CN=issuer");
    }

    @ParameterizedTest
    @CsvSource({"'', secret", "'', ''", "-certpbe NONE -nomac, ''", "-legacy, " + UMLAUTS})
    void theCommandInTheMessageConvertsATruststore(String options, String password) throws Exception {
        files.run("openssl pkcs12 -export -nokeys -in root.pem -out odd " + options + " -passout pass:" + password);
        Map<String, String> packed = files.pack("own", Container.KEY_FIRST, REVERSED);
        packed.putAll(Map.of("ssl.truststore.location", files.path("odd"), "ssl.truststore.password", password));

        convert(packed, "ssl.truststore.location", password);

        try (Broker broker = start(packed)) {
            connect(broker, packed, TlsClient.ADMIN);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "$EXPORT -passout pass:" + UMLAUTS + " | wrong | has another password",
                "$EXPORT -passout pass:secret | " + UMLAUTS + " | has another password",
                "$EXPORT -nomac -passout pass:secret | wrong | another password",
                "$EXPORT -passout pass:secret | '' | ssl.keystore.password",
                "$EXPORT -nokeys -passout pass:secret | secret | has no private key",
                "cat request own.key | '' | only the request for one",
                "cat root.pem own.pem issuer.pem other.key | '' | the key does not belong to the certificate \"CN=own\"",
                "cat own.pem issuer.key | '' | is no EC key"
            })
    void aFileThatCannotWorkIsNamedWithTheCause(String script, String password, String cause) throws Exception {
        files.run("EXPORT='openssl pkcs12 -export -in own.pem -inkey own.key'\n" + script + " >bad");

        assertThatThrownBy(() -> start(files.keystore("bad", password)).close())
                .hasMessageContainingAll(files.path("bad"), cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec -pkeyopt ec_paramgen_curve:secp256k1", "dsa:parameters"})
    void aKeyThatCannotServeStopsTheStart(String option) throws Exception {
        files.run("openssl dsaparam -out parameters 1024");
        files.issue("weak", option, BOTH);
        Map<String, String> packed = files.pack("weak", Container.KEY_FIRST, REVERSED);

        assertThatThrownBy(() -> start(packed).close())
                .hasMessageContaining(files.path("out"))
                .hasMessageFindingMatch("a handshake of TLSv1.3 fails with this|Java cannot sign with this");
    }

    /** TLS 1.3 has no signature for so short a key. */
    @Test
    void aKeyThatServesOnlyOneVersionCausesAWarning() throws Exception {
        files.issue("weak", "rsa:512", BOTH);
        try (CapturedLog log = new CapturedLog()) {
            start(files.pack("weak", Container.KEY_FIRST, REVERSED)).close();

            assertThat(log.warnings())
                    .anyMatch(line -> line.contains("a handshake of TLSv1.3 fails with this RSA key"));
        }
    }

    private static void issueOnce(KeyType type) throws Exception {
        if (!Files.exists(files.folder.resolve(type + ".pem"))) {
            files.issue(type.name(), type.option, BOTH);
        }
    }

    /** Runs the command with which the broker refuses the file of this setting, and sets the new file. */
    private static void convert(Map<String, String> packed, String setting, String password) throws Exception {
        Throwable refusal = catchThrowable(() -> start(packed).close());
        assertThat(refusal).hasMessageContaining("; this converts it: ");
        files.run(refusal.getMessage().split("; this converts it: ", 2)[1], (password + "\n").repeat(3));
        packed.merge(setting, ".new", String::concat);
    }

    /** Of the chain that a broker shows. */
    private static List<String> subjects(Map<String, String> packed) throws IOException {
        Map<String, String> settings = new HashMap<>(packed);
        settings.put("tls", "on");
        KeyFiles own =
                TlsConfig.of(Settings.parse(TlsConfig.KEYS, settings)).own().orElseThrow();
        return own.read().certificates().stream()
                .map(X509Certificate::getSubjectX500Principal)
                .map(subject -> subject.getName())
                .toList();
    }

    private static Broker start(Map<String, String> packed) throws IOException {
        Map<String, String> settings = new HashMap<>(packed);
        settings.putAll(Map.of("tls", "on", "ssl.client.auth", "required", "offsets.topic.num.partitions", "1"));
        settings.putIfAbsent("ssl.truststore.location", files.path("root.pem"));
        settings.put("group.initial.rebalance.delay.ms", "0");
        return TestBroker.start(
                Files.createTempDirectory(files.folder, "data"),
                settings.entrySet().stream().map(Object::toString).toArray(String[]::new));
    }

    private static void connect(Broker broker, Map<String, String> packed, TlsClient... clients) throws Exception {
        for (TlsClient one : clients) {
            one.ask(TestBroker.addressOf(broker), client(packed), files.folder);
        }
    }

    /** A client takes two PEM files as text. */
    private static Map<String, String> client(Map<String, String> packed) throws IOException {
        Map<String, String> settings = new HashMap<>(packed);
        settings.put("security.protocol", "SSL");
        settings.putIfAbsent("ssl.truststore.location", files.path("root.pem"));
        if (settings.containsKey("ssl.key.location")) {
            settings.put("ssl.keystore.key", Files.readString(Path.of(settings.remove("ssl.key.location"))));
            settings.put(
                    "ssl.keystore.certificate.chain",
                    Files.readString(Path.of(settings.remove("ssl.certificate.location"))));
        }
        return settings;
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.tls.KeyStoreFile;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and certificates as the values of settings. */
@Timeout(120)
final class InlinePemTest {
    private static final String KEY = "ssl.keystore.key";
    private static final String CHAIN = "ssl.keystore.certificate.chain";
    private static final String TRUSTED = "ssl.truststore.certificates";

    @TempDir
    static Path made;

    private static String key;
    private static String certificate;

    @TempDir
    Path data;

    @BeforeAll
    static void makeKey() throws IOException {
        ClusterKeyFiles.make(made.resolve("key.p12"), made.resolve("key.pem"));
        byte[] encoded = KeyStoreFile.read(made.resolve("key.p12"), "PKCS12", "mini-kafka", "")
                .get(0)
                .getPrivateKey()
                .getEncoded();
        key = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded) + "\n-----END PRIVATE KEY-----";
        certificate = Files.readString(made.resolve("key.pem"));
    }

    private static String lineOfKey() {
        return key.lines().toList().get(1).substring(20, 60);
    }

    /** The line breaks are as in a variable, as in a properties file, and escaped. */
    @ParameterizedTest
    @CsvSource({"'', 0", "'', 1", "listener.name.ssl., 2"})
    void aBrokerUsesThemAndNeverShowsThem(String prefix, int form) throws Exception {
        String lineBreak = List.of("\n", "", "\\n").get(form);
        boolean isForListener = !prefix.isEmpty();
        try (Broker broker = TestBroker.start(
                        data,
                        "listeners=SSL://127.0.0.1:0",
                        "ssl.client.auth=required",
                        "ssl.keystore.location=" + (isForListener ? "overridden.jks" : ""),
                        "ssl.truststore.location=" + (isForListener ? "overridden.jks" : ""),
                        prefix + KEY + "=" + key.replace("\n", lineBreak),
                        prefix + CHAIN + "=" + certificate.replace("\n", lineBreak),
                        prefix + TRUSTED + "=" + certificate.replace("\n", lineBreak));
                Admin admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        TestBroker.addressOf(broker),
                        "security.protocol",
                        "SSL",
                        "ssl.endpoint.identification.algorithm",
                        "",
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.truststore.type",
                        "PEM",
                        KEY,
                        key,
                        CHAIN,
                        certificate,
                        TRUSTED,
                        certificate))) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, "1");
            Config shown = admin.describeConfigs(List.of(resource)).all().get().get(resource);

            assertThat(List.of(KEY, CHAIN, TRUSTED))
                    .allMatch(name -> shown.get(name).isSensitive());
            assertThat(shown.entries())
                    .noneMatch(entry -> String.valueOf(entry.value()).contains("BEGIN"));
        }
    }

    @Test
    void theConfigDoesNotShowThem() {
        BrokerConfig config = BrokerConfig.of(
                Map.of("broker.id", "1", "tls", "on", KEY, key, CHAIN, certificate, TRUSTED, certificate));

        assertThat(config.toString()).doesNotContain("BEGIN", lineOfKey());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls=off                            | a certificate is set, but tls is off
            ssl.keystore.certificate.chain=    | allowed: both or none
            ssl.keystore.certificate.chain=KEY | ssl.keystore.certificate.chain has no certificate
            ssl.keystore.key=x                 | ssl.keystore.key has no private key
            ssl.keystore.location=a.jks        | and so is a file with a key or certificate
            ssl.truststore.certificates=KEY    | ssl.truststore.certificates has no certificate
            ssl.truststore.location=a.jks      | ssl.truststore.certificates and ssl.truststore.location are set
            """)
    void aMistakeIsNamedWithoutTheKey(String setting, String message) {
        assertThatThrownBy(() -> TestBroker.start(
                                data,
                                "tls=on",
                                KEY + "=" + key,
                                CHAIN + "=" + certificate,
                                TRUSTED + "=" + certificate,
                                setting.replace("KEY", key))
                        .close())
                .hasMessageContaining(message)
                .hasMessageNotContaining(lineOfKey());
    }

    @Test
    void aKeyThatWasPastedIntoAFileWithoutBackslashesIsNotShown() throws IOException {
        Properties file = new Properties();
        file.load(new StringReader("broker.id=1\n" + KEY + "=" + key));
        Map<String, String> settings = new HashMap<>();
        file.stringPropertyNames().forEach(name -> settings.put(name, file.getProperty(name)));

        assertThatThrownBy(() -> BrokerConfig.of(settings))
                .hasMessageContaining("backslash")
                .hasMessageNotContaining(lineOfKey());
    }
}

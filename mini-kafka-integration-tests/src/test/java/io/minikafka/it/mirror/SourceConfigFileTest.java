package io.minikafka.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.broker.tls.KeyFiles;
import io.minikafka.broker.tls.MadeCertificate;
import io.minikafka.cli.connection.SourceConfigFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of Kafka's clients become settings that a broker accepts for a mirror. */
final class SourceConfigFileTest {
    private static final String TLS = "security.protocol=SSL\n";

    @TempDir
    static Path folder;

    private static KeyFiles.Identity identity;

    private final List<String> ignored = new ArrayList<>();

    @BeforeAll
    static void makeCertificate() throws IOException, GeneralSecurityException {
        identity = MadeCertificate.in(folder.resolve("tls"), Set.of(), Optional.empty())
                .read();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12", "PEM"})
    void keystoresAreSentAsText(String type) throws Exception {
        String store = store(type, 1);
        String text = """
                security.protocol=SSL
                ssl.truststore.location=%1$s\s
                ssl.truststore.password=changeit
                ssl.keystore.location=%1$s
                ssl.keystore.type=%2$s
                ssl.keystore.password=changeit
                schema.registry.ssl.truststore.location=%1$s
                schema.registry.ssl.truststore.password=changeit
                """.formatted(store, type);

        Map<String, String> settings = read(text, UTF_8);

        List<String> certificates = List.of(
                "ssl.truststore.certificates",
                "ssl.keystore.certificate.chain",
                "schema.registry.ssl.truststore.certificates");
        for (String name : certificates) {
            assertThat(content(settings.get(name)))
                    .isEqualTo(identity.certificates().get(0).getEncoded());
        }
        assertThat(content(settings.get("ssl.keystore.key")))
                .isEqualTo(identity.key().getEncoded());
        assertThat(settings).hasSize(5);
        assertThat(ignored).isEmpty();
        assertThat(SourceConfig.of("localhost:1", settings)).isNotNull();
    }

    @Test
    void theFileOfAnApplicationFromWindowsGivesItsLogin() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "café\r\n");
        String text = """
                # for the cloud
                bootstrap.servers=far:9092
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
                    username='ann' password='${file:%s}';
                acks=all
                schema.registry.url=https://far
                basic.auth.user.info=ann:secret
                auto.register.schemas=false
                """.formatted(inProperties(password));

        Map<String, String> settings = read(text.replace("\n", "\r\n"), UTF_16);

        assertThat(settings)
                .containsOnlyKeys("security.protocol", "sasl.mechanism", "sasl.jaas.config", "basic.auth.user.info");
        assertThat(settings.get("sasl.jaas.config")).endsWith("required username='ann' password='café';");
        assertThat(ignored)
                .containsExactly("acks", "auto.register.schemas", "bootstrap.servers", "schema.registry.url");
        assertThat(SourceConfig.of("localhost:1", settings)).isNotNull();
    }

    @Test
    void aTruststoreWithoutTlsAndTheAddressOfTheRegistryAreNamedAsIgnored() throws IOException {
        assertThat(read("ssl.truststore.location=absent.jks\nschema.registry.url=http://far", UTF_8))
                .isEmpty();
        assertThat(ignored).containsExactly("schema.registry.url", "ssl.truststore.location");
    }

    @Test
    void mistakesAreNamed() throws Exception {
        String twoKeys = store("JKS", 2);
        String empty = store("JKS", 0);

        assertThatThrownBy(() -> read("security.protocl=SSL", UTF_8))
                .hasMessageStartingWith("--source-config: ")
                .hasMessageEndingWith("has security.protocl, which is not a setting");
        assertThatThrownBy(() -> read(TLS + "ssl.truststore.location=absent.jks", UTF_8))
                .hasMessage("--source-config: absent.jks does not exist");
        assertThatThrownBy(() -> read(TLS + "ssl.keystore.password=wrong\nssl.keystore.location=" + twoKeys, UTF_8))
                .hasMessageEndingWith("has another password");
        assertThat(read(TLS + "ssl.keystore.password=changeit\nssl.keystore.location=" + twoKeys, UTF_8)
                        .get("ssl.keystore.key"))
                .as("a repeated key is no mistake")
                .containsOnlyOnce("BEGIN PRIVATE KEY");
        assertThatThrownBy(
                        () -> read(TLS + "ssl.truststore.password=changeit\nssl.truststore.location=" + empty, UTF_8))
                .hasMessageEndingWith("has no certificate");
    }

    private Map<String, String> read(String text, Charset charset) throws IOException {
        return SourceConfigFile.read(
                Files.writeString(folder.resolve("client.properties"), text, charset), ignored::addAll);
    }

    private static String store(String type, int keys) throws IOException, GeneralSecurityException {
        Path file = folder.resolve(keys + "." + type);
        if (type.equals("PEM")) {
            Files.writeString(
                    file,
                    Files.readString(folder.resolve("tls/broker.key"))
                            + Files.readString(folder.resolve("tls/broker.pem")));
            return inProperties(file);
        }
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        for (int i = 0; i < keys; i++) {
            store.setKeyEntry(
                    "key" + i,
                    identity.key(),
                    "changeit".toCharArray(),
                    identity.certificates().toArray(new Certificate[0]));
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "changeit".toCharArray());
        }
        return inProperties(file);
    }

    private static String inProperties(Path path) {
        return path.toString().replace('\\', '/');
    }

    private static byte[] content(String pem) {
        return Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
    }
}

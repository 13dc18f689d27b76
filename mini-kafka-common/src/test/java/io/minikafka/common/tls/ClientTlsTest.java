package io.minikafka.common.tls;

import static io.minikafka.common.tls.PemKeyTest.certificate;
import static io.minikafka.common.tls.PemKeyTest.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Settings;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Truststores and keystores, with the settings that users of Kafka have. */
final class ClientTlsTest {
    @TempDir
    Path folder;

    private final Map<String, String> settings = new HashMap<>(Map.of("security.protocol", "SSL"));

    private Optional<ClientTls> open() {
        return ClientTls.of(Settings.parse(ClientTls.KEYS, settings));
    }

    /** @param keyPassword empty for a truststore */
    private Path store(String type, String password, String keyPassword) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        Certificate[] chain = {certificate("ec")};
        if (keyPassword.isEmpty()) {
            store.setCertificateEntry("ec", chain[0]);
        } else {
            store.setKeyEntry(
                    "ec", PemKeyTest.key(file("ec-sec1.key"), "", chain[0]), keyPassword.toCharArray(), chain);
        }
        Path path = folder.resolve("store");
        try (OutputStream out = Files.newOutputStream(path)) {
            store.store(out, password.toCharArray());
        }
        return path;
    }

    private static Certificate[] trusted(Path path, String type, String password) throws Exception {
        return ((X509TrustManager)
                        new TrustStore(path, type, password).trustManagers().getTrustManagers()[0])
                .getAcceptedIssuers();
    }

    @ParameterizedTest
    @CsvSource({
        "JKS, secret, PEM, secret",
        "JKS, secret, PEM, ''",
        "JKS, secret, jks, ''",
        "JCEKS, secret, PEM, ''",
        "PKCS12, secret, PEM, secret",
        "PKCS12, secret, JKS, secret",
        "PKCS12, '', PKCS12, ''"
    })
    void theContentTellsTheTypeOfATruststore(String type, String password, String setType, String setPassword)
            throws Exception {
        assertThat(trusted(store(type, password, ""), setType, setPassword)).containsExactly(certificate("ec"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void pemMayHaveAByteOrderMarkAndOtherText(String charset) throws Exception {
        String text = "\ufeff" + Files.readString(file("rsa.pem")) + "# Zürich\n"
                + Files.readString(file("ec-sec1.key")) + Files.readString(file("ec-trusted.pem")) + "the end\n";
        Path path = Files.writeString(folder.resolve("ca.pem"), text.replace("\n", "\r\n"), Charset.forName(charset));

        assertThat(trusted(path, TrustStore.PEM, "")).containsExactlyInAnyOrder(certificate("rsa"), certificate("ec"));
    }

    @Test
    void anEmptyTruststoreTrustsNobody() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Path path = folder.resolve("empty.p12");
        try (OutputStream out = Files.newOutputStream(path)) {
            store.store(out, "secret".toCharArray());
        }

        assertThat(trusted(path, "PKCS12", "secret")).isEmpty();
        settings.putAll(Map.of("ssl.truststore.location", path.toString(), "ssl.truststore.password", "secret"));
        assertThatThrownBy(this::open).hasMessageContaining(path + " has no certificate");
    }

    @Test
    void aCertificateMayBeInDer() throws Exception {
        Path path = Files.write(folder.resolve("ca.der"), certificate("ec").getEncoded());

        assertThat(trusted(path, TrustStore.PEM, "")).containsExactly(certificate("ec"));
    }

    @ParameterizedTest
    @CsvSource({
        "JKS, wrong, has another password",
        "PKCS12, wrong, has another password",
        "PKCS12, '', ssl.truststore.password"
    })
    void aTruststoreThatCannotBeUsedIsNamedAlone(String type, String password, String reason) throws Exception {
        Path path = store(type, "secret", "");
        settings.put("ssl.truststore.location", path.toString());
        settings.put("ssl.truststore.password", password);

        assertThatThrownBy(this::open)
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(path.toString(), reason)
                .hasMessageNotContaining("ssl.keystore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void aKeyMayHaveAPasswordOfItsOwn(String type) throws Exception {
        Path path = store(type, "secret", "another");
        settings.put("ssl.keystore.location", path.toString());
        settings.put("ssl.keystore.password", "secret");
        assertThatThrownBy(this::open).hasMessageContainingAll(path.toString(), "ssl.key.password");

        settings.put("ssl.key.password", "another");

        assertThat(open()).isPresent();
    }

    /** A broker may not ask for a certificate. */
    @Test
    void aKeyOfAnotherCertificateDoesNotStopAClient() throws Exception {
        byte[] other = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        settings.put("ssl.keystore.certificate.chain", Files.readString(file("ec.pem")));
        settings.put(
                "ssl.keystore.key",
                "-----BEGIN PRIVATE KEY-----" + Base64.getEncoder().encodeToString(other)
                        + "-----END PRIVATE KEY-----");

        assertThat(open()).isPresent();
    }

    @Test
    void aPkcs12FileThatJavaCannotReadIsRefusedWithItsConversion() throws Exception {
        Path plain = file("ec-plain.p12");
        String command = "openssl pkcs12 -legacy -nodes -in " + plain;

        assertThatThrownBy(() -> KeyStoreFile.read(plain, "PKCS12", "", "")).hasMessageContaining(command);
        assertThatThrownBy(() -> trusted(plain, "PKCS12", "secret")).hasMessageContaining(command);
    }

    @Test
    void aKeystoreMayBePem() throws Exception {
        Path path = Files.writeString(
                folder.resolve("both.pem"), Files.readString(file("ec-aes256.key")) + Files.readString(file("ec.pem")));
        settings.putAll(Map.of(
                "ssl.keystore.location", path.toString(), "ssl.keystore.type", "PEM", "ssl.key.password", "secret"));

        assertThat(open()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"plaintext, false, false", "ssl, true, false", "Sasl_Plaintext, false, true", "sasl_ssl, true, true"})
    void theProtocolCountsInAnyCase(String protocol, boolean encrypted, boolean login) {
        settings.put("security.protocol", protocol);

        assertThat(open().isPresent()).isEqualTo(encrypted);
        assertThat(ClientTls.needsLogin(Settings.parse(ClientTls.KEYS, settings)))
                .isEqualTo(login);
    }
}

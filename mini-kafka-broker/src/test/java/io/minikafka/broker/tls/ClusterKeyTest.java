package io.minikafka.broker.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.TrustStore;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class ClusterKeyTest {
    @TempDir
    Path folder;

    private Path make(String name) throws IOException {
        Path file = folder.resolve(name + ".p12");
        ClusterKeyFiles.make(file, folder.resolve(name + ".pem"));
        return file;
    }

    private X509Certificate certificate(String name) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(folder.resolve(name + ".pem"))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static void check(Path key, X509Certificate shown) throws CertificateException {
        ((X509TrustManager) new ClusterKey(key, Optional.empty()).brokers())
                .checkClientTrusted(new X509Certificate[] {shown}, "EC");
    }

    @Test
    void onlyTheOwnerCanReadAKeyAndNothingElseIsLeft() throws IOException {
        Path file = make("cluster");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(file, folder.resolve("cluster.pem"));
        }
    }

    @Test
    void aBrokerOffersEachSuiteToWhichAnotherOneMayBeRestricted() throws IOException {
        EmbeddedChannel channel = new EmbeddedChannel();
        SslHandler tls = new ClusterKey(make("cluster"), Optional.empty())
                .client()
                .handler(channel, InetSocketAddress.createUnresolved("broker.invalid", 1), Duration.ZERO);

        assertThat(tls.engine().getEnabledCipherSuites()).containsAll(TlsOffer.allOfTls13());
        channel.finishAndReleaseAll();
    }

    @Test
    void anotherKeyCountsOnlyOnceItsCertificateIsInTheFile() throws IOException, GeneralSecurityException {
        Path old = make("old");
        make("next");
        assertThatCode(() -> check(old, certificate("old"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(old, certificate("next"))).isInstanceOf(CertificateException.class);

        KeyStore store = TrustStore.keystore(old, "PKCS12", ClusterKey.PASSWORD);
        store.setCertificateEntry("next", certificate("next"));
        try (OutputStream out = Files.newOutputStream(old)) {
            store.store(out, ClusterKey.PASSWORD.toCharArray());
        }

        assertThatCode(() -> check(old, certificate("next"))).doesNotThrowAnyException();
    }

    /** So clients trust all brokers by one file. But to the brokers, such a certificate does not count. */
    @Test
    void theKeySignsTheCertificatesThatClientsSee() throws IOException, GeneralSecurityException {
        Path file = make("cluster");
        ClusterKey key = new ClusterKey(file, Optional.empty());

        KeyFiles.Identity shown = MadeCertificate.in(folder.resolve("tls"), Set.of("10.0.0.1"), Optional.of(key))
                .read();

        X509Certificate own = shown.certificates().get(0);
        assertThat(shown.certificates()).hasSize(2);
        assertThat(shown.certificates().get(1))
                .as("clients can trust this one for all brokers")
                .isEqualTo(certificate("cluster"));
        assertThat(certificate("cluster").getKeyUsage())
                .as("it signs handshakes and certificates")
                .startsWith(true, false, false, false, false, true);
        own.verify(certificate("cluster").getPublicKey());
        assertThat(own.getSubjectAlternativeNames()).contains(List.of(7, "10.0.0.1"));
        assertThatThrownBy(() -> check(file, own)).isInstanceOf(CertificateException.class);
    }

    /** Such keys have no key usage, and all have the same name. */
    @Test
    void aKeyOfAnOlderReleaseSignsAndCanBeRotated() throws IOException, GeneralSecurityException {
        Path file = folder.resolve("old.p12");
        try (DraftFolder drafts = DraftFolder.in(folder)) {
            KeyStore.PrivateKeyEntry made =
                    Keytool.newKey(drafts, "Mini Kafka cluster", List.of("bc:critical=ca:true"), Optional.empty());
            drafts.writeKeystore(Keytool.keystore(Optional.of(made)), file);
        }
        ClusterKey old = new ClusterKey(file, Optional.empty());

        KeyFiles signed = MadeCertificate.in(folder.resolve("tls"), Set.of(), Optional.of(old));
        ClusterKeyFiles.rotate(old, folder.resolve("next"));

        signed.read().certificates().get(0).verify(old.certificate().getPublicKey());
        check(folder.resolve("next/2/old.p12"), old.certificate());
        assertThatThrownBy(() -> check(folder.resolve("next/3/old.p12"), old.certificate()))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void aFileThatCannotBeUsedIsNamed() {
        Path missing = folder.resolve("missing.p12");

        assertThatThrownBy(() -> new ClusterKey(missing, Optional.empty()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(missing.toString());
    }
}

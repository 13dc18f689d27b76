package io.minikafka.broker.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.common.config.ConfigException;
import io.netty.util.NetUtil;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class MadeCertificateTest {
    @TempDir
    Path folder;

    private final CapturedLog log = new CapturedLog();
    private Optional<ClusterKey> cluster = Optional.empty();
    private Instant now = Instant.now();

    @AfterEach
    void closeLog() {
        log.close();
    }

    private X509Certificate start(String... hosts) throws Exception {
        return new MadeCertificate(folder.resolve("tls"), Set.of(hosts), cluster)
                .renew(now)
                .read()
                .certificates()
                .get(0);
    }

    @Test
    void itNamesEachKindOfHostAndStaysWhileItDoes() throws Exception {
        String[] hosts = {"kafka_1", "Kafka.Example.", "[2001:db8:0::1]", "fe80::1%eth0", "bücher.example", "10.1.2.3"};

        X509Certificate made = start(hosts);

        assertThat(made.getSubjectAlternativeNames())
                .contains(
                        List.of(2, "kafka_1"),
                        List.of(2, "kafka.example"),
                        List.of(2, "xn--bcher-kva.example"),
                        List.of(7, "2001:db8:0:0:0:0:0:1"),
                        List.of(7, "fe80:0:0:0:0:0:0:1"),
                        List.of(7, "10.1.2.3"));
        assertThat(HostNames.in(made))
                .containsAll(NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(address -> !address.isLinkLocalAddress())
                        .map(NetUtil::toAddressString)
                        .toList());
        assertThat(start(hosts)).isEqualTo(made);
        assertThat(start()).isEqualTo(made);
        assertThat(log.warnings()).singleElement().asString().contains("Java's clients refuse the '_' in kafka_1");
    }

    @Test
    void aHostThatNoCertificateCanHaveIsNamed() {
        assertThatThrownBy(() -> start("a,b"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("\"a,b\"");
    }

    @Test
    void aNewNameGetsANewCertificate() throws Exception {
        start();
        Files.createFile(Files.createDirectory(folder.resolve("tls/draft1")).resolve("keystore"));

        assertThat(HostNames.in(start("kafka.test"))).contains("kafka.test");

        assertThat(log.warnings()).singleElement().asString().contains("does not name kafka.test", "broker.pem");
        assertThat(folder.resolve("tls").toFile().list()).containsExactlyInAnyOrder("broker.pem", "broker.key");
    }

    @Test
    void itsEndIsAnnouncedAndThenItIsRenewed() throws Exception {
        X509Certificate first = start();
        Instant end = first.getNotAfter().toInstant();

        now = end.minus(Duration.ofDays(8));
        assertThat(start()).isEqualTo(first);
        assertThat(log.warnings()).singleElement().asString().contains("is valid until " + end);

        now = end.minus(Duration.ofDays(6));
        assertThat(start()).isNotEqualTo(first);
    }

    @Test
    void itFollowsTheKeyOfTheCluster() throws Exception {
        start();
        ClusterKeyFiles.make(folder.resolve("k.p12"), folder.resolve("k.pem"));
        cluster = Optional.of(new ClusterKey(folder.resolve("k.p12"), Optional.empty()));

        X509Certificate signed = start();

        signed.verify(cluster.get().certificate().getPublicKey());
        assertThat(start()).isEqualTo(signed);
        assertThat(log.warnings()).singleElement().asString().contains("k.p12 has not signed", "k.pem");

        cluster = Optional.empty();
        X509Certificate alone = start();
        alone.verify(alone.getPublicKey());
    }

    @Test
    void aCertificateOfTheUserIsNeverReplaced() throws Exception {
        Path tls = Files.createDirectory(folder.resolve("tls"));
        KeyStore.PrivateKeyEntry own;
        try (DraftFolder drafts = DraftFolder.in(tls)) {
            own = Keytool.newKey(drafts, "mine", List.of(), Optional.empty());
            drafts.writeCertificates(List.of(own.getCertificate()), tls.resolve("broker.pem"));
            drafts.writeKey(own.getPrivateKey(), tls.resolve("broker.key"));
        }

        assertThat(start("kafka.test")).isEqualTo(own.getCertificate());
    }
}

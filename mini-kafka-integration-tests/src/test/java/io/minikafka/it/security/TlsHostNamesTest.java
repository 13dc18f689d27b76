package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.BrokerProcess;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker as in a container of Docker Compose: its name has a {@code _}, and that of its machine does not resolve. */
@Timeout(120)
@Tag("process")
@Tag("black-box")
final class TlsHostNamesTest {
    private static final String NAME = "kafka_1";

    @TempDir
    Path folder;

    @Test
    void itStartsAndServesAClientThatAsksForItsName() throws Exception {
        List<String> program = BrokerProcess.classPathAndMain();
        program.add(0, "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n"));

        try (BrokerProcess broker = BrokerProcess.start(
                program, folder.resolve("data"), "--set", "tls=auto", "--set", "advertised.host=" + NAME)) {
            SSLParameters asking = new SSLParameters();
            asking.setServerNames(List.of(
                    new SNIServerName(StandardConstants.SNI_HOST_NAME, NAME.getBytes(StandardCharsets.US_ASCII)) {}));
            assertThat(shown(broker.address(), asking).getSubjectAlternativeNames())
                    .contains(List.of(2, NAME));

            SSLParameters checking = new SSLParameters();
            checking.setEndpointIdentificationAlgorithm("HTTPS");
            assertThatThrownBy(() -> shown(broker.address(), checking)).isInstanceOf(SSLHandshakeException.class);
            assertThat(broker.err()).contains("Java's clients refuse the '_' in " + NAME);
        }
    }

    private X509Certificate shown(InetSocketAddress broker, SSLParameters parameters) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        TrustStore trusted = new TrustStore(folder.resolve("data/tls/broker.pem"), TrustStore.PEM, "");
        context.init(null, trusted.trustManagers().getTrustManagers(), null);
        try (Socket plain = new Socket(broker.getAddress(), broker.getPort());
                SSLSocket socket =
                        (SSLSocket) context.getSocketFactory().createSocket(plain, NAME, broker.getPort(), true)) {
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }
}

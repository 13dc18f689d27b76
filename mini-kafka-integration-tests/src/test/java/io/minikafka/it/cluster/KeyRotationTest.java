package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers with Ratis change their key as docs/operate/cluster.md says. */
@Timeout(400)
@Tag("process")
@Tag("black-box")
final class KeyRotationTest {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final byte[] HTTP2 =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path folder;

    private final List<Integer> ports = FreePorts.choose(IDS.size());
    private final Map<Integer, Broker> brokers = new ConcurrentHashMap<>();

    @AfterEach
    void stopBrokers() {
        brokers.values().parallelStream().forEach(Broker::close);
    }

    @Test
    void theClusterRunsThroughTheStepsAndThenTheOldKeyAdmitsNobody() throws Exception {
        ClusterKeyFiles.make(key(0), ClusterKey.certificateOf(key(0)));
        IDS.stream()
                .map(id -> CompletableFuture.runAsync(() -> start(id, 0), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(call(1, 0, "createTopics", "{topics:[{name:'orders',partitions:1,replicationFactor:3}]}")
                        .toString())
                .doesNotContain("\"error\"");
        try (BrokerProcess command = BrokerProcess.launch(
                folder,
                "rotate-cluster-key",
                key(0).toString(),
                folder.resolve("next").toString())) {
            assertThat(command.awaitEnd()).as(command.err()).isZero();
        }

        for (int step = 1; step <= 3; step++) {
            for (int id : IDS) {
                brokers.remove(id).close();
                start(id, step);
                awaitAllInSync(id, step - 1); // clients get the file of a step when it is over
            }
        }

        for (int id : IDS) {
            awaitAllInSync(id, 3);
            assertThatThrownBy(() -> call(id, 0, "metadata", "{}")).isInstanceOf(SSLHandshakeException.class);
            for (String protocol : List.of(ClusterKey.PROTOCOL, "h2")) {
                assertThat(firstByteForBroker(id, 3, protocol)).isZero();
                assertThatThrownBy(() -> firstByteForBroker(id, 0, protocol)).isInstanceOf(IOException.class);
            }
        }
        assertThat(certificates(3))
                .as("the old key cannot pose as a broker to clients")
                .isNotEmpty()
                .doesNotContainAnyElementsOf(certificates(0));
    }

    private List<Certificate> certificates(int step) throws IOException, CertificateException {
        try (InputStream in = Files.newInputStream(ClusterKey.certificateOf(key(step)))) {
            return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
        }
    }

    /** Step 0 is the old key. */
    private Path key(int step) {
        return folder.resolve(step == 0 ? "cluster.p12" : "next/" + step + "/cluster.p12");
    }

    private void start(int id, int step) {
        Map<String, String> settings = Map.of(
                "broker.id", Integer.toString(id),
                "port", Integer.toString(ports.get(id - 1)),
                "data.dir", folder.resolve("broker-" + id).toString(),
                "cluster.brokers",
                        ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                "tls", "auto",
                "cluster.keystore.location", key(step).toString(),
                "offsets.topic.num.partitions", "1");
        try {
            brokers.put(id, Broker.start(BrokerConfig.of(settings)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        brokers.get(id).awaitReady();
    }

    private void awaitAllInSync(int id, int clientStep) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(call(id, clientStep, "metadata", "{topics:['orders']}")
                                .at("/result/topics/0/partitions/0/isr"))
                        .hasSize(IDS.size()));
    }

    /** As a client that has the {@code cluster.pem} of a step. */
    private JsonNode call(int id, int step, String method, String params) throws Exception {
        TrustStore trusted = new TrustStore(ClusterKey.certificateOf(key(step)), TrustStore.PEM, "");
        try (SSLSocket socket = connect(id, null, trusted.trustManagers().getTrustManagers())) {
            socket.getOutputStream().write(request(method, params));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readInt();
            return RawClient.JSON.readTree(in.readNBytes(in.readInt()));
        }
    }

    /** As a broker that shows the key of a step. It trusts both keys, so only the other end can refuse. */
    private int firstByteForBroker(int id, int step, String protocol) throws Exception {
        KeyManager[] shown = {new ClusterKey(key(step), Optional.empty()).keys()};
        TrustManager[] both = {new ClusterKey(key(1), Optional.empty()).brokers()};
        try (SSLSocket socket = connect(id, shown, both)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(protocol.equals("h2") ? HTTP2 : request("describeCluster", "{}"));
            return new DataInputStream(socket.getInputStream()).readByte();
        }
    }

    private SSLSocket connect(int id, KeyManager[] shown, TrustManager[] trusted) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(shown, trusted, null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", ports.get(id - 1));
        socket.setSoTimeout((int) LIMIT.toMillis());
        return socket;
    }

    private static byte[] request(String method, String params) throws IOException {
        return RawClient.frame(("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                        + RawClient.JSON.readTree(params) + "}")
                .getBytes(StandardCharsets.UTF_8));
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One broker with several listeners. */
@Timeout(180)
final class KafkaListenersTest {
    private static final String ANN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"secret\";";

    @TempDir
    Path data;

    private static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static String first(JsonNode metadata) {
        return metadata.at("/brokers/0/host").asText() + ":"
                + metadata.at("/brokers/0/port").asInt();
    }

    @Test
    void eachListenerServesAllProtocolsAndNamesItself() throws Exception {
        int outside = FreePorts.choose(1).get(0);
        try (Broker broker = TestBroker.start(
                        data,
                        "listeners=IN://127.0.0.1:0,OUT://127.0.0.1:" + outside,
                        "advertised.listeners=IN://:0,OUT://localhost:" + outside,
                        "listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT",
                        "inter.broker.listener.name=IN");
                RawClient rpc = new RawClient(at(outside));
                RawHttp http = new RawHttp(at(outside))) {
            ListenerClients inside = ListenerClients.at(broker.address().getPort());
            inside.write("t", 0, "from inside");

            assertThat(ListenerClients.at(outside).read("t", 1)).containsExactly("from inside");
            assertThat(inside.brokers()).containsExactly(TestBroker.addressOf(broker));
            assertThat(ListenerClients.at(outside).brokers()).containsExactly("localhost:" + outside);
            assertThat(first(rpc.call("metadata", "{}").result())).isEqualTo("localhost:" + outside);
            assertThat(first(http.rpc("metadata", "{}").get("result"))).isEqualTo("localhost:" + outside);
        }
    }

    @Test
    void eachListenerDemandsWhatItsProtocolSays() throws Exception {
        List<Integer> ports = FreePorts.choose(2);
        try (Broker broker = TestBroker.start(
                data,
                "listeners=PLAINTEXT://127.0.0.1:0,SASL_SSL://localhost:%d,SASL_PLAINTEXT://127.0.0.1:%d"
                        .formatted(ports.get(0), ports.get(1)),
                "tls=auto",
                "authorization=acl",
                "super.users=User:ann",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + ANN,
                "listener.name.sasl_plaintext.sasl.enabled.mechanisms=SCRAM-SHA-512")) {
            ListenerClients open = ListenerClients.at(broker.address().getPort());
            ListenerClients secure = ListenerClients.at(ports.get(0))
                    .with("ssl.truststore.type", "PEM")
                    .with(
                            "ssl.truststore.location",
                            data.resolve("tls/broker.pem").toString());

            secure.withPlain("SASL_SSL", "ann", "secret").write("t", 0, "hers");

            assertThatThrownBy(secure.withPlain("SASL_SSL", "ann", "wrong")::brokers)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThatThrownBy(ListenerClients.at(ports.get(1)).withPlain("SASL_PLAINTEXT", "ann", "secret")::brokers)
                    .hasCauseInstanceOf(UnsupportedSaslMechanismException.class);
            assertThatThrownBy(open.withPlain("SASL_PLAINTEXT", "ann", "secret")::brokers)
                    .hasCauseInstanceOf(IllegalSaslStateException.class);
            assertThat(open.brokers()).containsExactly(TestBroker.addressOf(broker));
            assertThatThrownBy(() -> open.write("t", 0, "of nobody")).hasCauseInstanceOf(AuthorizationException.class);
            try (RawClient withoutTls = new RawClient(at(ports.get(0)))) {
                withoutTls.send("metadata", "{}");
                assertThat(withoutTls.read().message()).contains("requires TLS");
            }
            try (RawClient stranger = new RawClient(at(ports.get(1)))) {
                assertThat(stranger.call("metadata", "{}").code()).isEqualTo(ErrorCode.ILLEGAL_SASL_STATE.number());
            }
            try (RawHttp http = new RawHttp(at(ports.get(1)))) {
                assertThat(http.get("/metrics").status()).isEqualTo(401);
            }
        }
    }

    /** The key of a cluster is a certificate with its key, too. */
    @Test
    void aCertificateNamesTheUserOnlyWhereThereAreNoLogins() throws Exception {
        Path key = data.resolve("client.p12");
        ClusterKeyFiles.make(key, data.resolve("client.pem"));
        int sasl = FreePorts.choose(1).get(0);
        try (Broker broker = TestBroker.start(
                data.resolve("data"),
                "listeners=SSL://127.0.0.1:0,SASL_SSL://127.0.0.1:" + sasl,
                "security.inter.broker.protocol=SSL",
                "tls=auto",
                "ssl.truststore.location=" + data.resolve("client.pem"),
                "listener.name.ssl.ssl.client.auth=required",
                "listener.name.sasl_ssl.ssl.client.auth=required")) {
            assertThat(metrics(broker.address().getPort(), key)).isEqualTo(200);
            assertThat(metrics(sasl, key)).isEqualTo(401);
        }
    }

    private int metrics(int port, Path key) throws Exception {
        char[] password = "mini-kafka".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(key.toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        TrustStore trusted = new TrustStore(data.resolve("data/tls/broker.pem"), TrustStore.PEM, "");
        tls.init(keys.getKeyManagers(), trusted.trustManagers().getTrustManagers(), null);
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create("https://127.0.0.1:" + port + "/metrics").toURL().openConnection();
        try {
            connection.setSSLSocketFactory(tls.getSocketFactory());
            connection.setRequestProperty("Accept", "text/plain"); // a browser would be sent to the login page
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void byDefaultBothLoopbackAddressesWork() throws IOException {
        int port = FreePorts.choose(1).get(0);
        try (Broker broker = TestBroker.start(data, "port=" + port);
                RawClient v6 = new RawClient(
                        new InetSocketAddress(loopbackV6(), broker.address().getPort()))) {
            assertThat(first(v6.call("metadata", "{}").result())).isEqualTo("::1:" + port);
        }
    }

    @Test
    void anotherProgramAtTheSecondLoopbackAddressStopsNoStart() throws IOException {
        int port = FreePorts.choose(1).get(0);
        try (ServerSocket other = new ServerSocket(port, 1, loopbackV6());
                Broker broker = TestBroker.start(data, "port=" + other.getLocalPort());
                RawClient v4 = new RawClient(broker.address())) {
            assertThat(first(v4.call("metadata", "{}").result())).isEqualTo("127.0.0.1:" + port);
        }
    }

    private static InetAddress loopbackV6() throws IOException {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString("::1");
        assumeTrue(NetworkInterface.getByInetAddress(address) != null, "this machine has IPv6");
        return address;
    }
}

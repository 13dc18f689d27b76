package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.api.Endpoint;
import io.minikafka.common.config.ConfigException;
import io.minikafka.testing.Seeds;
import io.netty.handler.ssl.ClientAuth;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the settings to the listeners. Settings are separated by spaces; those that begin with {@code --} are flags. */
final class ListenersTest {
    private static final String TWO = "listeners=IN://:29092,OUT://:9092 inter.broker.listener.name=IN ";
    private static final String PLAIN = TWO + "listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT ";
    private static final String MIXED = TWO + "listener.security.protocol.map=IN:PLAINTEXT,OUT:SASL_SSL tls=auto ";

    private static Listeners of(String settings) {
        Map<String, String> all = new HashMap<>(Map.of("broker.id", "1"));
        Map<String, ConfigSource> sources = new HashMap<>();
        for (String setting : settings.strip().split(" +", -1)) {
            String[] parts = setting.replaceFirst("^--", "").split("=", 2);
            all.put(parts[0], parts[1]);
            sources.put(parts[0], setting.startsWith("--") ? ConfigSource.COMMAND_LINE : ConfigSource.FILE);
        }
        return BrokerConfig.of(all, sources).listeners();
    }

    /** For each listener: NAME://HOST:PORT>ADVERTISED_HOST:ADVERTISED_PORT. */
    private static String shown(Listeners listeners) {
        return String.join(
                " ",
                listeners.all().stream()
                        .map(each -> new Endpoint(each.name(), each.host(), each.port()) + ">"
                                + each.advertised().host() + ":"
                                + each.advertised().port())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port=9092                                                  | 127.0.0.1:9092>:0
            host=localhost                                             | localhost:9092>localhost:0
            host=[::1] advertised.host=[::1]                           | [::1]:9092>::1:0
            listeners=plaintext://[::1]:1                              | PLAINTEXT://[::1]:1>:0
            listeners=PLAINTEXT://localhost:1                          | PLAINTEXT://localhost:1>localhost:0
            listeners=PLAINTEXT://:1 host=0.0.0.0                      | PLAINTEXT://0.0.0.0:1>:0
            listeners=PLAINTEXT://0.0.0.0:1 --host=127.0.0.1           | PLAINTEXT://127.0.0.1:1>:0
            listeners=PLAINTEXT://:1 port=2                            | PLAINTEXT://0.0.0.0:1>:0
            listeners=PLAINTEXT://:1 advertised.host=k advertised.port=3 | PLAINTEXT://0.0.0.0:1>k:3
            advertised.listeners=PLAINTEXT://k:3                       | PLAINTEXT://127.0.0.1:9092>k:3
            listeners=PLAINTEXT://:1 advertised.listeners=PLAINTEXT://k:1 --port=2 | PLAINTEXT://0.0.0.0:2>k:0
            listeners=PLAINTEXT://:1 advertised.listeners=PLAINTEXT://k:3 --port=2 | PLAINTEXT://0.0.0.0:2>k:3
            listeners=C://:1,PLAINTEXT://:2 controller.listener.names=C | PLAINTEXT://0.0.0.0:2>:0 C://0.0.0.0:1>:0
            """)
    void whereTheyListenAndWhatTheyAdvertise(String settings, String expected) {
        assertThat(shown(of(settings))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listeners=localhost:9092                                   | NAME://HOST:PORT
            listeners=PLAINTEXT://:65536                               | NAME://HOST:PORT
            listeners=PLAINTEXT://:1,plaintext://:2                    | each name once
            listeners=PLAINTEXT://:1,SSL://127.0.0.1:1                 | have the same port
            listeners=IN://:1                                          | IN has no security protocol
            listeners=C://:1,SSL://:2 controller.listener.names=C      | C has no security protocol
            listener.security.protocol.map=IN:TLS                      | PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
            listeners=PLAINTEXT://:1 advertised.listeners=SSL://k:1    | the names in listeners
            listeners=PLAINTEXT://:1 advertised.listeners=PLAINTEXT://0.0.0.0:1 | 0.0.0.0 is not
            advertised.listeners=PLAINTEXT://k:1,SSL://k:2             | one address
            listeners=PLAINTEXT://:1 inter.broker.listener.name=IN     | at the listener IN
            inter.broker.listener.name=SSL security.inter.broker.protocol=SSL | one of them
            listeners=SSL://:1                                         | needs a certificate
            listeners=SSL://:1 tls=off                                 | contradict
            listeners=SSL://:1 tls=auto tls.required=false             | contradict
            listeners=PLAINTEXT://:1 tls=auto                          | no listener is SSL
            listeners=PLAINTEXT://:1 authentication=required           | PLAINTEXT, but authentication is required
            listeners=SASL_PLAINTEXT://:1 authentication=off           | but authentication is off
            listeners=SASL_PLAINTEXT://:1 sasl.enabled.mechanisms=GSSAPI | SCRAM-SHA-256
            listeners=SASL_PLAINTEXT://:1 sasl.enabled.mechanisms=OAUTHBEARER | jwks.endpoint.url
            listeners=PLAINTEXT://:1 listener.name.plaintext.ssl.client.auth=required | cannot be obeyed
            listeners=SSL://:1 tls=auto listener.name.sll.ssl.client.auth=required | listener.name.sll.ssl.client.auth cannot be obeyed
            listeners=SSL://:1 tls=auto listener.name.ssl.ssl.client.auth=required | needs ssl.truststore.location
            host=0.0.0.0                                               | without logins
            """)
    void whatDoesNotFitIsRefused(String settings, String message) {
        assertThatThrownBy(() -> of(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listeners=PLAINTEXT://:1                                   | can read and delete everything
            advertised.listeners=PLAINTEXT://k:1 host=0.0.0.0          | can read and delete everything
            listeners=SSL://:1 tls=auto                                | can read and delete everything
            listeners=PLAINTEXT://:1 authorization=acl                 | User:ANONYMOUS
            listeners=PLAINTEXT://127.0.0.1:1 port=2                   | port=2 has no effect
            listeners=PLAINTEXT://127.0.0.1:1 host=0.0.0.0             | host=0.0.0.0 has no effect
            advertised.listeners=PLAINTEXT://k:1 advertised.host=l     | advertised.host=l has no effect
            listeners=PLAINTEXT://127.0.0.1:1 ssl.keystore.location=k  | no effect for clients: ssl.keystore.location
            listeners=SASL_PLAINTEXT://:1 sasl.enabled.mechanisms=PLAIN | passwords or tokens without TLS
            listeners=SASL_SSL://:1 tls=auto ssl.client.auth=required  | listener.name.sasl_ssl.ssl.client.auth does
            """)
    void whatIsOpenOrHasNoEffectGetsAWarning(String settings, String warning) {
        assertThat(of(settings).warnings()).singleElement().asString().contains(warning);
    }

    @Test
    void aListenerCanHaveItsOwnCertificateAndMechanisms() {
        Listeners listeners =
                of(MIXED + "sasl.enabled.mechanisms=PLAIN listener.name.out.sasl.enabled.mechanisms=SCRAM-SHA-512"
                        + " listener.name.out.ssl.keystore.location=out.p12 listener.name.out.ssl.client.auth=required"
                        + " ssl.truststore.location=ca.pem");

        ListenerConfig out = listeners.all().get(1);
        assertThat(out.protocol()).isEqualTo(SecurityProtocol.SASL_SSL);
        assertThat(out.tls().own().orElseThrow().files()).containsExactly(Path.of("out.p12"));
        assertThat(out.tls().clientAuth()).isEqualTo(ClientAuth.REQUIRE);
        assertThat(out.sasl().mechanisms()).containsExactly("SCRAM-SHA-512");
        assertThat(listeners.first().tls().mode()).isEqualTo(TlsConfig.Mode.OFF);
        assertThat(listeners.security().hasLogins()).isTrue();
    }

    @Test
    void brokersNeedAKeyUnlessTheirListenerLetsThemDoEverything() {
        String cluster = " cluster.brokers=k:29092";

        assertThat(of(MIXED + cluster).needsClusterKey()).isFalse();
        for (String more : List.of("authorization=acl", "inter.broker.listener.name=OUT")) {
            assertThatThrownBy(() -> of(MIXED + more + cluster)).hasMessageContaining("new-cluster-key");
        }
    }

    @Test
    void theSettingsOfTlsApplyToBrokersWithAKeyAtAListenerWithoutTlsOrGetAWarning() {
        String withKey = MIXED + "cluster.brokers=k:29092 cluster.keystore.location=cluster.p12 ";
        String warning = "use TLS 1.3 with any of its cipher suites at port 29092";

        Listeners narrowed = of(withKey + "ssl.cipher.suites=TLS_AES_256_GCM_SHA384");

        assertThat(narrowed.interBroker().tls().offer().suites()).containsExactly("TLS_AES_256_GCM_SHA384");
        assertThat(narrowed.warnings()).noneMatch(line -> line.contains(warning));
        assertThat(of(withKey + "ssl.enabled.protocols=TLSv1.2").warnings()).anyMatch(line -> line.contains(warning));
    }

    @Test
    void aListenerWithoutAHostIsRegisteredWithTheHostThatBrokersUse() {
        BoundListeners bound = new BoundListeners(
                of(PLAIN + "advertised.listeners=IN://:29092,OUT://localhost:19092"),
                Map.of("IN", new InetSocketAddress(29092), "OUT", new InetSocketAddress(9092)));

        assertThat(bound.interBroker()).isEmpty();
        assertThat(bound.endpoints(InetSocketAddress.createUnresolved("kafka", 29092)))
                .containsExactly(new Endpoint("IN", "kafka", 29092), new Endpoint("OUT", "localhost", 19092));
    }

    @Test
    void anEndpointIsReadAsItIsWritten() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        List<String> hosts = List.of("kafka_1", "kafka-0.kafka.svc", "192.0.2.7", "::1", "2001:db8::7", "fe80::1%eth0");
        for (int i = 0; i < 50; i++) {
            Endpoint endpoint =
                    new Endpoint("PLAINTEXT", hosts.get(random.nextInt(hosts.size())), random.nextInt(65_536));

            assertThat(of("advertised.listeners=" + endpoint).first().advertised())
                    .as("seed %d", seed)
                    .isEqualTo(new AdvertisedAddress(endpoint.host, endpoint.port));
        }
    }

    @Test
    void theLimitOfALoginIsThatOfItsMechanismOrElseOfItsListenerOrElseOfTheBroker() {
        Listeners listeners = of(TWO + "listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT"
                + " connections.max.reauth.ms=1h listener.name.out.connections.max.reauth.ms=2000"
                + " listener.name.out.scram-sha-512.connections.max.reauth.ms=3s"
                + " listener.name.out.plain.connections.max.reauth.ms=-1");

        assertThat(listeners.first().sasl().maxReauthMs().values()).containsOnly(3_600_000L);
        assertThat(listeners.all().get(1).sasl().maxReauthMs())
                .isEqualTo(Map.of("PLAIN", 0L, "SCRAM-SHA-256", 2000L, "SCRAM-SHA-512", 3000L, "OAUTHBEARER", 2000L));
    }
}

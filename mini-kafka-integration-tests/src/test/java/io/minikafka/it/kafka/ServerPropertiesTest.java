package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.StablePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker processes start with what people have for Apache Kafka: a file as in its release, and variables as for its image. */
@Tag("process")
@Tag("black-box")
final class ServerPropertiesTest {
    private static final String SHARED = """
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL
            inter.broker.listener.name=PLAINTEXT
            num.network.threads=1
            num.io.threads=8
            socket.send.buffer.bytes=102400
            num.partitions=1
            offsets.topic.num.partitions=1
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.replication.factor=1
            log.retention.hours=2
            """;

    @TempDir
    Path folder;

    private final List<Integer> ports = new ArrayList<>();

    private int freePort() {
        int port = StablePort.bind(0, address -> {
            try (ServerSocket socket = new ServerSocket(address.getPort(), 1, address.getAddress())) {
                return ports.contains(socket.getLocalPort()) ? null : socket.getLocalPort();
            }
        });
        ports.add(port);
        return port;
    }

    private BrokerProcess launch(String name, String settings, String... variables) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".properties"), SHARED + "log.dirs=" + folder.resolve(name) + "\n" + settings);
        List<String> env = new ArrayList<>(List.of("env"));
        env.addAll(List.of(variables));
        return BrokerProcess.launch(env, BrokerProcess.classPathAndMain(), folder, List.of(file.toString()));
    }

    private static TopicDescription describe(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
    }

    @Test
    void aFileAndVariablesStartABroker() throws Exception {
        int port = freePort();
        String settings = """
                process.roles=broker,controller
                node.id=1
                controller.quorum.bootstrap.servers=localhost:%2$d
                listeners=PLAINTEXT://${env:BIND}:%1$d,CONTROLLER://127.0.0.1:%2$d
                advertised.listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://localhost:%2$d
                offsets.topic.replication.factor=1
                """.formatted(port, freePort());

        try (BrokerProcess broker = launch(
                "server",
                settings,
                "BIND=127.0.0.1",
                "KAFKA_NUM_PARTITIONS=4",
                "KAFKA_HOME=/opt/kafka",
                "MINI_KAFKA_PORT=tcp://10.0.0.1:9092")) {
            broker.awaitReady();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
                admin.createTopics(List.of(new NewTopic("orders", Optional.empty(), Optional.empty())))
                        .all()
                        .get();
                ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");

                assertThat(describe(admin, "orders").partitions()).hasSize(4);
                assertThat(admin.describeConfigs(List.of(orders))
                                .all()
                                .get()
                                .get(orders)
                                .get("retention.ms")
                                .value())
                        .isEqualTo("7200000");
            }
            try (MiniKafkaAdmin own = new MiniKafkaAdmin(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
                assertThat(own.describeBrokerConfigs().join())
                        .extracting(entry -> entry.name() + "=" + entry.value())
                        .containsOnlyOnce("log.retention.hours=2", "node.id=1", "process.roles=broker,controller");
            }
            assertThat(broker.err())
                    .containsOnlyOnce(
                            ": num.io.threads, share.coordinator.state.topic.replication.factor, socket.send.buffer.bytes")
                    .contains("num.partitions=4 from KAFKA_NUM_PARTITIONS overrides num.partitions=1 from " + folder)
                    .contains("KAFKA_HOME", "MINI_KAFKA_PORT");
        }
    }

    @Test
    void theUsersOfBitnamisVariablesLogInAndNobodyElseIsServed() throws Exception {
        int port = freePort();
        List<String> variables = List.of(
                "env",
                "KAFKA_CFG_NODE_ID=0",
                "KAFKA_CFG_LOG_DIRS=" + folder.resolve("bitnami"),
                "KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://127.0.0.1:" + port,
                "KAFKA_CLIENT_USERS=app",
                "KAFKA_CLIENT_PASSWORDS=short");

        try (BrokerProcess broker =
                BrokerProcess.launch(variables, BrokerProcess.classPathAndMain(), folder, List.of())) {
            broker.awaitReady();
            ListenerClients clients = ListenerClients.at(port);

            assertThat(clients.withPlain("SASL_PLAINTEXT", "app", "short").brokers())
                    .hasSize(1);
            assertThat(clients.withScram("SASL_PLAINTEXT", "app", "short").brokers())
                    .hasSize(1);
            assertThatThrownBy(clients.withScram("SASL_PLAINTEXT", "app", "wrong")::brokers)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
            try (RawClient stranger = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                assertThat(stranger.call("metadata", "{}").message()).contains("log in");
            }
            assertThat(broker.err()).doesNotContain("short");
        }
    }

    @Test
    void theUsersOfAJaasFileLogIn() throws Exception {
        int port = freePort();
        Path jaas = Files.writeString(
                folder.resolve("jaas.conf"),
                "KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"hers\"; };");
        String settings = """
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%d
                listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT
                sasl.enabled.mechanisms=PLAIN
                """.formatted(port);

        try (BrokerProcess broker =
                launch("jaas", settings, "JAVA_TOOL_OPTIONS=-Djava.security.auth.login.config=" + jaas)) {
            broker.awaitReady();

            assertThat(ListenerClients.at(port)
                            .withPlain("SASL_PLAINTEXT", "ann", "hers")
                            .brokers())
                    .hasSize(1);
        }
    }

    @Test
    void theOffsetsGetTheirOwnNumberOfReplicas() throws Exception {
        int port = freePort();
        int controllerPort = freePort();
        String cluster = """
                controller.quorum.voters=1@127.0.0.1:%d
                default.replication.factor=1
                offsets.topic.replication.factor=2
                cluster.joinable=true
                """.formatted(controllerPort);
        String first = """
                process.roles=broker,controller
                listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                """.formatted(port, controllerPort);
        String second = "process.roles=broker\nlisteners=PLAINTEXT://127.0.0.1:" + freePort();

        try (BrokerProcess one = launch("one", cluster + first, "KAFKA_NODE_ID=1");
                BrokerProcess two = launch("two", cluster + second, "KAFKA_NODE_ID=2")) {
            one.awaitReady();
            two.awaitReady();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(() -> assertThat(describe(admin, "__consumer_offsets")
                                        .partitions()
                                        .get(0)
                                        .isr())
                                .hasSize(2));
            }
        }
    }
}

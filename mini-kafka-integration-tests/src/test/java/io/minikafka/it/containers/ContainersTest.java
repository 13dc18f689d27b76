package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Dockerfile, the compose files and the StatefulSet work as docs/containers.md says. Skipped without user namespaces. */
@Timeout(600)
final class ContainersTest {
    private static final String ALL_READ = "each record once";
    private static final int STOPPED_BY_SIGTERM = 143;

    private static Image image;

    @TempDir
    private Path folder;

    private Engine engine;

    @BeforeAll
    static void buildTheImage(@TempDir Path root) throws IOException, InterruptedException {
        Engine.missing(root).ifPresent(why -> abort("this machine has no namespaces for containers: " + why));
        image = Image.build(root);
    }

    @BeforeEach
    void startTheEngine() throws IOException {
        engine = new Engine(image, folder);
    }

    @AfterEach
    void stopIt() {
        engine.close();
    }

    private Clients clients() throws IOException {
        return new Clients(engine, folder.resolve("clients.log"));
    }

    @Test
    void withoutVariablesItIsBrokerOneWithItsDataInTheVolume() throws Exception {
        Container broker = run(Map.of(), Map.of("/data", "mine"), "--set", "advertised.host=127.0.0.1");

        assertThat(Engine.run(broker.exec(List.of("touch", "/opt/mini-kafka/file")))
                        .output())
                .contains("Read-only");
        assertThat(Engine.run(broker.exec(List.of("mini-kafka", "topics", "create", "orders")))
                        .status())
                .isZero();
        assertThat(broker.stop()).isEqualTo(STOPPED_BY_SIGTERM);
        assertThat(broker.log()).contains("mini-kafka ready: broker 1 at 0.0.0.0:9092", "data in /data,");
        assertThat(engine.volume("mine").resolve("orders-0")).isDirectory();
    }

    @Test
    void theProbeWorksWithTlsAndLoginsAndAMountedFileGoesOverTheDefaults() throws Exception {
        Files.writeString(engine.volume("config").resolve("server.properties"), "node.id=7\nlog.dirs=/logs\n");

        Container broker = run(
                Map.of("MINI_KAFKA_PORT", "9443", "KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseParallelGC"),
                Map.of("/mnt/shared/config", "config", "/logs", "logs"),
                "--secure");

        assertThat(Engine.run(broker.exec(List.of("container-health.sh", "in-sync"))))
                .isEqualTo(new Engine.Ran(0, "{\"status\":\"in sync\"}"));
        await().atMost(Container.DEADLINE)
                .untilAsserted(
                        () -> assertThat(broker.log()).contains("mini-kafka ready: broker 7 ", "data in /logs,"));
    }

    @Test
    void theVariablesAndTheVolumeOfBitnamisImageGiveABrokerWithLoginsAndItsDataThere() throws Exception {
        Path config = Files.createDirectory(engine.volume("bitnami").resolve("config"));
        Files.writeString(
                config.resolve("kafka_jaas.conf"),
                "KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required user_app=\"its\"; };");
        Files.writeString(config.resolve("app"), "sasl.mechanism=PLAIN\nuser=app\npassword=its\n");

        Container broker = run(
                Map.of("KAFKA_CFG_NODE_ID", "0", "KAFKA_CFG_LISTENERS", "SASL_PLAINTEXT://:9094"),
                Map.of("/bitnami/kafka", "bitnami"));

        String create = "mini-kafka topics create orders -b 127.0.0.1:9094";
        assertThat(Engine.run(broker.exec(List.of("sh", "-c", create))).status())
                .isEqualTo(1);
        assertThat(Engine.run(broker.exec(List.of("sh", "-c", create + " --command-config /bitnami/kafka/config/app"))))
                .satisfies(ran -> assertThat(ran.status()).as(ran.output()).isZero());
        assertThat(engine.volume("bitnami").resolve("data/orders-0")).isDirectory();
    }

    @Test
    void aNewVolumeDoesNotHideTheDataThatTheContainerHas() throws Exception {
        run(Map.of("KAFKA_ZOOKEEPER_CONNECT", "unused", "KAFKA_PORT", "9094"), Map.of())
                .stop();

        Container refused = start(Map.of(), Map.of("/bitnami/kafka", "new"));

        assertThat(refused.process().waitFor()).isEqualTo(2);
        assertThat(refused.log()).contains("/data has the data of a broker, which would be left behind");
    }

    @Test
    void theJarAtItsFormerPathStartsABrokerOfACluster() throws Exception {
        Container container = run(Map.of(), Map.of());
        String command =
                "java -Xmx128m -Djava.io.tmpdir=/var/tmp -jar /opt/mini-kafka/mini-kafka-broker.jar --broker-id 2"
                        + " --port 9095 --cluster 127.0.0.1:9095 --data-dir /var/tmp/second >/var/tmp/log 2>&1 &"
                        + " until grep -q 'mini-kafka ready' /var/tmp/log || ! kill -0 $!; do sleep 0.1; done;"
                        + " kill $!; wait; cat /var/tmp/log";

        assertThat(Engine.run(container.exec(List.of("sh", "-c", command))).output())
                .contains("mini-kafka ready: broker 2");
    }

    /** As {@code docker run --read-only}; returns when the container is healthy. */
    private Container run(Map<String, String> environment, Map<String, String> volumes, String... arguments)
            throws IOException {
        Container broker = start(environment, volumes, arguments);
        broker.awaitHealthy(image.healthCheck);
        return broker;
    }

    private Container start(Map<String, String> environment, Map<String, String> volumes, String... arguments)
            throws IOException {
        Map<String, String> mounts = ComposeService.anonymousVolumes("broker", image);
        mounts.putAll(volumes);
        return engine.start(new ContainerSpec("broker", environment, mounts, List.of(arguments)));
    }

    @Test
    void oneBrokerServesTheHostAndOtherContainers() throws Exception {
        assertServesBothSides("compose.yaml", "localhost:9092", "kafka:19092");

        assertThat(engine.volume("data").resolve("from-host-0")).isDirectory();
    }

    @Test
    void threeBrokersServeTheHostAndOtherContainers() throws Exception {
        assertServesBothSides(
                "compose-cluster.yaml",
                "localhost:9092,localhost:9093,localhost:9094",
                "kafka-1:19092,kafka-2:19092,kafka-3:19092");
    }

    /** The broker unpacks a native library for each of the two compressions. */
    private void assertServesBothSides(String file, String forHost, String forContainers) throws IOException {
        List<ComposeService> services = ComposeService.read(file, image);
        List<Container> brokers = new ArrayList<>();
        for (ComposeService service : services) {
            brokers.add(engine.start(service.spec()));
        }
        try (Clients clients = clients()) {
            for (int i = 0; i < services.size(); i++) {
                ComposeService service = services.get(i);
                brokers.get(i).awaitHealthy(service.healthCheck());
                clients.ask(
                        "publish " + service.hostPort() + " " + brokers.get(i).address() + " " + service.port());
            }

            assertThat(clients.ask("write " + forHost + " from-host snappy")).isEqualTo(forHost);
            assertThat(clients.ask("read")).isEqualTo(ALL_READ);
            assertThat(clients.ask("write " + forContainers + " from-containers zstd"))
                    .isEqualTo(forContainers);
            assertThat(clients.ask("read")).isEqualTo(ALL_READ);
        }
    }

    @Test
    void theStatefulSetStartsAndARollingRestartAtNewAddressesFailsNoWrite() throws Exception {
        StatefulSet set = StatefulSet.read();
        assertThat(set.set().at("/spec/podManagementPolicy").asText()).isEqualTo("Parallel");
        assertThat(set.headlessService().at("/spec/publishNotReadyAddresses").asBoolean())
                .isTrue();
        assertThat(set.set().at("/spec/template/spec/securityContext/fsGroup").asText())
                .isEqualTo(image.user);
        List<Container> pods = startWithTheFirstAhead(set);
        String all = IntStream.range(0, set.replicas())
                .mapToObj(index -> set.pod(index).host() + ":" + set.port("clients"))
                .collect(Collectors.joining(","));

        try (Clients clients = clients()) {
            pods.forEach(pod -> pod.awaitSuccess(engine.onHost(set.probe("readinessProbe", pod))));
            assertThat(clients.ask("write " + all + " orders lz4")).isEqualTo(all);
            for (int index = set.replicas() - 1; index >= 0; index--) {
                clients.ask("progress");
                assertThat(pods.get(index).stop()).isEqualTo(STOPPED_BY_SIGTERM);
                clients.ask("progress"); // the other two are enough, so the one before was in sync
                Container next = engine.start(set.pod(index));
                next.awaitSuccess(engine.onHost(set.probe("readinessProbe", next)));
            }
            clients.ask("progress");

            assertThat(clients.ask("read")).isEqualTo(ALL_READ);
        }
        for (String line : pods.get(0).log().lines().toList()) {
            assertThat(RawClient.JSON.readTree(line).has("message")).as(line).isTrue();
        }
    }

    /** The first pod is alive before the names of the others exist, and says that it waits for them. */
    private List<Container> startWithTheFirstAhead(StatefulSet set) throws IOException {
        Container first = engine.start(set.pod(0));
        first.awaitSuccess(engine.onHost(set.probe("livenessProbe", first)));
        await().atMost(Container.DEADLINE)
                .untilAsserted(() -> assertThat(Engine.run(engine.onHost(set.probe("readinessProbe", first)))
                                .output())
                        .contains("503", set.pod(1).host(), set.pod(2).host()));
        List<Container> pods = new ArrayList<>(List.of(first));
        for (int index = 1; index < set.replicas(); index++) {
            pods.add(engine.start(set.pod(index)));
        }
        return pods;
    }
}

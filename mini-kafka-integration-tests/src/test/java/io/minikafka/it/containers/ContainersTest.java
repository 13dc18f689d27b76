package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.Executable;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The Dockerfile, the compose files and the StatefulSet work as docs/operate/containers.md says. */
@Tag("container")
@Timeout(600)
@Tag("black-box")
final class ContainersTest {
    private static final String ALL_READ = "each record once";
    private static final int STOPPED_BY_SIGTERM = 143;

    @RegisterExtension
    private static final BuiltImage IMAGE = new BuiltImage();

    @TempDir
    private Path folder;

    private Engine engine;

    @BeforeEach
    void startTheEngine() throws IOException {
        engine = new Engine(IMAGE, folder);
    }

    @AfterEach
    void stopIt() throws IOException {
        engine.close();
    }

    private Clients clients() throws IOException {
        return new Clients(engine, folder.resolve("clients.log"));
    }

    @Test
    void withoutVariablesItIsBrokerOneWithItsDataInTheVolume() throws Exception {
        Container broker = run(
                Map.of(),
                Map.of("/data", "mine"),
                "--set",
                "protected.mode=false",
                "--set",
                "advertised.host=127.0.0.1");

        assertThat(Engine.run(broker.exec(List.of("touch", "/opt/mini-kafka/file")))
                        .output())
                .contains("Read-only");
        assertThat(Engine.run(broker.exec(List.of("mini-kafka", "topics", "create", "orders")))
                        .status())
                .isZero();
        assertThat(broker.stop()).isEqualTo(STOPPED_BY_SIGTERM);
        assertThat(broker.log())
                .contains("mini-kafka ready: broker 1 at 0.0.0.0:9092", "data in /data,")
                .doesNotContain("Others");
        assertThat(engine.directoriesIn("mine")).contains("orders-0");
    }

    @Test
    @Tag("java-only")
    void theBrokerAndTheCommandLineStartFromTheArchivesOfTheImage() throws Exception {
        String log = "MINI_KAFKA_OPTS=-Xlog:class+load";

        assertThat(ended("env", log + " -XX:MaxRAM=4g", "container-start.sh", "--version")
                        .output())
                .contains("io.minikafka.broker.Main source: shared objects file");
        assertThat(ended("env", log, "mini-kafka", "--version").output())
                .contains("io.minikafka.cli.Main source: shared objects file");
    }

    /** A property that allows {@code sun.misc.Unsafe} would make Netty run other buffer code than it does in the tests. */
    @Test
    @Tag("java-only")
    void nettyRunsAsItDoesOutsideTheImage() throws Exception {
        for (String program : List.of("container-start.sh", "mini-kafka")) {
            assertThat(ended("env", "MINI_KAFKA_OPTS=-XshowSettings:properties", program, "--version")
                            .output())
                    .contains("java.io.tmpdir = /var/tmp")
                    .doesNotContainIgnoringCase("unsafe");
        }
    }

    @Test
    @Tag("java-only")
    void theHeapOfALargeContainerIsHalfOfItsMemory() throws Exception {
        String options = "MINI_KAFKA_OPTS=-XX:MaxRAM=128g -XX:+PrintCommandLineFlags";

        assertThat(ended("env", options, "container-start.sh", "--version").output())
                .contains("-XX:MaxHeapSize=" + (64L << 30) + " ", "\nmini-kafka ");
    }

    @Test
    void theMemoryIsEnoughForBatchesOfNearlyAnEighthOfTheContainer() throws Exception {
        Files.writeString(engine.volume("limits").resolve("memory.max"), (256 << 20) + "\n");
        Map<String, String> mounts = Map.of("/data", "mine", "/sys/fs/cgroup", "limits");

        Container broker = run(open(), mounts, "--set", "message.max.bytes=" + (30 << 20));

        assertThat(broker.stop()).isEqualTo(STOPPED_BY_SIGTERM);
        assertThat(broker.log()).doesNotContain("memory is enough for");
    }

    @Test
    void anotherUserHasTheVolumesAndRunsCommandsThatWriteFiles() throws Exception {
        Map<String, String> mounts = ComposeService.anonymousVolumes("broker", IMAGE);
        List<String> others = List.of("/var/lib/kafka", "/bitnami", "/kafka");
        others.forEach(path -> mounts.put(path, path.replace('/', '_')));
        ContainerSpec spec = new ContainerSpec("broker", Map.of(), mounts, List.of("--secure", "--data-dir", "/data"));
        Container broker = engine.start(spec, "12345:0");
        broker.awaitHealthy(IMAGE.healthCheck());

        succeeds(broker, "for d in /var/lib/kafka/data /bitnami/kafka/data /kafka; do mkdir $d/new || exit; done");
        succeeds(
                broker,
                "mini-kafka login -y --data-dir /data && kafka-topics --bootstrap-server 127.0.0.1:9092 --create --topic orders");
        for (String codec : List.of("zstd", "snappy", "lz4")) {
            succeeds(
                    broker,
                    "echo " + codec.repeat(50) + " | mini-kafka produce orders --set compression.type=" + codec);
        }

        assertThat(succeeds(broker, "mini-kafka consume orders"))
                .contains("zstdzstd", "snappysnappy", "lz4lz4")
                .doesNotContain("WARNING");
        assertThat(broker.log()).doesNotContain("WARNING");
    }

    @Test
    @Tag("java-only")
    void optionsThatDoNotFitTheArchiveCauseNoMessage() throws Exception {
        for (String option : List.of("-Xshare:off", "-XX:-UseCompressedOops", "-XX:+UseZGC -Xmx256m")) {
            assertThat(ended("env", "KAFKA_OPTS=" + option, "container-start.sh", "--version")
                            .output())
                    .startsWith("mini-kafka ")
                    .hasLineCount(1);
        }
    }

    @Test
    void theProbeWorksWithTlsAndLoginsAndAMountedFileGoesOverTheDefaults() throws Exception {
        Files.writeString(engine.volume("config").resolve("server.properties"), "node.id=7\nlog.dirs=/logs\n");
        engine.volume("logs"); // the image has no /logs, so a new volume would belong to root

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
        assertThat(engine.directoriesIn("bitnami")).contains("data/orders-0");
    }

    @Test
    void aNewVolumeDoesNotHideTheDataThatTheContainerHas() throws Exception {
        run(open("KAFKA_ZOOKEEPER_CONNECT", "unused", "KAFKA_PORT", "9094"), Map.of())
                .stop();

        Container refused = start(open(), Map.of("/bitnami/kafka", "new"));

        assertThat(refused.process().waitFor()).isEqualTo(2);
        assertThat(refused.log()).contains("/data has the data of a broker, which would be left behind");
    }

    @Test
    @Tag("java-only")
    void theJarAtItsFormerPathStartsABrokerOfACluster() throws Exception {
        Container container = run(open(), Map.of());
        String command =
                "java -Xmx128m -Djava.io.tmpdir=/var/tmp -jar /opt/mini-kafka/mini-kafka-broker.jar --broker-id 2"
                        + " --port 9095 --cluster 127.0.0.1:9095 --data-dir /var/tmp/second >/var/tmp/log 2>&1 &"
                        + " until grep -q 'mini-kafka ready' /var/tmp/log || ! kill -0 $!; do sleep 0.1; done;"
                        + " kill $!; wait; cat /var/tmp/log";

        assertThat(Engine.run(container.exec(List.of("sh", "-c", command))).output())
                .contains("mini-kafka ready: broker 2");
    }

    @Test
    void itRunsACommandInPlaceOfTheBroker() throws Exception {
        Path script = Files.writeString(engine.volume("scripts").resolve("init"), "#!/bin/sh\necho \"$1\"; exit 7\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThat(ended("/scripts/init", "two words")).isEqualTo(new Engine.Ran(7, "two words\n"));
        assertThat(ended("/bin/sh", "-c", "exit 3").status()).isEqualTo(3);
        assertThat(ended("ls", "/opt/mini-kafka/licenses").output()).contains("apache-2.0.txt");
        assertThat(ended("mini-kafka", "help").output())
                .startsWith(
                        Executable.file().isEmpty() ? "Usage: mini-kafka COMMAND" : "Usage: mini-kafka [-hV] COMMAND");
        assertThat(ended("dump-log", "--help").output()).contains("Usage:", "dump-log");
    }

    @Test
    void theStartCommandsOfOtherImagesRunTheBroker() throws Exception {
        for (String start : List.of(
                "/etc/kafka/docker/run",
                "/etc/confluent/docker/run",
                "/opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh",
                "start-kafka.sh",
                "/opt/kafka/bin/kafka-server-start.sh")) {
            assertThat(ended((start + " --help").split(" ", -1)).output())
                    .as(start)
                    .startsWith("Usage: mini-kafka broker");
        }
    }

    @Test
    void itFindsJavaIfThePathWasReplaced() throws Exception {
        awaitLog(start(Map.of("PATH", "/usr/bin"), Map.of(), "--help"), "Usage: mini-kafka broker");
    }

    @Test
    void anExecutableSettingsFileIsNoCommand() throws Exception {
        Path file = Files.writeString(engine.volume("config").resolve("broker.conf"), "# mine\nnode.id=7\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();

        awaitLog(start(open(), Map.of("/config", "config"), "/config/broker.conf"), "mini-kafka ready: broker 7 ");
    }

    /** The module learns the published port after the start, so the container waits for a script that has the port. */
    @Test
    void theKafkaModuleOfTestcontainersStartsIt() throws Exception {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw",
                "KAFKA_NODE_ID", "1",
                "KAFKA_PROCESS_ROLES", "broker,controller",
                "KAFKA_LISTENERS", "PLAINTEXT://0.0.0.0:9092,BROKER://0.0.0.0:9093,CONTROLLER://0.0.0.0:9094",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "BROKER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "KAFKA_INTER_BROKER_LISTENER_NAME", "BROKER",
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:9094",
                "KAFKA_LOG_FLUSH_INTERVAL_MESSAGES", Long.toString(Long.MAX_VALUE),
                "KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"));
        for (String name : List.of(
                "OFFSETS_TOPIC_REPLICATION_FACTOR",
                "OFFSETS_TOPIC_NUM_PARTITIONS",
                "TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
                "TRANSACTION_STATE_LOG_MIN_ISR")) {
            variables.put("KAFKA_" + name, "1");
        }
        String waiting = "until [ -f /tmp/starter.sh ]; do sleep 0.1; done; /tmp/starter.sh";
        Container broker = start(variables, Map.of("/tmp", "tmp"), "sh", "-c", waiting);
        Path script = Files.writeString(engine.volume("tmp").resolve("copying"), """
                #!/bin/bash
                export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:32768,BROKER://broker:9093
                /etc/kafka/docker/run
                """);
        assertThat(script.toFile().setExecutable(true, false)).isTrue(); // the image's user does not own it
        Files.move(script, script.resolveSibling("starter.sh"));

        awaitLog(broker, "Transitioning from RECOVERY to RUNNING");

        try (Clients clients = clients()) {
            clients.ask("publish 32768 " + broker.address() + " 9092");
            assertThat(clients.ask("write localhost:32768 orders lz4")).isEqualTo("localhost:32768");
            assertThat(clients.ask("read")).isEqualTo(ALL_READ);
        }
    }

    /** The modules for Go and Python call the parts of Confluent's start command, and go on if one is missing. */
    @Test
    void thePartsOfConfluentsStartCommandStartIt() throws Exception {
        String script = "cd /etc/confluent/docker; . ./bash-config; ./configure; ./launch";

        awaitLog(start(open(), Map.of(), "sh", "-c", script), "[KafkaServer id=1] started");
    }

    @Test
    void theUsualHealthChecksPassWhateverOptionsTheBrokersJavaHas() throws Exception {
        Container broker = run(open("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC"), Map.of());

        assertThat(succeeds(broker, "/opt/kafka/bin/kafka-topics.sh --bootstrap-server broker:9092 --describe"))
                .doesNotContain("Picked up");
        assertThat(succeeds(broker, "/bin/kafka-broker-api-versions --bootstrap-server=PLAINTEXT://localhost:9092"))
                .contains("\"brokerId\":1");
        String id = succeeds(broker, "/opt/bitnami/kafka/bin/kafka-cluster.sh cluster-id -b :9092");
        assertThat(broker.log())
                .contains("of cluster " + id.replace("Cluster ID: ", "").strip() + " at");
        succeeds(broker, "cub kafka-ready -b localhost:9092 1 60 && nc -z localhost 9092 && nc -vz -w 30 broker 9092");
        assertThat(shell(broker, "cub kafka-ready -b localhost:9092 2 1").status())
                .isEqualTo(1);
        assertThat(shell(broker, "nc -z localhost 9093").status()).isEqualTo(1);
        assertThat(succeeds(broker, "kafka-storage random-uuid")).matches("\\w[\\w-]{21}\n");
    }

    @Test
    void theUsualHealthChecksFailWhileTheBrokerWaitsForItsCluster() throws Exception {
        Files.writeString(engine.volume("config").resolve("client"), "default.api.timeout.ms=1000\n");
        Container broker = start(
                open("MINI_KAFKA_CLUSTER_BROKERS", "broker:9092,10.0.0.8:9092,10.0.0.9:9092"),
                Map.of("/config", "config"));
        broker.awaitHealthy(List.of("container-health.sh", "live"));

        String options = " --bootstrap-server localhost:9092 --command-config /config/client";
        for (String check : List.of(
                "kafka-topics --list" + options,
                "kafka-topics --describe" + options,
                "kafka-broker-api-versions" + options,
                "kafka-cluster cluster-id" + options,
                "cub kafka-ready -b localhost:9092 1 1",
                "nc -z localhost 9092",
                "nc -z broker 9092")) {
            Engine.Ran ran = shell(broker, check);
            assertThat(ran.status()).as("%s: %s", check, ran.output()).isNotIn(0, 2, 127);
        }
    }

    @Test
    void anInitServiceWaitsForTheBrokerAndManagesTopicsWithALogin() throws Exception {
        String module = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
        Files.writeString(
                engine.volume("config").resolve("client"),
                "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=" + module
                        + "username=\"app\" password=\"its\";\n");
        String script = """
                topics() { kafka-topics.sh --bootstrap-server 10.0.0.3:9092 --command-config /config/client "$@"; }
                topics --create --if-not-exists --topic orders --partitions 3 --replication-factor 1 --config retention.ms=1234567
                topics --create --topic old
                topics --delete --topic old
                topics --delete --topic old --if-exists
                topics --describe --topic orders
                echo "listed: $(topics --list --exclude-internal)."
                topics --create --topic orders || echo "it exists"
                topics --describe --topic old || echo "it is gone"
                kafka-topics.sh --bootstrap-server 10.0.0.3:9092 --list || echo "no login"
                """;
        Map<String, String> mounts = ComposeService.anonymousVolumes("init", IMAGE);
        mounts.put("/config", "config");
        Container init = engine.start(new ContainerSpec("init", Map.of(), mounts, List.of("bash", "-ec", script)));
        start(
                Map.of(
                        "KAFKA_CFG_LISTENERS", "SASL_PLAINTEXT://:9092",
                        "KAFKA_CLIENT_USERS", "app",
                        "KAFKA_CLIENT_PASSWORDS", "its"),
                Map.of());

        assertThat(init.process().waitFor()).as(init.log()).isZero();
        assertThat(init.log())
                .contains("orders: 3 partitions", "1234567", "listed: orders.", "it exists", "it is gone", "no login");
    }

    @Test
    void theToolsRefuseWhatTheyCannotDoAndNameTheCommandForIt() throws Exception {
        Map<String, String> advice = Map.of(
                "kafka-topics --bootstrap-server :9092 --alter --topic a --partitions 2", "mini-kafka topics",
                "kafka-topics --bootstrap-server :9092 --describe --under-replicated-partitions", "mini-kafka topics",
                "kafka-topics --bootstrap-server :9092 --delete --topic a.*", "mini-kafka topics",
                "kafka-topics --zookeeper zookeeper:2181 --list", "--bootstrap-server",
                "kafka-cluster unregister --id 1", "mini-kafka cluster",
                "kafka-storage format --add-scram x", "mini-kafka users",
                "kafka-acls.sh --list", "mini-kafka acls",
                "cub sr-ready localhost 8081 1", "mini-kafka doctor",
                "nc localhost 2181", "nc -z");
        for (Map.Entry<String, String> each : advice.entrySet()) {
            Engine.Ran ran = ended(each.getKey().split(" ", -1));

            assertThat(ran.status()).as(each.getKey()).isEqualTo(2);
            assertThat(ran.output()).contains("is not supported", each.getValue());
        }
    }

    private static Engine.Ran shell(Container container, String command) throws IOException, InterruptedException {
        return Engine.run(container.exec(List.of("sh", "-c", command)));
    }

    /** Returns the output. */
    private static String succeeds(Container container, String command) throws IOException, InterruptedException {
        Engine.Ran ran = shell(container, command);
        assertThat(ran.status()).as("%s: %s", command, ran.output()).isZero();
        return ran.output();
    }

    private static void awaitLog(Container container, String text) throws IOException {
        await().atMost(Container.DEADLINE)
                .until(() -> !container.process().isAlive() || container.log().contains(text));
        assertThat(container.log()).contains(text);
    }

    /** The variables of a broker that may run without logins. */
    private static Map<String, String> open(String... namesAndValues) {
        Map<String, String> variables = new HashMap<>(Map.of("MINI_KAFKA_PROTECTED_MODE", "false"));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            variables.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return variables;
    }

    /** Runs a container with these arguments until it ends. */
    private Engine.Ran ended(String... arguments) throws IOException, InterruptedException {
        Container container = start(Map.of(), Map.of("/scripts", "scripts"), arguments);
        return new Engine.Ran(container.process().waitFor(), container.log());
    }

    /** As {@code docker run --read-only}; returns when the container is healthy. */
    private Container run(Map<String, String> environment, Map<String, String> volumes, String... arguments)
            throws IOException {
        Container broker = start(environment, volumes, arguments);
        broker.awaitHealthy(IMAGE.healthCheck());
        return broker;
    }

    private Container start(Map<String, String> environment, Map<String, String> volumes, String... arguments)
            throws IOException {
        Map<String, String> mounts = ComposeService.anonymousVolumes("broker", IMAGE);
        mounts.putAll(volumes);
        return engine.start(new ContainerSpec("broker", environment, mounts, List.of(arguments)));
    }

    @Test
    void oneBrokerServesTheHostAndOtherContainers() throws Exception {
        assertServesBothSides("compose.yaml", "localhost:9092", "kafka:19092");

        assertThat(engine.directoriesIn("data")).contains("from-host-0");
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
        List<ComposeService> services = ComposeService.read(file, IMAGE);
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
                .isEqualTo(IMAGE.user());
        List<Container> pods = startWithTheFirstAhead(set);
        String all = IntStream.range(0, set.replicas())
                .mapToObj(index -> set.pod(index).host() + ":" + set.port("clients"))
                .collect(Collectors.joining(","));

        try (Clients clients = clients()) {
            pods.forEach(pod -> pod.awaitSuccess(engine.onHost(set.probe("readinessProbe", pod))));
            assertServesHttpUnderItsOwnNamesOnly(pods.get(0));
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

    private static void assertServesHttpUnderItsOwnNamesOnly(Container pod) throws IOException, InterruptedException {
        String get = "curl -fsS http://localhost:9092/subjects -H Host:";
        for (String name : List.of("kafka", "kafka-brokers", "kafka-0.kafka-brokers")) {
            for (String domain :
                    List.of("", ".shop", ".shop.svc", ".shop.svc.cluster.local", ".shop.svc.cluster.local.")) {
                succeeds(pod, get + name + domain + ":9092");
            }
        }
        assertThat(shell(pod, get + "kafka.example:9092").output()).contains("403");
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

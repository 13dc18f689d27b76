package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.tls.KeyFiles;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings that the image gives a broker whose variables and mounts were written for another image of Kafka. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the image has the paths of Linux")
final class OtherImagesTest {
    private static final String SASL = """
            KAFKA_CFG_LISTENERS=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
            """;
    private static final String ZOOKEEPER = "KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181\n";

    @TempDir
    private Path root;

    @BeforeEach
    void mountWhatEachContainerHas() throws IOException {
        write("proc/self/mountinfo", "");
        mount("/", "/data", "/tmp", "/var/tmp", "/etc/hosts");
    }

    private void mount(String... points) throws IOException {
        for (String point : points) {
            Files.writeString(
                    root.resolve("proc/self/mountinfo"),
                    "30 20 8:1 /volume " + point + " rw - ext4 /dev/sda1 rw\n",
                    StandardOpenOption.APPEND);
        }
    }

    private Path write(String path, String content) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), content);
    }

    /** @param lines variables, one on each line or separated by {@code &} */
    private static Map<String, String> variables(String lines) {
        Map<String, String> variables = new HashMap<>();
        lines.replace('&', '\n')
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> variables.put(pair[0], pair[1]));
        return variables;
    }

    private CommandLineOptions parse(String lines, String... args) {
        Map<String, String> variables = variables(lines);
        variables.put(Image.VARIABLE, root.toString());
        return CommandLineOptions.parse(args, variables);
    }

    /** Of a container that may be open. */
    private BrokerConfig config(String lines, String... args) {
        return parse(
                        lines,
                        Stream.concat(Stream.of(args), Stream.of("--set", "protected.mode=false"))
                                .toArray(String[]::new))
                .config();
    }

    private static ListenerConfig listener(BrokerConfig config, String name) {
        return config.listeners().all().stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void withoutVariablesTheDefaultsOfTheImageOverrideOnlyTheFileOfConfig() throws IOException {
        String file = write("mine.properties", "broker.id=7\nhost=127.0.0.1\ndata.dir=data\n")
                .toString();
        Map<String, String> defaults = Map.of("broker.id", "1", "host", "0.0.0.0", "data.dir", root + "/data");

        assertThat(parse("").properties()).isEqualTo(defaults);
        assertThat(parse("", "--config", file).properties()).isEqualTo(defaults);
        assertThat(parse("", file).properties()).containsEntry("broker.id", "7").containsEntry("data.dir", "data");
        assertThat(parse("", "--ignore-environment").properties()).isEmpty();
    }

    @Test
    void withoutLoginsOrANamedListenerTheImageRefusesAndNamesTwoCommandsThatWork() {
        String refusal = catchThrowable(() -> parse("").config()).getMessage();

        List<BrokerConfig> ways = refusal.lines()
                .filter(line -> line.contains("docker run"))
                .map(line -> parse("", line.replaceFirst(".* mini-kafka ", "").split(" ", -1))
                        .config())
                .toList();

        assertThat(refusal).contains("without logins", "-p 127.0.0.1:9092:9092");
        assertThat(ways).map(config -> config.security().hasAcls()).containsExactly(false, true);
        assertThatThrownBy(() -> parse("KAFKA_ADVERTISED_HOST_NAME=kafka").config())
                .hasMessageContaining("without logins");
        for (String consent : List.of(
                "MINI_KAFKA_PROTECTED_MODE=false",
                "ALLOW_PLAINTEXT_LISTENER=yes",
                "KAFKA_LISTENERS=PLAINTEXT://:9092",
                "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092")) {
            assertThat(parse(consent).config().listeners().first().host())
                    .as(consent)
                    .isEqualTo("0.0.0.0");
        }
    }

    @Test
    void variablesWithBitnamisPrefixAreSettingsAlsoOutsideTheImage() throws IOException {
        Map<String, String> variables = variables("""
                KAFKA_CFG_NODE_ID=0
                KAFKA_CFG_LOG_RETENTION_MS=-1
                KAFKA_LOG_RETENTION_HOURS=1
                KAFKA_CFG_NUM_PARTITIONS=
                KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092
                KAFKA_CFG_LISTENER_NAME_SASL_PLAINTEXT_SASL_ENABLED_MECHANISMS=PLAIN
                KAFKA_CFG_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                KAFKA_CFG_SUPER_USERS_FILE=%s
                """.formatted(write("supers", "User:ann\n")));

        BrokerConfig config = CommandLineOptions.parse(new String[0], variables).config();

        assertThat(config.brokerId()).isZero();
        assertThat(config.topicDefaults()).containsEntry("retention.ms", "-1");
        assertThat(config.security().hasLogins() && config.security().hasAcls()).isTrue();
        assertThat(config.security().superUsers()).containsExactly("User:ann");
        assertThat(config.listeners().first().sasl().mechanisms()).containsExactly("PLAIN");
    }

    @Test
    void ofTwoVariablesForOneSettingTheOneAppliesThatAllImagesWouldTake() {
        assertThat(config("KAFKA_CFG_NODE_ID=0&KAFKA_NODE_ID=5").brokerId()).isEqualTo(5);
        assertThatThrownBy(() -> parse("KAFKA_CFG_LOG_CLEANUP_POLICY=compact&KAFKA_LOG_CLEANUP_POLICY=delete"))
                .hasMessageStartingWith(
                        "KAFKA_CFG_LOG_CLEANUP_POLICY and KAFKA_LOG_CLEANUP_POLICY have different values");
    }

    @Test
    void eachListenerGetsTheUsersThatBitnamiGivesIt() throws IOException {
        CommandLineOptions options = parse(SASL + """
                KAFKA_CLIENT_USERS=ann,bob
                KAFKA_CLIENT_PASSWORDS_FILE=%s
                KAFKA_INTER_BROKER_USER=peer
                KAFKA_INTER_BROKER_PASSWORD=hush3
                KAFKA_CONTROLLER_PASSWORD=hush4
                """.formatted(write("passwords", "hush1;hush2\n")));
        BrokerConfig config = options.config();

        assertThat(listener(config, "CLIENT").sasl().plainUsers().get("bob").value())
                .isEqualTo("hush2");
        assertThat(listener(config, "CLIENT").sasl().scramUsers()).containsOnlyKeys("ann", "bob");
        assertThat(listener(config, "CLIENT").sasl().mechanisms()).contains("PLAIN", "SCRAM-SHA-512");
        assertThat(listener(config, "INTERNAL").sasl().plainUsers()).containsOnlyKeys("ann", "bob", "peer");
        assertThat(listener(config, "CONTROLLER").sasl().plainUsers()).containsOnlyKeys("controller_user");
        assertThat(config.listeners().forControllers()).containsExactly(listener(config, "CONTROLLER"));
        assertThat(options.notes()).isEmpty();
    }

    @Test
    void nobodyGetsTheWellKnownDefaultPasswordAndAJaasFileReplacesTheUsers() throws IOException {
        assertThat(config(SASL).listeners().all())
                .allMatch(listener -> listener.sasl().plainUsers().isEmpty());

        write("bitnami/kafka/config/kafka_jaas.conf", "");

        assertThat(config(SASL + "KAFKA_CLIENT_PASSWORDS=hush")
                        .listeners()
                        .first()
                        .sasl()
                        .plainUsers())
                .isEmpty();
    }

    @Test
    void aUserWithTheNameAdminGetsNoPermissionsThatKafkaWouldNotGive() {
        String acls = SASL + """
                KAFKA_CFG_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                KAFKA_CLIENT_USERS=admin
                KAFKA_CLIENT_PASSWORDS=hush
                """;

        assertThatThrownBy(() -> config(acls))
                .hasMessageContaining("allowed: another name, or User:admin in super.users")
                .hasMessageContaining("is from KAFKA_CLIENT_PASSWORDS");
        assertThat(config(acls + "KAFKA_CFG_SUPER_USERS=User:admin").security().hasAcls())
                .isTrue();
    }

    @Test
    void bitnamisCertificatesAreFoundAndClientsNeedOneByDefault() throws IOException {
        String tls = "KAFKA_CFG_LISTENERS=SSL://:9092\nKAFKA_CERTIFICATE_PASSWORD=hush\n";
        Path keystore = write("opt/bitnami/kafka/config/certs/kafka.keystore.jks", "");
        write("opt/bitnami/kafka/config/certs/kafka.truststore.jks", "");
        Path certificate = write("bitnami/kafka/config/certs/kafka.keystore.pem", "");
        Path key = write("bitnami/kafka/config/certs/kafka.keystore.key", "");

        assertThat(config(tls).tls().own()).contains(new KeyFiles.Keystore(keystore, "PKCS12", "hush", "hush"));
        assertThat(config(tls).tls().clientAuth()).isEqualTo(ClientAuth.REQUIRE);
        assertThat(config(tls + "KAFKA_TLS_SSL_CLIENT_AUTH=requested").tls().clientAuth())
                .isEqualTo(ClientAuth.OPTIONAL);
        assertThat(config(tls + "KAFKA_TLS_TYPE=PEM&KAFKA_TLS_CLIENT_AUTH=none")
                        .tls()
                        .own())
                .contains(new KeyFiles.Pem(certificate, key, "hush"));
    }

    @Test
    void pemTextOverridesBitnamisMountedFiles() throws IOException {
        write("opt/bitnami/kafka/config/certs/kafka.truststore.jks", "");

        BrokerConfig config = config("KAFKA_CFG_LISTENERS=SSL://:9092&KAFKA_CFG_SSL_KEYSTORE_KEY=a"
                + "&KAFKA_CFG_SSL_KEYSTORE_CERTIFICATE_CHAIN=b&KAFKA_CFG_SSL_TRUSTSTORE_CERTIFICATES=c");

        assertThat(config.tls().own().orElseThrow().files()).isEmpty();
        assertThat(config.tls().trusted().orElseThrow().files()).isEmpty();
    }

    @Test
    void aVariableLimitsTheLoginsOfTheListenerSaslSsl() {
        BrokerConfig config = config("KAFKA_LISTENERS=SASL_SSL://:9092&KAFKA_SSL_KEYSTORE_FILENAME=a.jks"
                + "&KAFKA_LISTENER_NAME_SASL_SSL_CONNECTIONS_MAX_REAUTH_MS=1"
                + "&KAFKA_LISTENER_NAME_SASL_SSL_OAUTHBEARER_CONNECTIONS_MAX_REAUTH_MS=2");

        assertThat(config.listeners().first().sasl().maxReauthMs())
                .containsEntry("PLAIN", 1L)
                .containsEntry("OAUTHBEARER", 2L);
    }

    @Test
    void aListenerOfAnotherImageDemandsNoCertificateOfClients() {
        BrokerConfig config =
                config("KAFKA_LISTENERS=SSL://:9092&KAFKA_SSL_KEYSTORE_FILENAME=a.jks&KAFKA_CFG_NODE_ID=1");

        assertThat(config.tls().clientAuth()).isEqualTo(ClientAuth.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_CLIENT_USERS=ann&KAFKA_CLIENT_PASSWORDS=hush       | KAFKA_CLIENT_PASSWORDS asks for logins, but no listener
            KAFKA_BROKER_USER=ann&KAFKA_BROKER_PASSWORD=hush         | KAFKA_BROKER_PASSWORD asks for logins
            KAFKA_CLIENT_USERS=ann,bob&KAFKA_CLIENT_PASSWORDS=hush   | the number of names in KAFKA_CLIENT_USERS is 2
            KAFKA_CLIENT_PASSWORDS_FILE=/no/such/file                | KAFKA_CLIENT_PASSWORDS_FILE names a file that cannot be read
            ALLOW_PLAINTEXT_LISTENER=no                              | ALLOW_PLAINTEXT_LISTENER is "no", but no listener
            KAFKA_CFG_LISTENERS=SASL_SSL://:9092                     | there is no kafka.keystore.jks in
            KAFKA_CFG_LISTENERS=SSL://:9092&KAFKA_TLS_TYPE=P12       | KAFKA_TLS_TYPE is "P12"; allowed: JKS or PEM
            KAFKA_CFG_LISTNERS=SASL_SSL://:9092                      | did you mean KAFKA_CFG_LISTENERS?
            KAFKA_LOG_RETENTION_HOUR=-1                              | did you mean KAFKA_LOG_RETENTION_HOURS?
            KAFKA_AUTHENTICATION=required                            | did you mean MINI_KAFKA_AUTHENTICATION?
            MINI_KAFKA_ADMIN_PASSWORD=hush-hush-hush                 | admin.password is set, but no listener has logins
            KAFKA_NODE_ID_COMMAND=hostname                           | KAFKA_NODE_ID_COMMAND is set, which the broker cannot obey
            BROKER_ID_COMMAND=hostname                               | allowed in its place: KAFKA_NODE_ID
            KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND=x                 | allowed in its place: KAFKA_CONTROLLER_QUORUM_VOTERS
            HOSTNAME_COMMAND=hostname                                | HOSTNAME_COMMAND is set
            PORT_COMMAND=x&KAFKA_LISTENERS=OUT://:_{PORT_COMMAND}    | PORT_COMMAND is set
            KAFKA_EXTRA_FLAGS=--override listeners=SASL_SSL://:9092  | KAFKA_EXTRA_FLAGS is set
            """)
    void whatCannotBeObeyedStopsTheStart(String variables, String said) {
        assertThatThrownBy(() -> config(variables)).hasMessageContaining(said).hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALLOW_PLAINTEXT_LISTENER=yes&KAFKA_CLIENT_PASSWORDS=hush",
                "HOSTNAME_COMMAND=hostname&KAFKA_LISTENERS=PLAINTEXT://:9092",
                "KAFKA_CFG_MAX_REQUEST_SIZE=1&KAFKA_ENABLE_KRAFT=yes&KAFKA_DATA_DIRS=/a"
            })
    void whatHasNoEffectInItsOwnImageEitherDoesNot(String variables) {
        assertThat(config(variables).listeners().first().protocol()).isEqualTo(SecurityProtocol.PLAINTEXT);
    }

    @Test
    void aMountedScriptStopsTheStart() throws IOException {
        Path script = write("docker-entrypoint-initdb.d/users.sh", "");

        assertThatThrownBy(() -> parse(""))
                .hasMessageStartingWith(script + " is mounted, but the broker runs no scripts");
    }

    @Test
    void theFirstControllersAndTheIdOfTheClusterDecideItsMembers() {
        BrokerConfig config = config("""
                KAFKA_CFG_NODE_ID=0
                KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=localhost:9092
                KAFKA_INITIAL_CONTROLLERS=0@k0:9093:bcdefghijklmnopqrstuvw,1@k1:9093:cdefghijklmnopqrst-_wx
                KAFKA_KRAFT_CLUSTER_ID=blue
                """);

        assertThat(config.cluster().orElseThrow().brokers())
                .extracting(address -> address.getHostString() + ":" + address.getPort())
                .containsExactly("k0:9093", "k1:9093");
        assertThat(config.cluster().orElseThrow().tag()).isEqualTo("blue");
        assertThat(parse("CLUSTER_ID=green").properties()).containsEntry("cluster.tag", "green");
        assertThat(parse("CLUSTER_ID=green&KAFKA_KRAFT_CLUSTER_ID=blue").properties())
                .containsEntry("cluster.tag", "green");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_DEFAULT_REPLICATION_FACTOR=2",
                "KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3",
                "KAFKA_MIN_INSYNC_REPLICAS=2",
                "KAFKA_BROKER_ID=2&KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k2:9092",
                "KAFKA_BROKER_ID=103&KAFKA_ADVERTISED_HOST_NAME=node-03.example",
                "KAFKA_BROKER_ID=2&KAFKA_ADVERTISED_HOST_NAME=192.0.2.1&KAFKA_ADVERTISED_PORT=9093",
                "KAFKA_BROKER_ID=2&KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9094",
                "KAFKA_BROKER_ID=3&KAFKA_ZOOKEEPER_CONNECT=a:2181,b:2181,c:2181",
                "KAFKA_CFG_BROKER_ID=2&KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181",
                "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka-2:9092"
            })
    void aBrokerThatExpectsZooKeeperToJoinItWithOthersIsRefused(String variable) {
        assertThatThrownBy(() -> parse(ZOOKEEPER + variable))
                .hasMessageStartingWith("KAFKA_ZOOKEEPER_CONNECT is set, and ")
                .hasMessageContaining(variable.split("=", 2)[0])
                .hasMessageContaining("MINI_KAFKA_CLUSTER_BROKERS");
        assertThatThrownBy(() -> CommandLineOptions.parse(new String[0], variables(ZOOKEEPER + variable)))
                .hasMessageStartingWith("KAFKA_ZOOKEEPER_CONNECT is set, and ");
        assertThat(config(ZOOKEEPER + variable + "&MINI_KAFKA_CLUSTER_BROKERS=k1:9092,k2:9092")
                        .cluster())
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_BROKER_ID=2",
                "KAFKA_BROKER_ID=2&KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:29092",
                "KAFKA_BROKER_ID=102&KAFKA_ADVERTISED_HOST_NAME=192.0.2.2",
                "KAFKA_BROKER_ID=5&KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092,SASL_PLAINTEXT://localhost:9093",
                "KAFKA_BROKER_ID=1&KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka3:9093",
                "KAFKA_ADVERTISED_HOST_NAME=server2&KAFKA_ADVERTISED_PORT=9093",
                "KAFKA_CFG_BROKER_ID=-1",
                "KAFKA_CREATE_TOPICS=a:1:3"
            })
    void anIdOrAnAddressAloneDoesNotStopASingleBrokerWithZooKeeper(String variables) {
        assertThat(config(ZOOKEEPER + variables).cluster()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 42, 1001})
    void aSingleBrokerWithZooKeeperStartsAtTheAddressOfItsFormerSettings(int id) {
        CommandLineOptions options = parse(ZOOKEEPER + """
                KAFKA_BROKER_ID=%d
                KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
                KAFKA_PORT=9094
                KAFKA_ADVERTISED_HOST_NAME=kafka
                KAFKA_ADVERTISED_PORT=29092
                """.formatted(id), "--set", "protected.mode=false");

        assertThat(options.config().cluster()).isEmpty();
        assertThat(options.config().listeners().first().port()).isEqualTo(9094);
        assertThat(options.config().listeners().first().advertised().host() + ":"
                        + options.config().listeners().first().advertised().port())
                .isEqualTo("kafka:29092");
        assertThat(options.warnings()).singleElement().asString().contains("this broker runs alone");
        assertThat(config("KAFKA_PORT=9094").listeners().first().port()).isEqualTo(9092);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/kafka/data, var/lib/kafka/data",
        "/var/lib/kafka, var/lib/kafka/data",
        "/bitnami, bitnami/kafka/data",
        "/bitnami/kafka, bitnami/kafka/data",
        "/bitnami/kafka/config, data",
        "/kafka, kafka/kafka-logs",
        "/tmp/kraft-combined-logs, tmp/kraft-combined-logs"
    })
    void theDataGoesIntoTheMountedVolume(String volume, String directory) throws IOException {
        mount(volume);

        assertThat(config("").dataDir()).isEqualTo(root.resolve(directory));
    }

    @Test
    void aDirectoryInTheFileOfConfigAppliesIfItIsInAVolume() throws IOException {
        mount("/records");
        Path file = write("mine.properties", "data.dir=" + root.resolve("records/one"));

        assertThat(config("", "--config", file.toString()).dataDir()).isEqualTo(root.resolve("records/one"));
    }

    @Test
    void aDirectoryInTheFileOfConfigDoesNotMoveTheDataWithinItsVolume() throws IOException {
        write("data/meta.json", "{}");
        Path file = write("mine.properties", "data.dir=" + root.resolve("data/broker-1"));

        assertThat(config("", "--config", file.toString()).dataDir()).isEqualTo(root.resolve("data"));
    }

    @Test
    void dataInTheDirectoryOfAVariableIsNotLeftBehind() throws IOException {
        write("logs/meta.json", "{}");
        String leftBehind = root.resolve("logs") + " has the data of a broker, which would be left behind";
        String former = "KAFKA_LOG_DIR=" + root.resolve("logs");

        assertThatThrownBy(() -> parse(former + "&KAFKA_CFG_LOG_DIRS=new")).hasMessageStartingWith(leftBehind);
        assertThatThrownBy(() -> parse(former + "&KAFKA_LOGS_DIRS=new")).hasMessageStartingWith(leftBehind);
        write("bitnami/kafka/config/server.properties", "log.dirs=new");
        assertThatThrownBy(() -> parse(former)).hasMessageStartingWith(leftBehind);
    }

    @Test
    void aPasswordForAdminDoesNotStopABrokerThatDemandsCertificates() {
        String variables = "KAFKA_LISTENERS=SSL://:9092&MINI_KAFKA_TLS=auto&MINI_KAFKA_ADMIN_PASSWORD=hush-hush-hush";

        assertThat(config(variables + "&KAFKA_SSL_CLIENT_AUTH=required&KAFKA_SSL_TRUSTSTORE_LOCATION=ca.pem")
                        .tls()
                        .clientAuth())
                .isEqualTo(ClientAuth.REQUIRE);
        assertThatThrownBy(() -> parse(variables)).hasMessageContaining("the broker would be open");
    }

    @Test
    void certificatesThatAreOnlyRequestedAreNoLogins() {
        assertThatThrownBy(() -> config("MINI_KAFKA_TLS=auto&MINI_KAFKA_ADMIN_PASSWORD=hush-hush-hush"
                        + "&KAFKA_SSL_CLIENT_AUTH=requested&KAFKA_SSL_TRUSTSTORE_LOCATION=ca.pem"))
                .hasMessageContaining("the broker would be open");
    }

    @Test
    void certificatesAreNoLoginsWithoutTls() {
        assertThatThrownBy(() -> config("KAFKA_LISTENERS=PLAINTEXT://:9092&MINI_KAFKA_ADMIN_PASSWORD=hush-hush-hush"
                        + "&KAFKA_SSL_CLIENT_AUTH=required&KAFKA_SSL_TRUSTSTORE_LOCATION=ca.pem"))
                .hasMessageContaining("the broker would be open");
    }

    @Test
    void dataThatAnEarlierImageHasWrittenIsNotLeftBehind() throws IOException {
        write("data/meta.json", "{}");
        String leftBehind = root.resolve("data") + " has the data of a broker, which would be left behind";

        assertThatThrownBy(() -> parse("KAFKA_CFG_LOG_DIRS=" + root.resolve("logs")))
                .hasMessageStartingWith(leftBehind)
                .hasMessageContaining("from KAFKA_CFG_LOG_DIRS");
        assertThat(config("").dataDir()).isEqualTo(root.resolve("data"));
        mount("/bitnami/kafka");
        assertThatThrownBy(() -> parse("")).hasMessageStartingWith(leftBehind);
        assertThat(config("MINI_KAFKA_DATA_DIR=new").dataDir()).isEqualTo(Path.of("new"));
        write("bitnami/kafka/data/meta.json", "{}");
        assertThat(config("").dataDir()).isEqualTo(root.resolve("bitnami/kafka/data"));
    }

    @Test
    void kafkasDataInTheVolumeIsNotOverlooked() throws IOException {
        mount("/kafka");
        write("kafka/kafka-logs-0a1b2c/meta.properties", "");

        assertThatThrownBy(() -> parse("")).hasMessageContaining("kafka-logs-0a1b2c has the data of Apache Kafka");
    }

    @ParameterizedTest
    @CsvSource({
        "mnt/shared/config/server.properties, 3",
        "opt/kafka/config/server.properties, 3",
        "etc/kafka/kafka.properties, 3",
        "bitnami/kafka/config/server.properties, 2",
        "opt/bitnami/kafka/config/server.properties, 2"
    })
    void aMountedSettingsFileAppliesAsInItsImage(String path, int partitions) throws IOException {
        write(path, "listeners=SASL_PLAINTEXT://:9092\nnum.partitions=2\n");

        BrokerConfig config = config("KAFKA_NUM_PARTITIONS=3");

        assertThat(config.security().hasLogins()).isTrue();
        assertThat(config.defaultPartitions()).isEqualTo(partitions);
    }

    @Test
    void ofTwoMountedSettingsFilesTheUserChoosesOne() throws IOException {
        Path chosen = write("mnt/shared/config/server.properties", "node.id=7");
        write("bitnami/kafka/config/server.properties", "node.id=8");

        assertThatThrownBy(() -> parse("")).hasMessageContaining("are mounted; allowed: one of them");
        assertThat(config("", chosen.toString()).brokerId()).isEqualTo(7);
    }

    @Test
    void inTheImageAVariableOverridesTheFileOfConfig() throws IOException {
        Path file = write("mine.properties", "log.retention.ms=-1");

        assertThat(config("KAFKA_LOG_RETENTION_HOURS=1", "--config", file.toString())
                        .topicDefaults())
                .containsEntry("retention.ms", "3600000");
    }
}

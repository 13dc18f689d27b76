package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.it.compatibility.KafkaTool;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.tools.AclCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own tools and admin client change ACLs and quotas. */
@Tag("quick")
final class KafkaAclsTest extends KafkaTestBase {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private Path folder;

    private final Properties settings = new Properties();

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("authentication", "required", "authorization", "acl", "admin.password", PASSWORD);
    }

    @BeforeEach
    void logInAsAdmin() {
        settings.put("bootstrap.servers", bootstrapServers());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "SCRAM-SHA-256");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\""
                        + PASSWORD + "\";");
    }

    private String kafkaAcls(String... args) throws IOException {
        Path file = folder.resolve("admin.properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            settings.store(out, null);
        }
        return KafkaTool.run(
                AclCommand::main,
                Stream.concat(
                                Stream.of(
                                        "--bootstrap-server", bootstrapServers(), "--command-config", file.toString()),
                                Stream.of(args))
                        .toArray(String[]::new));
    }

    @Test
    void kafkaAclsAddsListsAndRemoves() throws IOException {
        String added = kafkaAcls(
                "--add", "--allow-principal", "User:ann", "--consumer", "--topic", "orders", "--group", "billing");
        kafkaAcls(
                "--add",
                "--deny-principal",
                "User:*",
                "--deny-host",
                "::1",
                "--operation",
                "Delete",
                "--topic",
                "ord",
                "--resource-pattern-type",
                "prefixed");

        assertThat(added).contains("principal=User:ann, host=*, operation=READ, permissionType=ALLOW");
        assertThat(kafkaAcls("--list", "--topic", "orders", "--resource-pattern-type", "match"))
                .contains("ResourcePattern(resourceType=TOPIC, name=orders, patternType=LITERAL)")
                .contains("principal=User:*, host=0:0:0:0:0:0:0:1, operation=DELETE, permissionType=DENY")
                .doesNotContain("billing");

        kafkaAcls("--remove", "--force", "--topic", "orders");

        assertThat(kafkaAcls("--list")).contains("name=billing", "name=ord,").doesNotContain("name=orders");
    }

    @Test
    void whatCanNeverMatchIsRefusedAlone() throws ExecutionException, InterruptedException {
        AclBinding good = acl(ResourceType.TOPIC, "orders", "User:ann", "10.0.0.1");
        AclBinding hostName = acl(ResourceType.TOPIC, "orders", "User:ann", "ann.example.com");
        AclBinding cluster = acl(ResourceType.CLUSTER, "my-cluster", "User:ann", "*");
        try (Admin admin = Admin.create(settings)) {
            var results = admin.createAcls(List.of(good, hostName, cluster)).values();

            results.get(good).get();
            assertThatThrownBy(() -> results.get(hostName).get())
                    .hasCauseInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("allowed: an IP address, or *");
            assertThatThrownBy(() -> results.get(cluster).get()).hasMessageContaining("allowed: kafka-cluster");
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(good);
            assertThat(admin.deleteAcls(List.of(good.toFilter())).all().get()).containsExactly(good);
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).isEmpty();
        }
    }

    private static AclBinding acl(ResourceType type, String name, String principal, String host) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.READ, AclPermissionType.ALLOW));
    }

    @Test
    void aUserDoesWhatAclsAllow() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "her password")))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("salaries", 1, (short) 1)))
                    .all()
                    .get();
            AclBinding reads = acl(ResourceType.TOPIC, "orders", "User:ann", "*");
            admin.createAcls(List.of(reads)).all().get();
            Properties ofAnn = new Properties();
            ofAnn.putAll(settings);
            ofAnn.put(
                    "sasl.jaas.config",
                    settings.getProperty("sasl.jaas.config")
                            .replace("admin", "ann")
                            .replace(PASSWORD, "her password"));
            try (Admin ann = Admin.create(ofAnn);
                    KafkaConsumer<String, String> consumer =
                            new KafkaConsumer<>(ofAnn, new StringDeserializer(), new StringDeserializer())) {
                assertThat(ann.listTopics().names().get()).containsExactly("orders");
                assertThatThrownBy(
                                () -> ann.deleteTopics(List.of("orders")).all().get())
                        .hasCauseInstanceOf(TopicAuthorizationException.class);
                assertThatThrownBy(() -> ann.createAcls(List.of(reads)).all().get())
                        .hasCauseInstanceOf(ClusterAuthorizationException.class);
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                consumer.seekToBeginning(consumer.assignment());
                consumer.poll(Duration.ofMillis(100));

                admin.deleteAcls(List.of(reads.toFilter())).all().get();

                assertThatThrownBy(() -> {
                            while (true) { // until a fetch begins after that
                                consumer.poll(Duration.ofSeconds(1));
                            }
                        })
                        .isInstanceOf(TopicAuthorizationException.class);
            }
        }
    }

    @Test
    void quotasComeAndGo() throws ExecutionException, InterruptedException {
        ClientQuotaEntity ann = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ann"));
        ClientQuotaEntity others = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
        try (Admin admin = Admin.create(settings)) {
            admin.alterClientQuotas(
                            List.of(set(ann, "producer_byte_rate", 1000.0), set(others, "request_percentage", 50.5)))
                    .all()
                    .get();

            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .isEqualTo(Map.of(
                            ann, Map.of("producer_byte_rate", 1000.0), others, Map.of("request_percentage", 50.5)));
            ClientQuotaFilter defaults = ClientQuotaFilter.containsOnly(
                    List.of(ClientQuotaFilterComponent.ofDefaultEntity(ClientQuotaEntity.CLIENT_ID)));
            assertThat(admin.describeClientQuotas(defaults).entities().get()).containsOnlyKeys(others);
            assertThatThrownBy(() -> admin.alterClientQuotas(List.of(set(ann, "speed", 1.0)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidRequestException.class);

            admin.alterClientQuotas(List.of(set(ann, "producer_byte_rate", null)))
                    .all()
                    .get();

            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .containsOnlyKeys(others);
        }
    }

    private static ClientQuotaAlteration set(ClientQuotaEntity entity, String quota, Double value) {
        return new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(quota, value)));
    }
}

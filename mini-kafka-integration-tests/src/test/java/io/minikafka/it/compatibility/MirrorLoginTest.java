package io.minikafka.it.compatibility;

import static io.minikafka.it.compatibility.Mirror.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code mirror create} says about a source with logins and ACLs: the broker that {@code -Dminikafka.broker} names. */
@Timeout(180)
@Tag("process")
@Tag("black-box")
final class MirrorLoginTest {
    private static final String PASSWORD = "correct-horse-battery";
    private static final String SCRAM = "SCRAM-SHA-512";
    private static final String MODULES = "org.apache.kafka.common.security.";

    @TempDir
    private static Path folder;

    private static Brokers source;
    private static Brokers target;

    @BeforeAll
    static void start() throws Exception {
        source = Brokers.tested(folder.resolve("source"), 1, secured());
        target = Brokers.mini(folder.resolve("target"), 1);
        source.start();
        target.start();
        String[] login = login(TestedBroker.isApache() ? "PLAIN" : SCRAM, "admin", PASSWORD);
        try (Admin admin = source.clients().admin(login);
                KafkaProducer<String, String> producer = source.clients().producer(login)) {
            for (String user : List.of("reader", "looker", "mover")) {
                ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, scram, PASSWORD)))
                        .all()
                        .get();
            }
            admin.createAcls(List.of(
                            allow("reader", "orders", AclOperation.READ),
                            allow("reader", "orders", AclOperation.DESCRIBE_CONFIGS),
                            allow("mover", "orders", AclOperation.READ),
                            allow("mover", "orders", AclOperation.DESCRIBE_CONFIGS),
                            allow("mover", ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE),
                            allow("mover", ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE_CONFIGS),
                            allow("looker", "payments", AclOperation.DESCRIBE),
                            allow("looker", "payments", AclOperation.DESCRIBE_CONFIGS)))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("payments", 1, (short) 1)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", "first")).get();
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        try {
            target.close();
        } finally {
            source.close();
        }
    }

    private static String[] secured() {
        if (!TestedBroker.isApache()) {
            return new String[] {"authentication=required", "authorization=acl", "admin.password=" + PASSWORD};
        }
        return new String[] {
            "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
            "inter.broker.listener.name=PLAINTEXT",
            "sasl.mechanism.inter.broker.protocol=PLAIN",
            "sasl.enabled.mechanisms=PLAIN," + SCRAM,
            "listener.name.plaintext.plain.sasl.jaas.config=" + MODULES + "plain.PlainLoginModule required"
                    + " username=\"admin\" password=\"" + PASSWORD + "\" user_admin=\"" + PASSWORD + "\";",
            "listener.name.plaintext.scram-sha-512.sasl.jaas.config=" + MODULES + "scram.ScramLoginModule required;",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:admin;User:ANONYMOUS"
        };
    }

    private static AclBinding allow(String user, String topic, AclOperation operation) {
        return allow(user, ResourceType.TOPIC, topic, operation);
    }

    private static AclBinding allow(String user, ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static String[] login(String mechanism, String user, String password) {
        String module = mechanism.equals(SCRAM) ? "scram.ScramLoginModule" : "plain.PlainLoginModule";
        return new String[] {
            "security.protocol=SASL_PLAINTEXT",
            "sasl.mechanism=" + mechanism,
            "sasl.jaas.config=" + MODULES + module + " required username=\"" + user + "\" password=\"" + password
                    + "\";"
        };
    }

    private static String configOf(String user, String password) throws IOException {
        return Files.write(Files.createTempFile(folder, user, ".properties"), List.of(login(SCRAM, user, password)))
                .toString();
    }

    /** Returns the message. No mirror is left behind. */
    private static String refusal(String... options) {
        Mirror mirror = new Mirror(KafkaClients.unique("refused"), source, target);
        Mirror.Said said = mirror.tryTo("create", options);
        assertThat(said.status()).as(said.text()).isNotZero();
        assertThat(mirror.tryTo("describe").status()).isNotZero();
        return said.text();
    }

    @Test
    void aWrongAddressIsTold() throws IOException {
        String nobody = "127.0.0.1:" + ApacheKafka.freePort();

        assertThat(refusal("--from", nobody)).contains(nobody);
    }

    @Test
    void aMissingLoginIsTold() {
        assertThat(refusal("--from", source.address())).contains("security.protocol");
    }

    @Test
    void aWrongPasswordIsToldAndNotShown() throws IOException {
        assertThat(refusal("--from", source.address(), "--source-config", configOf("reader", "not-the-right-one")))
                .contains("password")
                .doesNotContain("not-the-right-one");
    }

    @Test
    void aMissingPermissionIsTold() throws IOException {
        assertThat(refusal("--from", source.address(), "--source-config", configOf("looker", PASSWORD)))
                .contains("READ", "payments");
    }

    @Test
    void readAndDescribeConfigsAreEnoughToCopyAndAPromotionNamesWhatTheUserMayNotSee() throws Exception {
        Mirror mirror = new Mirror("allowed", source, target);

        mirror.create("--source-config", configOf("reader", PASSWORD));

        eventually(() -> assertThat(Mirror.values(target, "orders")).containsExactly("first"));
        assertThat(mirror.run("describe")).doesNotContain(PASSWORD);
        assertThat(refusedPromotion(mirror))
                .contains("allow it DESCRIBE on the cluster", "allow it DESCRIBE_CONFIGS on the cluster");

        mirror.run("resume", "--source-config", configOf("mover", PASSWORD));
        assertThat(refusedPromotion(mirror))
                .contains("the groups billing are not copied", "topic payments is not copied");

        try (Admin admin =
                source.clients().admin(login(TestedBroker.isApache() ? "PLAIN" : SCRAM, "admin", PASSWORD))) {
            admin.createAcls(List.of(
                            allow("mover", "*", AclOperation.READ),
                            allow("mover", "*", AclOperation.DESCRIBE_CONFIGS),
                            allow("mover", ResourceType.GROUP, "*", AclOperation.DESCRIBE),
                            allow("mover", ResourceType.GROUP, "*", AclOperation.DESCRIBE_CONFIGS)))
                    .all()
                    .get();
        }
        eventually(() -> mirror.run("promote"));
    }

    private static String refusedPromotion(Mirror mirror) {
        Mirror.Said said = mirror.tryTo("promote");
        assertThat(said.status()).as(said.text()).isEqualTo(1);
        return said.text();
    }
}

package io.minikafka.it.registry;

import static io.minikafka.common.schema.SchemaOption.DELETED;
import static io.minikafka.common.schema.SchemaVersion.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.SchemaAdmin;
import io.minikafka.broker.TestCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each broker of a cluster is the same registry. The tests share the cluster, and the last one stops a broker. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ForwardedSchemasTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private static Path folder;

    private static TestCluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = TestCluster.start(folder, 3);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    private static RegistryScript at(int broker) {
        return new RegistryScript(cluster.broker(broker).address());
    }

    /** On a slow machine, an election can take longer than a broker waits for it. */
    private static void awaitLeader(int broker) {
        await().atMost(PATIENCE).untilAsserted(() -> at(broker).run("GET /mode => {mode:'READWRITE'}"));
    }

    @Test
    @Order(1)
    void aSchemaIsKnownEverywhereAtOnce() throws IOException {
        awaitLeader(2);
        for (int broker = 1; broker <= 3; broker++) {
            at(broker).run("""
                    POST /subjects/s#/versions {schema:'{"type":"fixed","name":"F","size":#}'} => {id:#}
                    POST /subjects/s#/versions {$INT} => !409
                    GET /schemas/ids/9 => !40403
                    GET /config/s# => !40408
                    """.replace("#", Integer.toString(broker)));
            for (int other = 1; other <= 3; other++) {
                at(other).run("GET /schemas/ids/" + broker + " => {subject:'s" + broker + "',version:1}");
            }
        }
    }

    @Test
    @Order(2)
    void theAdminClientAsksAnyBroker() throws Exception {
        Schema color = new Schema(SchemaType.AVRO, "{\"type\":\"enum\",\"name\":\"Color\",\"symbols\":[\"RED\"]}");
        Schema number = new Schema(SchemaType.AVRO, "\"int\"");
        for (int broker = 1; broker <= 3; broker++) {
            String subject = "admin" + broker;
            Schema union =
                    new Schema(SchemaType.AVRO, "[\"Color\"]", List.of(new SchemaReference("Color", "color", 1)));
            String address = "127.0.0.1:" + cluster.broker(broker).address().getPort();
            try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address))) {
                SchemaAdmin schemas = admin.schemas();
                schemas.registerSchema("color", color).get();

                SchemaVersion added = schemas.registerSchema(subject, union).get();

                assertThat(schemas.getSchema(subject, LATEST).get().schema).isEqualTo(union);
                assertThat(schemas.getSchemaById(added.id).get().guid).isEqualTo(added.guid);
                assertThat(schemas.getSchemaByGuid(added.guid).get().id).isEqualTo(added.id);
                assertThat(schemas.findSchema(subject, union).get().version).isEqualTo(1);
                assertThat(schemas.getReferencedSchemas(added.id).get())
                        .extracting(version -> version.schema)
                        .containsExactly(color);
                assertThat(schemas.checkSchema(subject, number).get()).isNotEmpty();
                assertThat(schemas.checkSchema(subject, 1, number, Compatibility.NONE)
                                .get())
                        .isEmpty();
                assertThatThrownBy(() -> schemas.registerSchema(subject, number).get())
                        .cause()
                        .isInstanceOfSatisfying(
                                BrokerException.class,
                                e -> assertThat(e.code()).isEqualTo(ErrorCode.INCOMPATIBLE_SCHEMA));

                assertThat(schemas.deleteSchemas(subject, LATEST).get()).containsExactly(1);
                schemas.alterSubject(subject, SubjectSettings.of(SchemaMode.IMPORT))
                        .get();
                schemas.importSchema(subject, 5, 500, number).get();

                assertThat(schemas.describeSubjects().get())
                        .containsEntry("", SubjectSettings.DEFAULTS)
                        .containsEntry(subject, SubjectSettings.of(SchemaMode.IMPORT));
                assertThat(schemas.listSchemas(subject, DELETED).get())
                        .extracting(version -> version.id)
                        .containsExactly(added.id, 500);
            }
        }
    }

    @Test
    @Order(3)
    void anotherBrokerGoesOnWithTheNextId() throws IOException {
        int leader;
        try (RawHttp http = new RawHttp(cluster.broker(1).address())) {
            leader = http.rpc("metadata", "{topics:['__schemas']}")
                    .at("/result/topics/0/partitions/0/leader")
                    .asInt();
        }

        int last = at(1).send("POST", "/subjects/last/versions", RegistryScript.TYPE, "{\"schema\":\"\\\"null\\\"\"}")
                .json()
                .get("id")
                .asInt();

        cluster.stop(leader);

        int other = leader % 3 + 1;
        awaitLeader(other);
        at(other).run("""
                GET /schemas/ids/1 => {subject:'s1'}
                POST /subjects/later/versions {$DOUBLE} => {id:%d}
                """.formatted(last + 1));
    }
}

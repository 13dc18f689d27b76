package io.minikafka.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.Dump;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The topic {@code __schemas} of a single broker, and the real formats behind the registry's methods. */
final class SchemasTopicTest extends BrokerTestBase {
    private static final String WRITE = "{partitions:[{topic:'__schemas',partition:0,records:[{key:'k',value:'v'}]}]}";

    private static RawClient.Answer register(RawClient client, String subject, String type) throws IOException {
        return client.call("registerSchema", "{subject:'" + subject + "',schema:'\"" + type + "\"'}");
    }

    private static int refusal(RawClient client, String method, String params) throws IOException {
        return client.call(method, params)
                .result()
                .findPath("error")
                .path("code")
                .asInt();
    }

    @Test
    void schemasAndTheLastIdOutliveARestart() throws Exception {
        start();
        RawClient client = connect();
        client.call("listSchemas", "{}").result();
        register(client, "kept", "int").result();
        register(client, "gone", "long").result();
        client.call("deleteSchemas", "{subject:'gone'}").result();
        client.call("deleteSchemas", "{subject:'gone',permanent:true}").result();
        assertThat(broker().metrics().scrape().get()).containsPattern("minikafka_registry_held_bytes\\S* 261");

        stop();
        List<JsonNode> records =
                Dump.run(folder.resolve("data/__schemas-0").toString()).lines("record");
        assertThat(records.subList(0, 3))
                .extracting(record -> record.at("/key/type").asText())
                .containsExactly("lastId", "schema", "version");
        start("schema.registry.max.bytes=600");

        client = connect();
        assertThat(client.call("getSchema", "{id:1}").result().get("schema").asText())
                .isEqualTo("\"int\"");
        assertThat(register(client, "gone", "long").result().get("id").asInt()).isEqualTo(3);
        assertThat(register(client, "third", "long").code()).isEqualTo(ErrorCode.SCHEMA_TOO_LARGE.number());
    }

    @Test
    void aSchemaAbove512KiBOutlivesARestart() throws Exception {
        String register = "{subject:'s%d',schemaType:'JSON',schema:'{\\\"title\\\":\\\"%s\\\"}'}";
        start();
        RawClient client = connect();
        client.call("registerSchema", register.formatted(1, "x".repeat((512 << 10) - 12)))
                .result();

        client.call("registerSchema", register.formatted(2, "x".repeat((1 << 20) - 12)))
                .result();

        stop();
        start();
        assertThat(connect().call("getSchema", "{id:2}").result().get("schema").asText())
                .hasSize(1 << 20);
    }

    @Test
    void noClientChangesTheTopic() throws IOException {
        start();
        RawClient client = connect();
        int invalid = ErrorCode.INVALID_TOPIC_EXCEPTION.number();
        assertThat(refusal(client, "createTopics", "{topics:[{name:'__schemas'}]}"))
                .isEqualTo(invalid);
        assertThat(refusal(client, "produce", WRITE)).isEqualTo(invalid);
        register(client, "a", "int").result();

        assertThat(refusal(client, "produce", WRITE)).isEqualTo(invalid);
        assertThat(refusal(client, "deleteTopics", "{topics:['__schemas']}")).isEqualTo(invalid);
        assertThat(refusal(client, "createPartitions", "{topics:[{name:'__schemas',partitions:2}]}"))
                .isEqualTo(invalid);
        assertThat(refusal(client, "deleteRecords", "{partitions:[{topic:'__schemas',partition:0,offset:1}]}"))
                .isEqualTo(invalid);
        assertThat(refusal(client, "alterConfigs", "{topics:[{name:'__schemas',set:{'flush.policy':'never'}}]}"))
                .isEqualTo(ErrorCode.INVALID_CONFIG.number());
        assertThat(broker().state()
                        .registry()
                        .partition(Access.BROKER, AclOperation.READ, "__schemas", 0)
                        .syncsCommits())
                .isTrue();
    }

    @Test
    void aTopicOfThatNameFromAnEarlierVersionStaysTheUsers() throws IOException {
        start();
        broker().state()
                .topics()
                .createInternal(new Topics.Spec("__schemas", 1, 1, Map.of()))
                .join(); // with a random id
        RawClient client = connect();

        produceJson(client, "__schemas", 0, "without a key");
        assertThat(refusal(client, "alterConfigs", "{topics:[{name:'__schemas',set:{'retention.ms':'-1'}}]}"))
                .isZero();
        assertThat(register(client, "a", "int").message()).contains("needs the name __schemas");
        assertThat(values(fetchJson(client, "__schemas", 0, 0))).containsExactly("without a key");

        assertThat(refusal(client, "deleteTopics", "{topics:['__schemas']}")).isZero();
        assertThat(register(client, "a", "int").result().get("id").asInt()).isEqualTo(1);
    }

    @Test
    void whatIsEncodedWithAnImportIsDecodedAgain() throws IOException {
        start();
        RawClient client = connect();
        client.call(
                        "registerSchema",
                        "{subject:'money',schemaType:'PROTOBUF',schema:'syntax=\"proto3\"; message Money { int32 cents = 1; }'}")
                .result();
        client.call("registerSchema", """
                {subject:'orders-value',schemaType:'PROTOBUF',references:[{name:'money.proto',subject:'money',version:-1}],
                 schema:'syntax="proto3"; import "money.proto"; message Other {} message Order { Money price = 1; }'}""").result();
        String json = "{\"price\":{\"cents\":5}}";

        JsonNode encoded = client.call(
                        "encodeRecords", "{subject:'orders-value',message:'Order',values:['" + json + "']}")
                .result()
                .at("/values/0");
        JsonNode decoded = client.call("decodeRecords", "{records:[{value:" + encoded + "}]}")
                .result()
                .at("/records/0/value");

        assertThat(decoded.get("json").asText()).isEqualTo(json);
        assertThat(decoded.get("message").asText()).isEqualTo("Order");
    }
}

package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestSchemasTest {
    private static final String ORDER =
            "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"count\",\"type\":\"int\"}]}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO     | "string"
            AVRO     | ["null", "int"]
            AVRO     | {"name": "Size", "type" : "enum", "symbols": ["S"]}
            JSON     | {"type": "object", "properties": {"record": {"enum": [1]}}}
            JSON     | {"$schema": "x", "const": {"type": "record"}}
            PROTOBUF | message Order {}
            """)
    void theTextTellsTheFormat(SchemaType type, String text) {
        assertThat(TestSchemas.typeOf(text)).isEqualTo(type);
    }

    @Test
    void schemasOutliveATestAndARestartAndDecodeRecords() {
        try (MiniKafka kafka = MiniKafka.start()) {
            int id = kafka.registerSchema("a/b c", ORDER);
            kafka.broker().forgetRecords();
            kafka.restart();
            byte[] order = WireFormat.write(id, new byte[] {6});

            kafka.send("orders", order, order, Map.of())
                    .send("orders", order, WireFormat.write(id, new byte[] {6, 'x'}), Map.of());

            TestRecord read = kafka.topic("orders").records().get(0);
            assertThat(read.key()).isEqualTo(read.value()).isEqualTo("{\"count\":3}");
            assertThat(read.valueBytes()).isEqualTo(order);
            assertThat(kafka.topic("orders").awaitValues(2).get(1))
                    .as("does not fit")
                    .endsWith("x");
            assertThat(kafka.properties()).containsEntry("schema.registry.url", "http://" + kafka.bootstrapServers());
            assertThatThrownBy(() -> kafka.registerSchema("a/b c", "\"int\""))
                    .hasMessageContaining("the AVRO schema for subject a/b c is refused");
        }
    }

    @Test
    void theRecordsOfTheTestAreValidatedToo() {
        try (MiniKafka kafka = MiniKafka.start()) {
            Topics.Spec validated =
                    new Topics.Spec("orders", 1, 1, Map.of("confluent.value.schema.validation", "true"));
            kafka.broker().topics().create(Access.BROKER, validated).join();

            kafka.send(
                    "orders",
                    null,
                    WireFormat.write(kafka.registerSchema("orders-value", ORDER), new byte[1]),
                    Map.of());

            assertThatThrownBy(() -> kafka.send("orders", "ann", "text"))
                    .hasMessageContaining("without the id of a schema");
            assertThat(kafka.topic("orders").records()).hasSize(1);
        }
    }
}

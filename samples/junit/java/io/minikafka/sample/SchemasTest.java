package io.minikafka.sample;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The kit's jar has a schema registry with all three formats, though the application has none of their libraries. */
@MiniKafkaTest(topics = "orders")
class SchemasTest {
    /** What a serializer does. */
    private static void send(MiniKafka kafka, int id, byte... payload) {
        byte[] value = ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
        kafka.send("orders", null, value, Map.of());
    }

    @Test
    void recordsOfEachFormatAreShownAsJson(MiniKafka kafka) {
        int avro = kafka.registerSchema("avro", """
                {"type": "record", "name": "Order", "fields": [{"name": "count", "type": "int"}]}""");
        int protobuf = kafka.registerSchema("protobuf", """
                syntax = "proto3";
                import "google/protobuf/timestamp.proto";
                import "google/type/money.proto";
                message Order { int32 count = 1; google.protobuf.Timestamp at = 2; google.type.Money price = 3; }""");
        int json = kafka.registerSchema("json", """
                {"type": "object", "properties": {"count": {"type": "integer"}}}""");

        send(kafka, avro, new byte[] {2});
        send(kafka, protobuf, new byte[] {0, 8, 2, 18, 0});
        send(kafka, json, "{\"count\":3}".getBytes(UTF_8));

        assertEquals(
                List.of("{\"count\":1}", "{\"count\":2,\"at\":\"1970-01-01T00:00:00Z\"}", "{\"count\":3}"),
                kafka.topic("orders").awaitValues(3));
    }
}

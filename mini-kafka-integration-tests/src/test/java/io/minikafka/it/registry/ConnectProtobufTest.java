package io.minikafka.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Connect's {@code ProtobufConverter} marks decimals and small integers with an option that it does not import. */
final class ConnectProtobufTest {
    private static final String ROW = """
            syntax = "proto3";

            import "confluent/type/decimal.proto";

            message Stock {
              int32 shelf = 1 [(confluent.field_meta) = { params: [{ key: "connect.type", value: "int8" }] }];
              int32 amount = 2 [(confluent.field_meta) = { params: [{ key: "connect.type", value: "int16" }] }];
              confluent.type.Decimal price = 3 [(confluent.field_meta) = {
                params: [{ key: "precision", value: "9" }, { key: "scale", value: "2" }]
              }];
            }
            """;

    private static void run(Broker broker, String script) throws IOException {
        new RegistryScript(broker.address())
                .run(script.replace("$ROW", fields(ROW))
                        .replace("$RESCALED", fields(ROW.replace("value: \"2\"", "value: \"3\""))));
    }

    private static String fields(String schema) throws IOException {
        return "schemaType:'PROTOBUF',schema:" + RawClient.JSON.writeValueAsString(schema);
    }

    @Test
    void aRowWithADecimalAndSmallIntegersIsRegisteredAndServedWithItsOptions(@TempDir Path directory)
            throws IOException {
        try (Broker broker = TestBroker.start(directory)) {
            run(broker, """
                    POST /subjects/stock-value/versions {$ROW} => {id:1}
                    POST /subjects/stock-value {$ROW} => {id:1,version:1}
                    GET /schemas/ids/1 => {$ROW}
                    POST /subjects/stock-value/versions {$RESCALED} => {id:2}
                    GET /subjects/stock-value/versions/latest => {$RESCALED,version:2}
                    """);

            String serialized = new RegistryScript(broker.address())
                    .send("GET", "/schemas/ids/1?format=serialized", "", "")
                    .json()
                    .path("schema")
                    .asText();
            assertThat(FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized))
                            .getMessageType(0)
                            .getFieldList())
                    .map(field -> TextFormat.printer().printToString(field.getOptions()))
                    .satisfiesExactly(
                            shelf -> assertThat(shelf).containsSubsequence("connect.type", "int8"),
                            amount -> assertThat(amount).containsSubsequence("connect.type", "int16"),
                            price -> assertThat(price).containsSubsequence("precision", "9", "scale", "2"));
        }
    }
}

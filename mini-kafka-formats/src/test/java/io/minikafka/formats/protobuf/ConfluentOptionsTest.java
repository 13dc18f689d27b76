package io.minikafka.formats.protobuf;

import static io.minikafka.formats.protobuf.Protos.parse;
import static io.minikafka.formats.protobuf.Protos.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Kafka Connect's converter marks decimals and small integers with an option that it does not import. */
final class ConfluentOptionsTest {
    private static final String ROW = """
            import "confluent/type/decimal.proto";
            message Row {
              int32 age = 1 [(confluent.field_meta) = { params: [{ key: "connect.type", value: "int8" }] }];
              confluent.type.Decimal price = 2 [(confluent.field_meta) = { params: [{ key: "scale", value: "2" }] }];
            }
            """;

    @Test
    void theOptionIsPartOfTheSchemaAlsoInItsDescriptor() {
        ProtobufSchema row = proto3(ROW);

        ProtobufSchema ofDescriptor = parse(row.serialized());

        assertThat(ofDescriptor.text()).contains("confluent.field_meta", "int8");
        assertThat(ofDescriptor.fingerprint(false)).isEqualTo(row.fingerprint(false));
        assertThat(proto3(ROW.replace("int8", "int16")).fingerprint(false)).isNotEqualTo(row.fingerprint(false));
    }

    @Test
    void aFieldMayHaveRules() {
        ProtobufSchema schema = proto3("import 'confluent/meta.proto'; message M {"
                + " int32 a = 1 [(confluent.field_meta) = { rules: [{ name: 'positive', expr: 'this > 0' }] }]; }");

        assertThat(parse(schema.serialized()).text()).contains("positive", "this > 0");
    }

    @Test
    void anOptionOfTheFileKeepsItsNumber() {
        String own = "import 'google/protobuf/descriptor.proto';"
                + " extend google.protobuf.FieldOptions { string unit = 1088; } message M { int32 a = 1 [%s]; }";

        assertThat(parse(proto3(own.formatted("(unit) = 'kg'")).serialized()).text())
                .contains("(unit)", "kg");
        assertThatThrownBy(() -> proto3(own.formatted("(confluent.field_meta).doc = 'a'")))
                .hasMessageContaining("is unknown");
    }
}

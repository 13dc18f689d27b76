package io.minikafka.formats.protobuf;

import static io.minikafka.formats.protobuf.Protos.descriptor;
import static io.minikafka.formats.protobuf.Protos.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that protoc refuses and other registries store. */
final class InvalidFilesTest {
    private static ParsedSchema invalid(String declarations) {
        return invalid(declarations, Map.of());
    }

    private static ParsedSchema invalid(String declarations, Map<String, ParsedSchema> references) {
        String text = "syntax = 'proto3';\n" + declarations;
        ParsedSchema schema = Protos.imported(text, references);
        assertThat(schema.violations()).hasSize(1);
        assertThat(schema.text()).isEqualTo(text);
        return schema;
    }

    private static ByteBuffer hex(String payload) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(payload));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message M { int32 a = 1 [(gogoproto.nullable) = false]; } | 000805 | {"a":5}
            import 'validate/validate.proto'; message M { int32 a = 1 [(validate.rules).int32.gt = 0]; } | 000805 | {"a":5}
            message M { google.protobuf.Duration a = 1; google.type.Month b = 2; } | 000a0208051002 | {"a":"5s","b":"FEBRUARY"}
            enum E { A = 1; B = 2; } message M { E a = 1; } | 000802 | {"a":"B"}
            enum E { A = 0; B = 1; } enum F { B = 0; A = 1; } message M { E a = 1; F b = 2; } | 0008011001 | {"a":"B","b":"A"}
            enum E { A = 0; B = 1; C = 1; } message M { E a = 1; } | 000801 | {"a":"B"}
            message M { int32 aB = 1; int32 a_b = 2; } | 0008051006 | {"aB":5,"a_b":6}
            message M { int32 a = 1 [json_name = 'x']; int32 b = 2 [json_name = 'x']; } | 0008051006 | {"a":5,"b":6}
            import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta) = { p.hint: 1 }]; } | 000805 | {"a":5}
            extend google.protobuf.FieldOptions { string unit = 5000; } message M { int32 a = 1 [(unit) = 'g']; } | 000805 | {"a":5}
            option colour = 1; option java_package = 1; option go_package = 'a'; option go_package = 'b'; option (a) = [1, 2]; message M {} | 00 | {}
            message M { reserved 1, 'a', 0, 9 to 7; int32 a = 1; extensions 5; oneof o {} } | 000805 | {"a":5}
            message M { oneof a { int32 a = 19000; } } | 00c0a30905 | {"a":5}
            message M { int32 a = 1 [default = x]; } | 00 | {"a":0}
            message M { repeated group G = 1 { int32 a = 1; } } | 000b08050c | {"g":[{"a":5}]}
            package my-shop; import 'google/type/date.proto'; import 'google/type/date.proto'; message M { M a = 1; } | 000a00 | {"a":{}}
            message M { int32 a = 1; } extend Gone { int32 b = 2; } service S { rpc R(Gone) returns (M); } | 000805 | {"a":5}
            import 'gone.proto'; message M { int32 a = 1; } message N { gone.Type b = 1; } | 000805 | {"a":5}
            """)
    void recordsAreReadAndWritten(String declarations, String payload, String json) {
        ParsedSchema schema = invalid(declarations);

        assertThat(schema.decode(hex(payload))).isEqualTo(json);
        assertThat(ByteBuffer.wrap(schema.encode(json, ""))).isEqualTo(hex(payload));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            import 'gone.proto'; message M { gone.Type a = 1; } | the type gone.Type of the field M.a is declared neither
            message M { int32 a = 1; int32 b = 1; } | already been used
            message M { int32 a = 1; int32 a = 2; } | already defined
            message M { int32 a = 0; } | positive
            message M { int32 a = 536870912; } | above 536870911
            message M { int32 a = 1; extensions 1; } | for extensions
            message M { int32 a-b = 1; } | not a valid identifier
            message M { int32 a.b = 1; } | dot
            message M { map<string, map<string, M>> a = 1; } | plain field
            message M { oneof o { map<string, M> a = 1; } } | plain field
            message M { option map_entry = 'yes'; int32 a = 1; } | map_entry
            message M { option map_entry = true; int32 b = 2; } | is a map entry
            enum E {} message M { E a = 1; } | at least one value
            """)
    void whereTheMeaningIsOpenEachUseIsRefusedWithTheReason(String declarations, String reason) {
        ParsedSchema schema = invalid(declarations);
        ParsedSchema valid = proto3("message M { int32 a = 1; }");

        assertThatThrownBy(() -> schema.decode(hex("000801")))
                .isInstanceOf(FormatException.NoJson.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> schema.validate(hex("00"))).hasMessageContaining(reason);
        assertThatThrownBy(() -> schema.encode("{\"a\":1}", "")).hasMessageContaining(reason);
        assertThat(valid.whyNotReads(schema)).singleElement().asString().contains(reason, "NONE");
        assertThat(schema.whyNotReads(valid)).singleElement().asString().contains(reason, "NONE");
        assertThat(invalid("/* again */ " + declarations).fingerprint(false)).isEqualTo(schema.fingerprint(false));
        assertThat(descriptor(schema).getMessageType(0).getName()).isEqualTo("M");
    }

    @Test
    void aValidVersionIsComparedByItsFields() {
        ParsedSchema old =
                invalid("import 'gone.proto'; message M { google.protobuf.Timestamp a = 1 [(gone.x) = 1]; }");
        String next = "import 'google/protobuf/timestamp.proto'; message M { %s a = 1; bool b = 2; }";

        assertThat(proto3(next.formatted("google.protobuf.Timestamp")).whyNotReads(old))
                .isEmpty();
        assertThat(proto3(next.formatted("int64")).whyNotReads(old)).hasSize(1);
        assertThat(descriptor(old).getDependencyList()).containsExactly("google/protobuf/timestamp.proto");
    }

    @Test
    void whatIsInvalidCountsForTheFingerprint() {
        String text = "message M { int32 a = 1 [%s]; }";
        String fingerprint = invalid(text.formatted("(x) = 1, (y) = 2")).fingerprint(true);

        assertThat(invalid(text.formatted("(y) = 2, (x) = 1")).fingerprint(true))
                .isEqualTo(fingerprint);
        assertThat(invalid(text.formatted("(x) = 1, (y) = 3")).fingerprint(true))
                .isNotEqualTo(fingerprint);
        assertThat(invalid("import 'a';").fingerprint(true))
                .isNotEqualTo(invalid("import 'b';").fingerprint(true))
                .isNotEqualTo(Protos.parse("syntax = 'proto3'; import 'a';", Map.of("a", proto3("")))
                        .fingerprint(true));
    }

    @Test
    void normalizingDoesNotTurnItIntoAValidText() {
        ParsedSchema schema = invalid("option (x) = 1; message M { repeated AEntry a = 1;"
                + " message AEntry { option map_entry = true; string key = 1; bool value = 2; } message N {} }");

        assertThat(schema.textWithoutCountedMapEntries()).isEmpty();
    }

    @Test
    void aValidFileMayReferToIt() {
        String common = "import 'gone.proto'; message Known { int32 n = 1; } message Open { Gone g = 1; }";
        String text = "syntax = 'proto3'; import 'common.proto'; message M { Known a = 1; Open b = 2; }";
        ParsedSchema schema = Protos.parse(text, Map.of("common.proto", invalid(common)));

        assertThat(schema.decode(hex("000a020805"))).isEqualTo("{\"a\":{\"n\":5}}");
        assertThatThrownBy(() -> schema.decode(hex("001200"))).hasMessageContaining("the type Gone");
        assertThat(schema.whyNotReads(Protos.parse(text, Map.of("common.proto", invalid(common)))))
                .isEmpty();
        assertThat(schema.whyNotReads(
                        Protos.parse(text, Map.of("common.proto", invalid(common.replace("Gone g", "Other g"))))))
                .hasSize(1);
    }

    @Test
    void anUnusableReferenceLeavesOnlyItsOwnTypesUnknown() {
        ParsedSchema schema = invalid(
                "import 'broken.proto'; message M { int32 a = 1; } message N { B b = 1; }",
                Map.of("broken.proto", invalid("message B { int32 a = 1; int32 b = 1; }")));

        assertThat(schema.violations()).singleElement().asString().contains("the import broken.proto cannot be used");
        assertThat(schema.decode(hex("000805"))).isEqualTo("{\"a\":5}");
        assertThatThrownBy(() -> schema.decode(hex("0202"))).hasMessageContaining("the type B");
    }

    @Test
    void aTypeIsFoundInTheReferenceOfAReference() {
        ParsedSchema outer = Protos.parse(
                "import 'inner.proto';", Map.of("inner.proto", proto3("package p; message Inner { int32 n = 1; }")));
        ParsedSchema schema = invalid(
                "package p.q; import 'gone.proto'; import public 'outer.proto'; message M { Inner a = 1; }",
                Map.of("outer.proto", outer));

        assertThat(schema.decode(hex("000a020805"))).isEqualTo("{\"a\":{\"n\":5}}");
        assertThat(descriptor(schema).getDependencyList()).containsExactly("outer.proto", "inner.proto");
        assertThat(descriptor(schema).getPublicDependencyList()).containsExactly(0);
    }

    @Test
    void anUnknownNumberOfAClosedEnumIsNotShownAsItsFirstValue() {
        ParsedSchema schema = invalid(
                "import 'e.proto'; message M { E a = 1; }",
                Map.of("e.proto", Protos.parse("enum E { A = 0; B = 1; }")));

        assertThat(schema.decode(hex("000801"))).isEqualTo("{\"a\":\"B\"}");
        assertThatThrownBy(() -> schema.decode(hex("000807"))).hasMessageContaining("has no value 7");
    }
}

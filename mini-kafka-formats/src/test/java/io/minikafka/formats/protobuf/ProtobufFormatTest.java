package io.minikafka.formats.protobuf;

import static io.minikafka.formats.protobuf.Protos.base64;
import static io.minikafka.formats.protobuf.Protos.descriptor;
import static io.minikafka.formats.protobuf.Protos.parse;
import static io.minikafka.formats.protobuf.Protos.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.minikafka.common.formats.FormatException;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class ProtobufFormatTest {
    /** The library has both the texts of these files and what protoc made of them. */
    @ParameterizedTest
    @ValueSource(strings = {"descriptor", "api", "struct", "type", "wrappers", "java_features"})
    void aTextAndTheDescriptorInItsGeneratedCodeAreOneSchema(String file) throws IOException {
        String name = "google/protobuf/" + file + ".proto";
        try (InputStream in = FileDescriptorProto.class.getResourceAsStream("/" + name)) {
            ProtobufSchema text = parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            ProtobufSchema generated =
                    parse(base64(BuiltInImports.find(name).orElseThrow().toProto()));

            assertThat(generated.fingerprint(false)).isEqualTo(text.fingerprint(false));
        }
    }

    @Test
    void fingerprintsNeverChange() {
        assertThat(Protos.ALL.stream().map(text -> Protos.parseOld(text).fingerprint(false)))
                .containsExactly(
                        "6c7d293eaabc71fd73a242a4f3240d68f7af76b72d79e9ebc74b807169ed1d29",
                        "6d7ad3ab83ae427105399d4761a4c97613dedaa5aca592086db5631fdf49d06b",
                        "baeab5ec3f7f674c196ddf38f7eef75a27ce3ba0c34836d698934d2f7090c215");
        assertThat(parse(Protos.PROTO3).fingerprint(false))
                .isEqualTo("12d665ab0a4c1b07bf8bffe5ff03b74227781d4957175a5b5fc88fa0725772fd");
        assertThat(parse(Protos.PROTO3).fingerprint(true))
                .isEqualTo("773b7e3cd2def39104989f9c5fb83e0f36736f9f48c1b2f21f183324c04bf0de");
    }

    @Test
    void aTextIsKeptAndItsDescriptorIsTheSameSchema() {
        for (String text : Protos.ALL) {
            ProtobufSchema schema = parse(text);

            assertThat(schema.text()).isEqualTo(text);
            assertThat(descriptor(schema).getName()).isEqualTo("default");
            assertThat(parse(schema.serialized()).fingerprint(false)).isEqualTo(schema.fingerprint(false));
        }
    }

    @Test
    void aDescriptorIsPrintedWithMessagesBeforeEnums() {
        String sent = proto3(
                        "package p; enum E { Z = 0; } message M { message N {} map<string, E> a = 1; optional N b = 2 [deprecated = true]; }")
                .serialized();

        assertThat(parse(sent).text()).isEqualTo("""
                syntax = "proto3";
                package p;

                message M {
                  message N {
                  }
                  map<string, .p.E> a = 1;
                  optional .p.M.N b = 2 [deprecated = true];
                }

                enum E {
                  Z = 0;
                }
                """);
    }

    @Test
    void defaultsAreWrittenAsProtocWritesThem() {
        DescriptorProto legacy = descriptor(parse(Protos.PROTO2)).getMessageType(1);

        assertThat(legacy.getFieldList())
                .extracting(FieldDescriptorProto::getDefaultValue)
                .containsExactly("-16", "\\007\\377\\'", "1e+10", "", "TWO");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | message M { int32 a = 1; M b_c = 2; } | message M { .M b_c = 2 [json_name = 'bC']; /* first */ int32 a = 1; }
            true  | message M { oneof x { bool a = 1; } oneof y { bool b = 2; } } | message M { oneof y { bool b = 2; } oneof x { bool a = 1; } }
            true  | import 'google/type/date.proto'; import public 'google/type/money.proto'; | import public 'google/type/money.proto'; import 'google/type/date.proto';
            true  | option go_package = 'a'; option java_package = 'b'; | option java_package = 'b'; option go_package = 'a';
            true  | import 'confluent/meta.proto'; option (confluent.file_meta) = { doc: 'd' params { key: 'a' } params { key: 'b' } }; | import 'confluent/meta.proto'; option (confluent.file_meta).params = { key: 'b' }; option (confluent.file_meta).params = { key: 'a' }; option (.confluent.file_meta).doc = 'd';
            true  | message M { map<string, M> by_id = 1; } | message M { repeated .M.ByIdEntry by_id = 1; message ByIdEntry { option map_entry = true; string key = 1; M value = 2; } }
            true  | message M {} service S { rpc R(M) returns (M); } | message M {} service S { rpc R(M) returns (M) {} }
            false | message A {} message B {} | message B {} message A {}
            false | message M { int32 a = 1; } | message M { optional int32 a = 1; }
            false | message M { int32 a = 1; } | message M { int32 a = 1 [json_name = 'b']; }
            false | message M { repeated int32 a = 1; } | message M { repeated int32 a = 1 [packed = false]; }
            false | import 'confluent/meta.proto'; option (confluent.file_meta).doc = 'a'; | import 'confluent/meta.proto'; option (confluent.file_meta).doc = 'b';
            """)
    void onlyWhatChangesTheMeaningChangesTheFingerprint(boolean same, String one, String other) {
        assertThat(proto3(one).fingerprint(false).equals(proto3(other).fingerprint(false)))
                .isEqualTo(same);
    }

    @Test
    void thePlaceOfADeclaredMapEntryCountsUnlessTheSchemaIsNormalized() {
        ProtobufSchema before = proto3(
                "message M { repeated AEntry a = 1; message AEntry { option map_entry = true; string key = 1; bool value = 2; } message N {} }");
        ProtobufSchema after = proto3("message M { map<string, bool> a = 1; message N {} }");

        assertThat(before.fingerprint(false)).isNotEqualTo(after.fingerprint(false));
        assertThat(before.fingerprint(true)).isEqualTo(after.fingerprint(true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message M { int32 a = 1 } | 25 | expected ';', but found '}'
            message M { int32 a = 1; | 25 | the text ends
            message M { N a = 1; } | 15 | "N" is not defined
            message M { int32 a = 1; bool b = 1; } | 31 | already been used
            message M { int32 a = 0; } | 23 | must be from 1 to 536870911
            message M { int32 a = 19000; } | 19 | keeps for itself
            message M { reserved 2 to 4; int32 a = 3; } | 36 | uses the number 3, which is reserved
            message M { reserved 'a'; int32 a = 3; } | 33 | has a reserved name
            message M { required int32 a = 1; } | 13 | 'required' is not allowed in proto3
            message M { int32 a = 1 [default = 2]; } | 19 | has a default
            message M { extensions 5; } | 9 | has extension ranges
            message M { int32 a_b = 1; int32 aB = 2; } | 34 | the JSON name of another field
            message M { map<double, M> a = 1; } | 28 | needs a key
            message M { oneof o {} } | 19 | at least one field
            message M { oneof o { repeated M a = 1; } } | 23 | not allowed in a oneof
            enum E { A = 1; } | 10 | must be 0
            enum E { A = 0; B = 0; } | 17 | allow_alias
            enum E { A = 0; reserved 0; } | 10 | which is reserved
            enum E { A = 0; } enum F { A = 0; } | 28 | declares A a second time
            import 'other.proto'; | 8 | needs a reference
            import 'a'; import 'a'; | 20 | imported twice
            option colour = 1; | 8 | FileOptions has no colour
            option (colour) = 1; | 8 | import the file that declares (colour)
            option deprecated = 'yes'; | 8 | has a wrong value
            option go_package = 'a'; option go_package = 'b'; | 33 | is set twice
            option features.field_presence = EXPLICIT; | 8 | need an edition
            option go_package = 'a; | 21 | the string does not end
            /* open | 1 | the comment does not end
            message Café {} | 12 | U+00E9
            """)
    void anErrorNamesItsLineAndColumn(String declarations, int column, String reason) {
        assertThatThrownBy(() -> proto3(declarations))
                .isInstanceOf(FormatException.class)
                .hasMessageStartingWith("line 2, column " + column + ": ")
                .hasMessageContaining(reason);
    }

    @Test
    void aDescriptorIsCheckedAsATextIs() {
        FileDescriptorProto.Builder file = descriptor(proto3("message M { int32 a = 1; }")).toBuilder();
        FileDescriptorProto.Builder injected = file.clone().setPackage("p; import 'google/type/date.proto'");
        file.getMessageTypeBuilder(0).addReservedName("a");

        assertThatThrownBy(() -> parse(base64(file.build()))).hasMessageContaining("M.a has a reserved name");
        assertThatThrownBy(() -> parse(base64(injected.clearMessageType().build())))
                .hasMessageContaining("no .proto file");
        file.getMessageTypeBuilder(0).getFieldBuilder(0).setDefaultValue("1".repeat(600));
        assertThatThrownBy(() -> parse(base64(file.build()))).hasMessageContaining("too long");
        file.getMessageTypeBuilder(0).getFieldBuilder(0).clearType();
        assertThatThrownBy(() -> parse(base64(file.build()))).hasMessageContaining("M.a has no type");
        assertThatThrownBy(() -> parse("nonsense")).hasMessageContaining("neither .proto text nor");
    }

    @Test
    void aReferenceGoesBeforeABuiltInFileAndPassesOnItsPublicImports() {
        ProtobufSchema date = proto3("package google.type; message Date { string iso = 1; }");
        ProtobufSchema all = parse("import public 'google/type/date.proto';", Map.of("google/type/date.proto", date));

        ProtobufSchema schema =
                parse("import 'all.proto'; message M { optional google.type.Date at = 1; }", Map.of("all.proto", all));

        assertThat(schema.decode(ByteBuffer.wrap(schema.encode("{\"at\":{\"iso\":\"x\"}}", ""))))
                .isEqualTo("{\"at\":{\"iso\":\"x\"}}");
        assertThat(descriptor(schema).getDependencyList()).containsExactly("all.proto");
    }

    @Test
    void noReferenceReplacesDescriptorProto() {
        ProtobufSchema schema =
                parse(Protos.PROTO2, Map.of("google/protobuf/descriptor.proto", proto3("message Other {}")));

        assertThat(schema.fingerprint(false)).isEqualTo(parse(Protos.PROTO2).fingerprint(false));
    }

    @Test
    void theCommonTypesAreBuiltIn() {
        for (String name : List.of(
                "calendar_period",
                "color",
                "date",
                "datetime",
                "dayofweek",
                "decimal",
                "expr",
                "fraction",
                "interval",
                "latlng",
                "localized_text",
                "money",
                "month",
                "phone_number",
                "postal_address",
                "quaternion",
                "timeofday")) {
            assertThat(BuiltInImports.find("google/type/" + name + ".proto")
                            .orElseThrow()
                            .getPackage())
                    .isEqualTo("google.type");
        }
        for (String name : List.of("confluent/type/decimal", "confluent/type/variant", "google/protobuf/go_features")) {
            assertThat(BuiltInImports.find(name + ".proto")).isPresent();
        }
    }

    @Test
    void messagesAreNestedAtMost32Deep() {
        String deepest = proto3("message M {".repeat(32) + "map<bool, M> a = 1;" + "}".repeat(32))
                .serialized();
        FileDescriptorProto.Builder deeper = descriptor(parse(deepest)).toBuilder();
        deeper.setMessageType(0, DescriptorProto.newBuilder().setName("M").addNestedType(deeper.getMessageType(0)));

        assertThatThrownBy(() -> proto3("message M {".repeat(33))).hasMessageContaining("more than 32 deep");
        assertThatThrownBy(() -> parse(base64(deeper.build()))).hasMessageContaining("more than 32 deep");
    }

    @Test
    void optionsAreNestedAtMost128Deep() {
        String text = Protos.PROTO2 + "message M { optional bool a = 1 [(rule) = {%s}]; }";
        ProtobufSchema deepest = parse(text.formatted("not {".repeat(127) + "}".repeat(127)));

        assertThat(parse(deepest.serialized()).fingerprint(false)).isEqualTo(deepest.fingerprint(false));
        assertThatThrownBy(() -> parse(text.formatted("not {".repeat(128) + "}".repeat(128))))
                .hasMessageContaining("more than 128 deep");
    }

    @Test
    void aShortTextCannotAskForMuchMemory() {
        String ranges =
                IntStream.rangeClosed(1, 2000).mapToObj(Integer::toString).collect(Collectors.joining(","));

        assertThatThrownBy(() -> proto3("option a = " + "1".repeat(513))).hasMessageContaining("at most 512");
        assertThatThrownBy(() -> proto3("package " + "p".repeat(511) + "; message M {}"))
                .hasMessageContaining("at most 512");
        assertThatThrownBy(() -> parse("message M { extensions " + ranges + " [(a) = '" + "x".repeat(1000) + "']; }"))
                .hasMessageContaining("1000000 steps");
    }

    @Test
    void aRandomFileIsTheSameAfterPrinting() {
        Seeds.range(30).forAll(inputs -> {
            ProtobufSchema schema = parse(inputs.draw(random -> "package p.q; " + randomMessage("M", 3, random)));

            assertThat(descriptor(parse(schema.serialized()))).isEqualTo(descriptor(schema));
        });
    }

    private static String randomMessage(String name, int depth, Random random) {
        List<String> parts = new ArrayList<>();
        for (int i = 1, count = random.nextInt(8); i <= count; i++) {
            parts.add(
                    switch (random.nextInt(depth == 0 ? 6 : 7)) {
                        case 0 ->
                            "optional double a_# = # [default = "
                                    + random.nextGaussian() * Math.pow(10, random.nextInt(60) - 30) + "];";
                        case 1 ->
                            "required bytes b# = # [default = '\\" + Integer.toOctalString(random.nextInt(256)) + "'];";
                        case 2 -> "map<sint32, q.M> c_# = #;";
                        case 3 -> "oneof d# { M e# = #; group F# = 10# {} }";
                        case 4 -> "enum G# { H# = -#; } repeated G# i# = # [packed = true];";
                        case 5 -> "reserved #; extensions 20#;";
                        default -> randomMessage("N" + i, depth - 1, random);
                    });
            parts.set(i - 1, parts.get(i - 1).replace("#", Integer.toString(i)));
        }
        Collections.shuffle(parts, random);
        return "message " + name + " { " + String.join(" ", parts) + " }";
    }

    @Test
    void damagedInputIsAcceptedOrRefusedButNeverCrashes() {
        Seeds.range(200)
                .forAll(inputs -> ProtobufFuzz.fuzzerTestOneInput(inputs.draw(ProtobufFormatTest::randomChange)));
    }

    private static byte[] randomChange(Random random) {
        byte[] change = new byte[4 + random.nextInt(3)];
        random.nextBytes(change);
        change[3] = (byte) (random.nextBoolean() ? change.length - 4 : random.nextInt(12));
        for (int i = 4; i < change.length; i++) {
            change[i] &= (byte) (random.nextInt(4) == 0 ? 255 : 127);
        }
        return change;
    }
}

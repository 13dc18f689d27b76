package io.minikafka.formats.protobuf;

import static io.minikafka.formats.protobuf.Protos.parse;
import static io.minikafka.formats.protobuf.Protos.proto3;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProtobufCompatibilityTest {
    private static final List<List<String>> GROUPS = List.of(
            List.of("int32", "int64", "uint32", "uint64", "bool", "E"),
            List.of("sint32", "sint64"),
            List.of("fixed32", "sfixed32"),
            List.of("fixed64", "sfixed64"),
            List.of("string", "bytes"),
            List.of("float"),
            List.of("double"),
            List.of("M"),
            List.of("N"));

    private static ProtobufSchema message(String body) {
        return parse("message M { " + body + " } message N {} enum E { Z = 0; }");
    }

    @Test
    void aTypeMayChangeWithinItsGroupOnly() {
        for (List<String> group : GROUPS) {
            for (String type : group) {
                ProtobufSchema writer = message("optional " + type + " a = 1;");

                assertThat(GROUPS.stream()
                                .flatMap(List::stream)
                                .filter(other -> message("optional " + other + " b = 1;")
                                        .whyNotReads(writer)
                                        .isEmpty()))
                        .containsExactlyElementsOf(group);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional bool a = 1; | optional string a = 2; |
            optional string a = 1; | repeated string a = 1; |
            repeated N a = 1; | optional N a = 1; |
            optional int32 a = 1; | repeated int32 a = 1; | M.a: field 1 is repeated only for the reader
            repeated E a = 1; | optional E a = 1; | M.a: field 1 is repeated only for the writer
            optional bool a = 1; | optional bool a = 1; required bool b = 2; | M.b: the reader requires field 2
            optional bool a = 1; | required bool a = 1; | M.a: the reader requires field 1
            required bool a = 1; | optional bool b = 2; | M.a: the reader lacks the required field 1
            message Inner {} | message Renamed {} | M.Inner: the reader lacks this message
            map<string, bool> a = 1; | optional bool b = 2; |
            map<string, bool> a = 1; | map<string, int32> renamed = 1; |
            map<string, bool> a = 1; | map<string, string> renamed = 1; | M.RenamedEntry.value: field 2 is string for the reader and bool for the writer
            optional group G = 1 {} | message G {} optional G g = 1; | M.g: field 1 is M.G for the reader and the group M.G
            optional bool a = 1; | oneof o { bool a = 1; bool b = 2; } |
            oneof o { bool a = 1; bool b = 2; } | oneof renamed { bool a = 1; bool b = 2; bool c = 3; } |
            oneof o { bool a = 1; bool b = 2; } | oneof o { bool a = 1; } optional bool b = 2; |
            oneof o { bool a = 1; bool b = 2; } | oneof renamed { bool a = 1; } | M.renamed: the reader's oneof lacks field 2
            oneof o { bool a = 1; } | oneof o { bool b = 2; } | M.o: the reader's oneof lacks field 1
            optional bool a = 1; optional bool b = 2; | oneof o { bool a = 1; bool b = 2; } | M.o: the writer may set both a and b
            oneof o { bool a = 1; } oneof p { bool b = 2; } | oneof o { bool a = 1; bool b = 2; } | M.o: the writer may set both a and b
            """)
    void aReaderIsRefusedWithThePathAndTheReason(String writer, String reader, String reason) {
        List<String> reasons = message(reader).whyNotReads(message(writer));

        assertThat(reasons).hasSize(reason == null ? 0 : 1).allMatch(found -> found.startsWith(reason));
    }

    @Test
    void thePackageMustStay() {
        assertThat(proto3("package b;").whyNotReads(proto3("package a;")))
                .singleElement()
                .asString()
                .startsWith("package: the reader has 'b'");
    }

    @Test
    void importedMessagesAreComparedByTheirFieldsAndMayChangeTheirPackage() {
        ProtobufSchema writer = importing("v1", "int32");

        assertThat(importing("v2", "int64").whyNotReads(writer)).isEmpty();
        assertThat(importing("v1", "string").whyNotReads(writer))
                .singleElement()
                .asString()
                .startsWith("v1.Node.id: ");
    }

    private static ProtobufSchema importing(String packageName, String type) {
        ProtobufSchema node =
                proto3("package " + packageName + "; message Node { " + type + " id = 1; Node next = 2; }");
        return parse(
                "import 'node.proto'; message M { optional " + packageName + ".Node a = 1; }",
                Map.of("node.proto", node));
    }
}

package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sample files that use the whole language between them, and short ways to parse. */
final class Protos {
    static final String PROTO3 = """
            syntax = "proto3";
            package shop.v1;
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/any.proto";
            import public "google/protobuf/struct.proto";
            import "confluent/meta.proto";
            option java_package = "com." 'shop';
            enum State { option allow_alias = true; NEW = 0; PAID = 1; SETTLED = 1; LOST = -1; reserved 5 to 9; }
            // An order.
            message Order {
              option (confluent.message_meta) = { doc: "café" params: [{key: "b" value: "1"}, {key: "a"}] };
              string customer_name = 1 [json_name = "who", (confluent.field_meta).tags = "PII"];
              map<string, Line> lines = 2;
              message Line { sint64 count = 1; double price = 2; }
              optional uint32 rank = 3;
              oneof payment { bytes token = 5; fixed64 account = 4; }
              repeated State states = 6 [packed = false];
              repeated float weights = 7;
              google.protobuf.Timestamp at = 8;
              google.protobuf.Any extra = 9;
              google.protobuf.Value note = 10;
              Order parent = 11; /* for a refund */
              map<int32, bool> flags = 0xC;
              reserved 20, 30 to max;
              reserved "old";
            }
            service Orders { rpc Watch(Order) returns (stream Order.Line) { option deprecated = true; } }
            """;
    static final String PROTO2 = """
            import "google/protobuf/descriptor.proto";
            message Rule { optional int32 min = 1; repeated Rule all = 2; optional Rule not = 3; extensions 10 to 20; }
            extend Rule { optional string hint = 10; }
            extend google.protobuf.FieldOptions { optional Rule rule = 5000; repeated uint64 codes = 5001; }
            message Legacy {
              required int32 id = 1 [default = -0x10, (rule).not.min = -1, (rule).(hint) = "h"];
              optional bytes raw = 2 [default = "\\a\\xff'", (codes) = 18446744073709551615, (codes) = 010];
              optional float ratio = 3 [default = 1e10, (rule) = { all { min: 1 } all < [hint]: 'x' > }];
              extend Rule { optional group Note = 11 { optional double at = 1 [default = -inf]; } }
              repeated group Item = 4 { optional string name = 1 [default = "a\\n\\u00e9"]; }
              enum Kind { ONE = 1; TWO = 2; }
              optional Kind kind = 5 [default = TWO];
            }
            """;
    static final String EDITION = """
            edition = "2024";
            import option "google/protobuf/cpp_features.proto";
            option features.field_presence = IMPLICIT;
            export message Modern {
              int32 id = 1 [features.field_presence = LEGACY_REQUIRED];
              Modern child = 2 [features = { message_encoding: DELIMITED }];
              map<string, string> labels = 3 [features.utf8_validation = NONE];
              string name = 4 [features.(pb.cpp).string_type = VIEW];
              local enum Kind { option features.enum_type = CLOSED; KIND_ONE = 1; }
              reserved old;
            }
            """;
    static final List<String> ALL = List.of(PROTO3, PROTO2, EDITION);

    private Protos() {}

    static ProtobufSchema parse(String text) {
        return parse(text, Map.of());
    }

    static ProtobufSchema parse(String text, Map<String, ParsedSchema> references) {
        ParsedSchema schema = imported(text, references);
        violation(schema).ifPresent(refusal -> {
            throw refusal;
        });
        return (ProtobufSchema) schema;
    }

    static Optional<FormatException> violation(ParsedSchema schema) {
        return schema.violations().stream().findFirst().map(FormatException::new);
    }

    /** It may have a violation. */
    static ParsedSchema imported(String text, Map<String, ParsedSchema> references) {
        return new ProtobufFormat().parse(text, references, ParseMode.RECORDS, HeapUse.unlimited());
    }

    /** As release 8d47a080 has parsed it. The descriptor is that of protoc. */
    static ProtobufSchema parseOld(String text) {
        return (ProtobufSchema) new ProtobufFormat().parse(text, Map.of(), ParseMode.OLD_RECORDS, HeapUse.unlimited());
    }

    static ProtobufSchema proto3(String declarations) {
        return parse("syntax = 'proto3';\n" + declarations);
    }

    static String base64(FileDescriptorProto file) {
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }

    static FileDescriptorProto descriptor(ParsedSchema schema) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema.serialized()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}

package io.minikafka.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.minikafka.common.formats.FieldKind;
import java.util.Set;

/** Finds what a field of a Protobuf message takes in JSON. */
final class ProtobufFieldKinds {
    private ProtobufFieldKinds() {}

    static Set<FieldKind> of(Descriptor message, String name) {
        return message.getFields().stream()
                .filter(field ->
                        field.getName().equals(name) || field.getJsonName().equals(name))
                .findFirst()
                .map(field -> Set.of(FieldKind.ABSENT, field.isRepeated() ? FieldKind.STRUCTURE : kind(field)))
                .orElse(Set.of());
    }

    private static FieldKind kind(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE -> FieldKind.NUMBER;
            case BOOLEAN -> FieldKind.BOOLEAN;
            case STRING, BYTE_STRING, ENUM -> FieldKind.TEXT;
            case MESSAGE -> kind(field.getMessageType());
        };
    }

    private static FieldKind kind(Descriptor type) {
        return switch (type.getFile().getPackage().equals("google.protobuf") ? type.getName() : "") {
            case "Timestamp" -> FieldKind.INSTANT;
            case "Duration", "FieldMask", "StringValue", "BytesValue" -> FieldKind.TEXT;
            case "Int32Value", "Int64Value", "UInt32Value", "UInt64Value", "FloatValue", "DoubleValue" ->
                FieldKind.NUMBER;
            case "BoolValue" -> FieldKind.BOOLEAN;
            default -> FieldKind.STRUCTURE;
        };
    }
}

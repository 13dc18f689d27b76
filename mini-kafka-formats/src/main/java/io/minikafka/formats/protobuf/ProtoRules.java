package io.minikafka.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.minikafka.common.formats.FormatException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The rules of the language that protoc checks and protobuf-java does not. */
final class ProtoRules {
    private record Range(int last, String owner) {}

    private static final Set<FieldDescriptor.JavaType> KEY_TYPES = EnumSet.of(
            FieldDescriptor.JavaType.INT,
            FieldDescriptor.JavaType.LONG,
            FieldDescriptor.JavaType.BOOLEAN,
            FieldDescriptor.JavaType.STRING);

    private final String syntax;
    private final BiFunction<String, String, FormatException> error;
    private final Violations violations;
    private final Set<String> names = new HashSet<>();

    private ProtoRules(String syntax, Violations violations, BiFunction<String, String, FormatException> error) {
        this.syntax = syntax;
        this.violations = violations;
        this.error = error;
    }

    /** Adds what {@code error} makes of the full name of an element and the reason. */
    static void check(FileDescriptor file, Violations violations, BiFunction<String, String, FormatException> error) {
        ProtoRules rules = new ProtoRules(file.toProto().getSyntax(), violations, error);
        Elements.messages(file).forEach(rules::message);
        file.getEnumTypes().forEach(rules::enumeration);
        Set<List<Object>> numbers = new HashSet<>();
        Elements.extensions(file).forEach(extension -> rules.extension(extension, numbers));
    }

    private void message(Descriptor message) {
        declare(message, message.getFullName());
        refuseIf(
                syntax.equals("proto3") && message.isExtendable(),
                message,
                "has extension ranges, which proto3 does not allow");
        NavigableMap<Integer, Range> numbers = new TreeMap<>();
        message.toProto()
                .getReservedRangeList()
                .forEach(range -> claim(numbers, range.getStart(), range.getEnd() - 1, message, "reserved"));
        message.toProto()
                .getExtensionRangeList()
                .forEach(range -> claim(numbers, range.getStart(), range.getEnd() - 1, message, "for extensions"));
        Set<String> reserved = new HashSet<>(message.toProto().getReservedNameList());
        for (FieldDescriptor field : message.getFields()) {
            field(field);
            claim(numbers, field.getNumber(), field.getNumber(), field, "taken");
            refuseIf(reserved.contains(field.getName()), field, "has a reserved name");
            unusableIf(message.isExtensionNumber(field.getNumber()), field, "has a number that is for extensions");
        }
        for (OneofDescriptor oneof : message.getRealOneofs()) {
            declare(oneof, oneof.getFullName());
            refuseIf(oneof.getFieldCount() == 0, oneof, "needs at least one field");
        }
        message.getEnumTypes().forEach(this::enumeration);
        if (message.getOptions().getMapEntry()) {
            List<String> parts = message.getFields().stream()
                    .filter(field -> !field.isRepeated())
                    .map(field -> field.getName() + field.getNumber())
                    .sorted()
                    .toList();
            if (unusableIf(
                    message.getFields().size() != 2 || !parts.equals(List.of("key1", "value2")),
                    message,
                    "is a map entry, so its fields must be key = 1 and value = 2")) {
                return;
            }
            unusableIf(
                    !KEY_TYPES.contains(message.findFieldByNumber(1).getJavaType()),
                    message,
                    "needs a key that is a whole number, a bool or a string");
        }
    }

    private void field(FieldDescriptor field) {
        declare(field, field.getFullName());
        unusableIf(
                !field.isExtension() && field.getNumber() > ProtoParser.MAX_FIELD_NUMBER,
                field,
                "has a number above " + ProtoParser.MAX_FIELD_NUMBER);
        boolean closed = field.getType() == FieldDescriptor.Type.ENUM
                && field.getEnumType().isClosed();
        refuseIf(
                field.getNumber() / 1000 == 19,
                field,
                "has a number from 19000 to 19999, which Protobuf keeps for itself");
        refuseIf(
                syntax.equals("proto3") && field.hasDefaultValue(),
                field,
                "has a default, which proto3 does not allow");
        refuseIf(
                closed
                        && !field.isExtension()
                        && (syntax.equals("proto3") || (!field.hasPresence() && !field.isRepeated())),
                field,
                "has a closed enum, as those of proto2 are; proto3 and implicit presence need an open one");
        refuseIf(
                !field.hasPresence() && field.hasDefaultValue(), field, "has a default, which needs explicit presence");
        refuseIf(
                syntax.equals("editions") && field.getOptions().hasPacked(),
                field,
                "has the option packed; editions have features.repeated_field_encoding");
    }

    private void extension(FieldDescriptor field, Set<List<Object>> numbers) {
        field(field);
        boolean ofOptions = field.getContainingType().getFullName().matches("google\\.protobuf\\.\\w+Options");
        refuseIf(syntax.equals("proto3") && !ofOptions, field, "extends a message, but proto3 may only extend options");
        refuseIf(field.isRequired(), field, "is an extension, so it cannot be required");
        boolean repeats = !numbers.add(List.of(field.getContainingType(), field.getNumber()));
        boolean ofRecords = !ofOptions && !field.getContainingType().getFile().equals(UnknownType.FILE);
        refuseIf(repeats, field, "has the number of another extension");
        unusableIf(repeats && ofRecords, field, "has the number of another extension");
    }

    private void enumeration(EnumDescriptor type) {
        declare(type, type.getFullName());
        refuseIf(
                !type.isClosed() && type.getValue(0).getNumber() != 0,
                type.getValue(0),
                "is the first value of an open enum, so it must be 0");
        NavigableMap<Integer, Range> numbers = new TreeMap<>();
        type.toProto()
                .getReservedRangeList()
                .forEach(range -> claim(numbers, range.getStart(), range.getEnd(), type, "reserved"));
        Set<String> reserved = new HashSet<>(type.toProto().getReservedNameList());
        Set<Integer> seen = new HashSet<>();
        for (EnumValueDescriptor value : type.getValues()) {
            declare(value, Elements.join(Elements.parent(type.getFullName()), value.getName()));
            refuseIf(reserved.contains(value.getName()), value, "has a reserved name");
            if (seen.add(value.getNumber()) || !type.getOptions().getAllowAlias()) {
                claim(
                        numbers,
                        value.getNumber(),
                        value.getNumber(),
                        value,
                        "taken; option allow_alias = true permits that");
            }
        }
    }

    private void declare(GenericDescriptor element, String name) {
        refuseIf(
                !names.add(name),
                element,
                "declares " + name
                        + " a second time (oneofs count, and the values of an enum are in the scope around it)");
    }

    private void claim(
            NavigableMap<Integer, Range> numbers, int first, int last, GenericDescriptor element, String owner) {
        Map.Entry<Integer, Range> below = numbers.floorEntry(last);
        if (below != null && below.getValue().last() >= first) {
            refuseIf(
                    true,
                    element,
                    "uses the number " + Math.max(first, below.getKey()) + ", which is "
                            + below.getValue().owner());
        }
        numbers.put(first, new Range(last, owner));
    }

    private void refuseIf(boolean wrong, GenericDescriptor element, String reason) {
        if (wrong) {
            violations.add(() -> error(element, reason));
        }
    }

    /** Returns {@code wrong}. */
    private boolean unusableIf(boolean wrong, GenericDescriptor element, String reason) {
        if (wrong) {
            violations.addFatal(() -> error(element, reason));
        }
        return wrong;
    }

    private FormatException error(GenericDescriptor element, String reason) {
        return error.apply(element.getFullName(), element.getFullName() + " " + reason);
    }
}

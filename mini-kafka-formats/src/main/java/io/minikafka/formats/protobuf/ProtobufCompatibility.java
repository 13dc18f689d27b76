package io.minikafka.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.minikafka.common.formats.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds what a reader would lose or misread of a writer's messages. Fields are matched by number, and messages by name. */
final class ProtobufCompatibility {
    private record Pair(Descriptor reader, Descriptor writer) {}

    private static final int MAX_REASONS = 100;
    private static final String NEW_NUMBER = "; reserve the number, and add a field with a new one";

    private final List<String> reasons = new ArrayList<>();
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> open = new ArrayDeque<>();

    private ProtobufCompatibility() {}

    static List<String> reasons(FileDescriptor reader, FileDescriptor writer, Steps steps) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of("package: the reader has '" + reader.getPackage() + "' and the writer '"
                    + writer.getPackage() + "'; keep the package, or use another subject");
        }
        ProtobufCompatibility comparison = new ProtobufCompatibility();
        Map<String, Descriptor> known = new HashMap<>();
        Elements.messages(reader).forEach(message -> known.put(message.getFullName(), message));
        for (Descriptor message : Elements.declaredMessages(writer)) { // a map entry is compared with its field
            if (known.containsKey(message.getFullName())) {
                comparison.add(known.get(message.getFullName()), message);
            } else {
                comparison.refuse(message, "the reader lacks this message; keep it, under its name");
            }
        }
        while (!comparison.open.isEmpty()) {
            Pair pair = comparison.open.remove();
            steps.take(1 + pair.reader().getFieldCount() + pair.writer().getFieldCount());
            comparison.fields(pair.reader(), pair.writer());
            comparison.oneofs(pair.reader(), pair.writer());
        }
        return comparison.reasons;
    }

    private void add(Descriptor reader, Descriptor writer) {
        if (!reader.equals(writer) && seen.add(new Pair(reader, writer))) {
            open.add(new Pair(reader, writer));
        }
    }

    private void fields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired())) {
                refuse(
                        read,
                        "the reader requires field " + read.getNumber()
                                + ", which the writer may leave out; make it optional");
            }
            if (written != null) {
                field(read, written);
            }
        }
        for (FieldDescriptor written : writer.getFields()) {
            if (written.isRequired() && reader.findFieldByNumber(written.getNumber()) == null) {
                refuse(written, "the reader lacks the required field " + written.getNumber() + "; keep it");
            }
        }
    }

    private void field(FieldDescriptor read, FieldDescriptor written) {
        if (UnknownType.isTypeOf(read) || UnknownType.isTypeOf(written)) {
            // A linked file is named by its content, and both schemas may refer to the same one.
            if (!read.getFile().getName().equals(written.getFile().getName())
                    || !read.getFullName().equals(written.getFullName())) {
                refuse(
                        read,
                        UnknownType.describe(UnknownType.isTypeOf(read) ? read : written)
                                + ", so it cannot be compared; if the type is unchanged, set the compatibility to NONE for one registration");
            }
            return;
        }
        boolean sameGroup = group(read) == group(written);
        boolean messages = sameGroup && read.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        boolean otherMessage = messages
                && !read.isMapField()
                && !written.isMapField()
                && !localName(read).equals(localName(written));
        if (!sameGroup || otherMessage) {
            refuse(
                    read,
                    "field " + read.getNumber() + " is " + typeName(read) + " for the reader and " + typeName(written)
                            + " for the writer" + NEW_NUMBER);
        } else if (messages) {
            add(read.getMessageType(), written.getMessageType());
        } else if (read.isPackable() != written.isPackable()) {
            refuse(
                    read,
                    "field " + read.getNumber() + " is repeated only for the "
                            + (read.isRepeated() ? "reader" : "writer") + NEW_NUMBER);
        }
    }

    /** Types of one group have the same encoding. */
    private static FieldDescriptor.Type group(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32 -> FieldDescriptor.Type.SINT64;
            case SFIXED32 -> FieldDescriptor.Type.FIXED32;
            case SFIXED64 -> FieldDescriptor.Type.FIXED64;
            case STRING -> FieldDescriptor.Type.BYTES;
            default -> field.getType();
        };
    }

    /** An imported message may move to another package. */
    private static String localName(FieldDescriptor field) {
        String prefix = field.getMessageType().getFile().getPackage();
        return field.getMessageType().getFullName().substring(prefix.isEmpty() ? 0 : prefix.length() + 1);
    }

    private static String typeName(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE ->
                field.isMapField() ? "a map" : field.getMessageType().getFullName();
            case GROUP -> "the group " + field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    /** A oneof is known by its fields, so that a new name hides nothing. */
    private void oneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> byName = new HashMap<>();
        writer.getRealOneofs().forEach(oneof -> byName.put(oneof.getName(), oneof));
        Set<OneofDescriptor> compared = new HashSet<>();
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            List<FieldDescriptor> written = oneof.getFields().stream()
                    .map(field -> writer.findFieldByNumber(field.getNumber()))
                    .filter(Objects::nonNull)
                    .toList();
            OneofDescriptor before = written.isEmpty()
                    ? byName.get(oneof.getName())
                    : written.get(0).getRealContainingOneof();
            written.stream()
                    .skip(1)
                    .filter(field -> before == null || !before.equals(field.getRealContainingOneof()))
                    .findFirst()
                    .ifPresent(
                            field -> refuse(
                                    oneof,
                                    "the writer may set both " + written.get(0).getName() + " and " + field.getName()
                                            + ", of which the reader keeps one; move at most one existing field into a new oneof"));
            if (before != null && compared.add(before)) {
                before.getFields().stream()
                        .filter(field -> reader.findFieldByNumber(field.getNumber()) == null)
                        .findFirst()
                        .ifPresent(field -> refuse(
                                oneof,
                                "the reader's oneof lacks field " + field.getNumber() + " (" + field.getName()
                                        + "), so it would seem empty; keep the field"));
            }
        }
    }

    private void refuse(GenericDescriptor place, String reason) {
        if (reasons.size() < MAX_REASONS) {
            reasons.add(place.getFullName() + ": " + reason);
        }
    }
}

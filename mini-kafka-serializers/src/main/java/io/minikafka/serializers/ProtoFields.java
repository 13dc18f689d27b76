package io.minikafka.serializers;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.minikafka.common.serialization.SerializationException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** With {@code use.latest.version}, the bytes of one message get the id of another. This checks that they mean the same there. */
final class ProtoFields {
    /** The types that read each other's values. */
    private static final List<Set<FieldDescriptor.Type>> GROUPS = List.of(
            Set.of(
                    FieldDescriptor.Type.INT32,
                    FieldDescriptor.Type.INT64,
                    FieldDescriptor.Type.UINT32,
                    FieldDescriptor.Type.UINT64,
                    FieldDescriptor.Type.BOOL,
                    FieldDescriptor.Type.ENUM),
            Set.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
            Set.of(FieldDescriptor.Type.FIXED32, FieldDescriptor.Type.SFIXED32),
            Set.of(FieldDescriptor.Type.FIXED64, FieldDescriptor.Type.SFIXED64),
            Set.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES));

    private ProtoFields() {}

    /** @param path the indexes of the message in {@code latest} */
    static void requireSameMeaning(Descriptor own, FileDescriptor latest, int[] path) {
        Descriptor other = latest.getMessageTypes().get(path[0]);
        for (int i = 1; i < path.length; i++) {
            other = other.getNestedTypes().get(path[i]);
        }
        compare(own, other, new HashSet<>());
    }

    private static void compare(Descriptor own, Descriptor latest, Set<List<Descriptor>> seen) {
        if (!seen.add(List.of(own, latest))) {
            return;
        }
        for (FieldDescriptor field : own.getFields()) {
            FieldDescriptor other = latest.findFieldByNumber(field.getNumber());
            if (other != null && !reads(other, field)) {
                throw new SerializationException("the latest version would misread " + field.getFullName()
                        + ", which is a " + field.getType() + ", as " + other.getName() + ", which is a "
                        + other.getType() + "; update the class, or turn use.latest.version off");
            }
            if (other != null
                    && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && other.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                compare(field.getMessageType(), other.getMessageType(), seen);
            }
        }
    }

    private static boolean reads(FieldDescriptor reader, FieldDescriptor writer) {
        return reader.getType() == writer.getType()
                || GROUPS.stream()
                        .anyMatch(group -> group.contains(reader.getType()) && group.contains(writer.getType()));
    }
}

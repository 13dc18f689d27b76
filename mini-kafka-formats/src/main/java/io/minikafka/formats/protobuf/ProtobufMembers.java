package io.minikafka.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the fields and enum values of a file's types, and of the imported types that they use. */
final class ProtobufMembers {
    private final Map<String, Set<String>> all = new HashMap<>();
    private final Deque<Descriptor> waiting = new ArrayDeque<>();

    private ProtobufMembers() {}

    static Map<String, Set<String>> of(FileDescriptor file) {
        ProtobufMembers found = new ProtobufMembers();
        file.getEnumTypes().forEach(found::add);
        found.waiting.addAll(Elements.messages(file));
        while (!found.waiting.isEmpty()) {
            found.add(found.waiting.remove());
        }
        return found.all;
    }

    private void add(Descriptor message) {
        Set<String> members = new HashSet<>();
        if (all.putIfAbsent(message.getFullName(), members) != null) {
            return;
        }
        message.getEnumTypes().forEach(this::add);
        for (FieldDescriptor field : message.getFields()) {
            String type = field.getType().name().toLowerCase(Locale.ROOT);
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                type = field.getMessageType().getName();
                waiting.add(field.getMessageType());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                type = field.getEnumType().getName();
                add(field.getEnumType());
            }
            members.add("field " + (field.isRepeated() ? "repeated " : "") + type + " " + field.getName() + " = "
                    + field.getNumber());
        }
    }

    private void add(EnumDescriptor type) {
        all.computeIfAbsent(
                type.getFullName(),
                name -> type.getValues().stream()
                        .map(value -> "value " + value.getName() + " = " + value.getNumber())
                        .collect(Collectors.toSet()));
    }
}

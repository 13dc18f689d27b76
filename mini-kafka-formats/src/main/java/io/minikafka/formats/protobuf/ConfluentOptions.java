package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the uses of {@code confluent/meta.proto} that release 8d47a080 cannot parse. */
final class ConfluentOptions {
    private final Set<FileDescriptor> imported = new HashSet<>();

    private ConfluentOptions() {}

    /** Whether a file uses the options without importing them, or uses their rules. */
    static boolean areNewIn(FileDescriptorProto file, FileDescriptor linked) {
        ConfluentOptions search = new ConfluentOptions();
        search.add(linked);
        return search.isNew(file);
    }

    private void add(FileDescriptor file) {
        if (imported.add(file)) {
            file.getDependencies().forEach(this::add);
        }
    }

    private boolean isNew(Object value) {
        if (value instanceof List<?> values) {
            return values.stream().anyMatch(this::isNew);
        }
        if (value instanceof FieldDescriptorProto field && field.getTypeName().equals(".confluent.Rule")) {
            return true;
        }
        return value instanceof Message message
                && message.getAllFields().entrySet().stream()
                        .anyMatch(set -> isNewField(set.getKey()) || isNew(set.getValue()));
    }

    /** A built-in file is parsed anew for each use, so files are compared by their names, which follow from their content. */
    private boolean isNewField(FieldDescriptor field) {
        return field.getFullName().equals("confluent.Meta.rules")
                || (field.isExtension()
                        && field.getFullName().matches("confluent\\.\\w+_meta")
                        && imported.stream()
                                .noneMatch(file ->
                                        file.getName().equals(field.getFile().getName())));
    }
}

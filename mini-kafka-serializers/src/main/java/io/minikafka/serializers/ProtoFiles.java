package io.minikafka.serializers;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SerializationException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Protobuf's files on their way to the registry and back, as descriptors. */
final class ProtoFiles {
    /** The registry has these files, so no reference names them. */
    private static final List<String> BUILT_IN =
            List.of("google/protobuf/", "google/type/", "confluent/meta.proto", "confluent/type/");

    private ProtoFiles() {}

    /** The version of a subject that has the file. Each import is a subject with the name of its file. */
    static SchemaVersion versionOf(Registry registry, String subject, FileDescriptor file) {
        return versionOf(registry, subject, file, new HashMap<>());
    }

    private static SchemaVersion versionOf(
            Registry registry, String subject, FileDescriptor file, Map<String, SchemaVersion> imported) {
        List<SchemaReference> references = new ArrayList<>();
        for (FileDescriptor used : file.getDependencies()) {
            String name = used.getName();
            if (BUILT_IN.stream().noneMatch(name::startsWith)) {
                references.add(new SchemaReference(
                        name,
                        name,
                        Registry.cached(imported, name, () -> versionOf(registry, name, used, imported)).version));
            }
        }
        String text = Base64.getEncoder().encodeToString(file.toProto().toByteArray());
        Schema schema = new Schema(SchemaType.PROTOBUF, text, references);
        if (!hasMessageAfterMap(file.toProto())) {
            return registry.versionOf(subject, schema);
        }
        // Either form will do. A new one gets a text whose indexes are the same for all clients.
        return registry.find(subject, schema)
                .filter(found -> found.declaredIndexes)
                .orElseGet(() -> registry.versionOf(subject, schema, SchemaOption.NORMALIZE));
    }

    /** Whether the indexes of a message depend on how the text of the file declares its maps. */
    static boolean hasMessageAfterMap(FileDescriptorProto file) {
        Map<String, int[]> without = paths(file, false);
        return paths(file, true).entrySet().stream()
                .anyMatch(path -> !Arrays.equals(path.getValue(), without.get(path.getKey())));
    }

    static FileDescriptorProto parse(String serialized) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized));
        } catch (InvalidProtocolBufferException e) {
            throw new SerializationException("the registry has sent an invalid descriptor", e);
        }
    }

    /** Links a file with its imports. Messages of built-in files that protobuf-java lacks have only unknown fields. */
    static FileDescriptor link(Registry registry, SchemaVersion version) {
        Map<String, FileDescriptor> linked = new HashMap<>();
        Stream.of(
                        AnyProto.getDescriptor(),
                        ApiProto.getDescriptor(),
                        DescriptorProtos.getDescriptor(),
                        DurationProto.getDescriptor(),
                        EmptyProto.getDescriptor(),
                        FieldMaskProto.getDescriptor(),
                        SourceContextProto.getDescriptor(),
                        StructProto.getDescriptor(),
                        TimestampProto.getDescriptor(),
                        TypeProto.getDescriptor(),
                        WrappersProto.getDescriptor())
                .forEach(file -> linked.put(file.getName(), file));
        return link(parse(version.schema.text), registry.referencedTexts(version), linked);
    }

    private static FileDescriptor link(
            FileDescriptorProto file, Map<String, String> texts, Map<String, FileDescriptor> linked) {
        List<FileDescriptor> imports = new ArrayList<>();
        for (String name : file.getDependencyList()) {
            String text = texts.remove(name);
            if (text != null) {
                linked.put(name, link(parse(text).toBuilder().setName(name).build(), texts, linked));
            }
            if (linked.containsKey(name)) {
                imports.add(linked.get(name));
            }
        }
        FileDescriptorProto.Builder linkable = file.toBuilder();
        if (file.getDependencyList().stream()
                .anyMatch(name -> name.startsWith("google/type/") && !linked.containsKey(name))) {
            linkable.getMessageTypeBuilderList().forEach(ProtoFiles::readUnknownEnumsAsNumbers);
        }
        try {
            return FileDescriptor.buildFrom(linkable.build(), imports.toArray(new FileDescriptor[0]), true);
        } catch (DescriptorValidationException e) {
            throw new SerializationException("the schema cannot be linked: " + e.getMessage(), e);
        }
    }

    /** The library takes each type of a missing file for a message. */
    private static void readUnknownEnumsAsNumbers(DescriptorProto.Builder message) {
        message.getNestedTypeBuilderList().forEach(ProtoFiles::readUnknownEnumsAsNumbers);
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getType() == FieldDescriptorProto.Type.TYPE_ENUM
                    && field.getTypeName().startsWith(".google.type.")) {
                field.setType(FieldDescriptorProto.Type.TYPE_INT32)
                        .clearTypeName()
                        .clearDefaultValue();
            }
        }
    }

    /** The message indexes of each message of a file, by its full name. With or without counting map entries. */
    static Map<String, int[]> paths(FileDescriptorProto file, boolean countsMapEntries) {
        Map<String, int[]> paths = new HashMap<>();
        addPaths(
                file.getPackage().isEmpty() ? "" : file.getPackage() + ".",
                new int[0],
                file.getMessageTypeList(),
                countsMapEntries,
                paths);
        return paths;
    }

    private static void addPaths(
            String prefix,
            int[] outer,
            List<DescriptorProto> messages,
            boolean countsMapEntries,
            Map<String, int[]> paths) {
        int index = 0;
        for (DescriptorProto message : messages) {
            if (!message.getOptions().getMapEntry()) {
                int[] path = Arrays.copyOf(outer, outer.length + 1);
                path[outer.length] = index++;
                paths.put(prefix + message.getName(), path);
                addPaths(prefix + message.getName() + ".", path, message.getNestedTypeList(), countsMapEntries, paths);
            } else if (countsMapEntries) {
                index++;
            }
        }
    }
}

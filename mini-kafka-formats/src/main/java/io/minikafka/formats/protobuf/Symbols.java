package io.minikafka.formats.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TypeRegistry;
import io.minikafka.common.formats.FormatException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The extensions and the messages of a file and of all that it imports, and how many fields the largest message has.
 *
 * @param unknown for each message with a field or an extension of an {@link UnknownType}, the first of them
 */
record Symbols(
        ExtensionRegistry registry, TypeRegistry types, int mostFields, Map<Descriptor, FieldDescriptor> unknown) {
    static final Symbols NONE =
            new Symbols(ExtensionRegistry.getEmptyRegistry(), TypeRegistry.getEmptyTypeRegistry(), 0, Map.of());

    static Symbols of(FileDescriptor file) {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        TypeRegistry.Builder types = TypeRegistry.newBuilder();
        Map<String, FileDescriptor> files = new HashMap<>();
        add(List.of(file), registry, types, files);
        int mostFields = files.values().stream()
                .flatMap(one -> Elements.messages(one).stream())
                .mapToInt(Descriptor::getFieldCount)
                .max()
                .orElse(0);
        Map<Descriptor, FieldDescriptor> unknown = new HashMap<>();
        files.values().stream()
                .flatMap(one -> Stream.concat(
                        Elements.messages(one).stream().flatMap(message -> message.getFields().stream()),
                        Elements.extensions(one).stream()))
                .filter(UnknownType::isTypeOf)
                .forEach(field -> unknown.putIfAbsent(field.getContainingType(), field));
        return new Symbols(registry, types.build(), mostFields, unknown);
    }

    /** Refuses a message with a field of an unknown type, also if the data lacks the field: an enum would show its default. */
    void requireKnownFields(Descriptor type) {
        if (unknown.containsKey(type)) {
            throw new FormatException.NoJson(UnknownType.describe(unknown.get(type)));
        }
    }

    /**
     * The same, with Confluent's options unless the file has others of their names or numbers. Kafka Connect's {@code ProtobufConverter}
     * writes them without an import.
     */
    static Symbols forOptions(FileDescriptor file) {
        Symbols symbols = of(file);
        ExtensionRegistry registry = symbols.registry;
        for (FieldDescriptor option :
                BuiltInImports.find("confluent/meta.proto").orElseThrow().getExtensions()) {
            if (registry.findImmutableExtensionByName(option.getFullName()) == null
                    && registry.findImmutableExtensionByNumber(option.getContainingType(), option.getNumber())
                            == null) {
                registry.add(option, DynamicMessage.getDefaultInstance(option.getMessageType()));
            }
        }
        return symbols;
    }

    private static void add(
            List<FileDescriptor> files,
            ExtensionRegistry registry,
            TypeRegistry.Builder types,
            Map<String, FileDescriptor> seen) {
        for (FileDescriptor file : files) {
            if (seen.putIfAbsent(file.getName(), file) == null) {
                add(file.getDependencies(), registry, types, seen);
                types.add(file.getMessageTypes());
                for (FieldDescriptor extension : Elements.extensions(file)) {
                    if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                        registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
                    } else {
                        registry.add(extension);
                    }
                }
            }
        }
    }

    /** Looks in {@code scope} first, and then in each scope around it. */
    Optional<FieldDescriptor> extension(String scope, String name) {
        boolean full = name.startsWith(".");
        var found = registry.findImmutableExtensionByName(full ? name.substring(1) : Elements.join(scope, name));
        if (found != null) {
            return Optional.of(found.descriptor);
        }
        return full || scope.isEmpty() ? Optional.empty() : extension(Elements.parent(scope), name);
    }

    /** The same file, in which custom options are either typed values or, if they are unknown here, gone. */
    FileDescriptorProto interpret(FileDescriptorProto file) {
        CodedInputStream in = file.toByteString().newCodedInput();
        in.setRecursionLimit(Elements.MAX_DEPTH + Option.MAX_DEPTH + 4);
        try {
            return DiscardUnknownFieldsParser.wrap(FileDescriptorProto.parser()).parsePartialFrom(in, registry);
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("an option has a wrong value: " + e.getMessage());
        }
    }
}

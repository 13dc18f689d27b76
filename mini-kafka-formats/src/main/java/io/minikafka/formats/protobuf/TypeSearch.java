package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Resolves the type names of a file that the library has refused, also in files that it does not import. */
final class TypeSearch {
    private final Imports imports;
    private final Set<String> visible = new HashSet<>();
    private final Map<String, Map.Entry<String, FileDescriptor>> elsewhere = new HashMap<>(); // by the type's full name

    private TypeSearch(Imports imports) {
        this.imports = imports;
    }

    /** Gives each type its full name, or that of the {@link UnknownType}. Adds the files that this needs to {@code imports}. */
    static void resolve(FileDescriptorProto.Builder file, Imports imports) {
        TypeSearch search = new TypeSearch(imports);
        search.collect(file);
        Elements.walk(file, (element, name) -> {
            String scope = Elements.parent(name);
            if (element instanceof FieldDescriptorProto.Builder field) {
                search.field(field, scope);
            } else if (element instanceof MethodDescriptorProto.Builder method) {
                method.setInputType(search.find(scope, method.getInputType()).orElse(UnknownType.NAME))
                        .setOutputType(
                                search.find(scope, method.getOutputType()).orElse(UnknownType.NAME));
            }
        });
    }

    private void collect(FileDescriptorProto.Builder file) {
        Elements.walk(file, (element, name) -> {
            if (element instanceof DescriptorProto.Builder || element instanceof EnumDescriptorProto.Builder) {
                visible.add(name);
            }
        });
        Deque<FileDescriptor> open = new ArrayDeque<>(imports.files());
        Set<FileDescriptor> seen = new HashSet<>();
        while (!open.isEmpty()) {
            FileDescriptor imported = open.remove();
            if (seen.add(imported)) {
                types(imported, visible::add);
                open.addAll(imported.getPublicDependencies());
            }
        }
        imports.notImported()
                .forEach((name, other) -> types(other, type -> elsewhere.putIfAbsent(type, Map.entry(name, other))));
    }

    private static void types(FileDescriptor file, Consumer<String> fullNames) {
        file.getEnumTypes().forEach(type -> fullNames.accept(type.getFullName()));
        for (Descriptor message : Elements.messages(file)) {
            fullNames.accept(message.getFullName());
            message.getEnumTypes().forEach(type -> fullNames.accept(type.getFullName()));
        }
    }

    private void field(FieldDescriptorProto.Builder field, String scope) {
        if (field.hasExtendee()) {
            field.setExtendee(find(scope, field.getExtendee()).orElse(UnknownType.NAME));
        }
        if (field.hasTypeName()) {
            find(scope, field.getTypeName()).ifPresentOrElse(field::setTypeName, () -> UnknownType.assignTo(field));
        }
    }

    private Optional<String> find(String scope, String name) {
        Optional<String> found = find(scope, name, visible::contains);
        if (found.isEmpty()) {
            found = find(scope, name, elsewhere::containsKey);
            found.map(elsewhere::get).ifPresent(file -> imports.add(file.getKey(), file.getValue()));
        }
        return found.map(fullName -> "." + fullName);
    }

    /** Looks in {@code scope} first, and then in each scope around it. */
    private static Optional<String> find(String scope, String name, Predicate<String> exists) {
        boolean full = name.startsWith(".");
        String candidate = full ? name.substring(1) : Elements.join(scope, name);
        if (exists.test(candidate)) {
            return Optional.of(candidate);
        }
        return full || scope.isEmpty() ? Optional.empty() : find(Elements.parent(scope), name, exists);
    }
}

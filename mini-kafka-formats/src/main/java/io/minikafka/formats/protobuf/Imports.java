package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The files that one file imports, and those whose types it uses without an import. */
final class Imports {
    private final Map<String, ParsedSchema> references;
    private final Map<String, FileDescriptor> files = new LinkedHashMap<>(); // by the name in the import

    /** {@code error} makes an exception from the name of an element and a reason. */
    Imports(
            FileDescriptorProto.Builder file,
            Map<String, ParsedSchema> references,
            Violations violations,
            BiFunction<String, String, FormatException> error) {
        this.references = references;
        Set<String> names = new HashSet<>();
        Stream.concat(file.getDependencyList().stream(), file.getOptionDependencyList().stream())
                .filter(name -> !names.add(name))
                .forEach(name -> violations.add(() -> error.apply('"' + name, name + " is imported twice")));
        for (String name : file.getDependencyList()) {
            if (!add(name)) {
                violations.add(() -> error.apply(
                        '"' + name,
                        references.get(name) instanceof UnusableSchema unusable
                                ? "the import " + name + " cannot be used: " + unusable.reason()
                                : "the import " + name + " is not built in, so it needs a reference of this name"));
            }
        }
        // Generated code does not know the files of "import option", so clients cannot register them.
        file.getOptionDependencyList().forEach(this::add);
    }

    /** Options extend the library's own descriptor.proto, so no reference replaces that. */
    private boolean add(String name) {
        ParsedSchema reference = name.equals("google/protobuf/descriptor.proto") ? null : references.get(name);
        if (reference instanceof ProtobufSchema usable) {
            add(name, usable.file());
        } else if (reference == null && !files.containsKey(name)) {
            BuiltInImports.find(name).ifPresent(file -> add(name, file));
        }
        return files.containsKey(name);
    }

    void add(String name, FileDescriptor file) {
        files.putIfAbsent(name, file);
    }

    Collection<FileDescriptor> files() {
        return files.values();
    }

    /** The other files in which Confluent's registry finds a type: the references with theirs, and then the built-in files. */
    Map<String, FileDescriptor> notImported() {
        Map<String, Optional<FileDescriptor>> found = new LinkedHashMap<>();
        Deque<Map<String, ParsedSchema>> open = new ArrayDeque<>(List.of(references));
        Set<ParsedSchema> seen = new HashSet<>();
        while (!open.isEmpty()) {
            open.remove().forEach((name, schema) -> {
                found.putIfAbsent(
                        name, schema instanceof ProtobufSchema usable ? Optional.of(usable.file()) : Optional.empty());
                if (seen.add(schema)) {
                    open.add(schema.references());
                }
            });
        }
        found.remove("google/protobuf/descriptor.proto");
        BuiltInImports.names().forEach(name -> found.computeIfAbsent(name, BuiltInImports::find));
        found.keySet().removeAll(files.keySet());
        Map<String, FileDescriptor> others = new LinkedHashMap<>();
        found.forEach((name, file) -> file.ifPresent(usable -> others.put(name, usable)));
        return others;
    }

    /** Makes {@code file} import exactly these files, each under the name that {@code naming} gives it. */
    void writeTo(FileDescriptorProto.Builder file, BiFunction<String, FileDescriptor, String> naming) {
        List<String> before = List.copyOf(file.getDependencyList());
        List<String> names = List.copyOf(files.keySet());
        List<Integer> publics = file.getPublicDependencyList().stream()
                .map(index -> names.indexOf(before.get(index)))
                .filter(index -> index >= 0)
                .distinct()
                .toList();
        file.clearDependency().clearWeakDependency().clearPublicDependency().addAllPublicDependency(publics);
        files.forEach((name, imported) -> file.addDependency(naming.apply(name, imported)));
    }
}

package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.minikafka.common.formats.FormatException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Has the library resolve the names of a file, and writes what it found into the descriptor, as protoc would. */
final class Linker {
    private final FileDescriptorProto.Builder file;
    private final BiFunction<String, String, FormatException> error;
    private final Imports imports;
    private final Violations violations;
    private boolean searchesTypes; // once the library has refused the file

    /** {@code error} makes an exception from the name of an element and a reason. */
    Linker(
            FileDescriptorProto.Builder file,
            Imports imports,
            Violations violations,
            BiFunction<String, String, FormatException> error) {
        this.file = file;
        this.imports = imports;
        this.violations = violations;
        this.error = error;
    }

    /**
     * The result has no custom options: the library would keep custom features for ever. It is named by its content, so one
     * result serves under every name by which it is imported.
     *
     * @return empty after a fatal violation
     */
    Optional<FileDescriptor> link() {
        Elements.walk(file, Linker::check);
        FileDescriptorProto.Builder bare = Symbols.NONE.interpret(file.buildPartial()).toBuilder();
        Elements.walk(bare, this::separateJsonNames);
        if (searchesTypes) {
            TypeSearch.resolve(bare, imports);
        }
        imports.writeTo(bare, (name, imported) -> imported.getName());
        List<FileDescriptor> dependencies = new ArrayList<>(imports.files());
        if (searchesTypes) {
            bare.addDependency(UnknownType.FILE.getName());
            dependencies.add(UnknownType.FILE);
        }
        bare.setName(UUID.nameUUIDFromBytes(bare.buildPartial().toByteArray()).toString());
        try {
            FileDescriptor linked =
                    FileDescriptor.buildFrom(bare.buildPartial(), dependencies.toArray(FileDescriptor[]::new));
            resolve(linked);
            return Optional.of(linked);
        } catch (DescriptorValidationException e) {
            String name = e.getProblemSymbolName();
            Supplier<FormatException> refusal =
                    () -> error.apply(name, (name.equals(bare.getName()) ? "" : name + ": ") + e.getDescription());
            if (searchesTypes) {
                violations.addFatal(refusal);
                return Optional.empty();
            }
            violations.add(refusal);
            searchesTypes = true;
            return link();
        }
    }

    /** The library would give a JSON member to the last field that has its name. So fields that share one keep only their own names. */
    private void separateJsonNames(Message.Builder element, String name) {
        if (element instanceof DescriptorProto.Builder message) {
            Map<String, Integer> uses = new HashMap<>();
            Set<String> jsonNames = new HashSet<>();
            for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
                Stream.of(field.getName(), jsonName(field)).distinct().forEach(one -> uses.merge(one, 1, Integer::sum));
                if (!jsonNames.add(jsonName(field)) && file.getSyntax().equals("proto3")) {
                    String fullName = Elements.join(name, field.getName());
                    violations.add(() -> error.apply(fullName, fullName + " has the JSON name of another field"));
                }
            }
            message.getFieldBuilderList().stream()
                    .filter(field -> uses.get(jsonName(field)) > 1)
                    .forEach(field -> field.setJsonName(field.getName()));
        }
    }

    private static String jsonName(FieldDescriptorProto.Builder field) {
        return field.hasJsonName() ? field.getJsonName() : Elements.jsonName(field.getName());
    }

    /** Refuses what only a descriptor can have, and what the library would crash on or spend seconds with. */
    private static void check(Message.Builder element, String name) {
        if (element instanceof FieldDescriptorProto.Builder field) {
            boolean text = field.getType() == FieldDescriptorProto.Type.TYPE_STRING
                    || field.getType() == FieldDescriptorProto.Type.TYPE_BYTES;
            if (!field.hasType() && !field.hasTypeName()) {
                throw new FormatException("the field " + name + " has no type");
            }
            if (!text && field.getDefaultValue().length() > Elements.MAX_NAME_LENGTH + 1) {
                throw new FormatException("the default of " + name + " is too long for its type");
            }
        } else if (element instanceof FileDescriptorProto.Builder whole
                && whole.getPublicDependencyList().stream().anyMatch(i -> i >= whole.getDependencyCount())) {
            throw new FormatException("a public import is not among the imports");
        }
    }

    private void resolve(FileDescriptor linked) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        Elements.messages(linked)
                .forEach(message -> message.getFields().forEach(field -> fields.put(field.getFullName(), field)));
        Elements.extensions(linked).forEach(field -> fields.put(field.getFullName(), field));
        Elements.walk(file, (element, name) -> {
            if (element instanceof FieldDescriptorProto.Builder field) {
                resolve(field, fields.get(name));
            }
        });
        for (ServiceDescriptor service : linked.getServices()) {
            for (MethodDescriptor method : service.getMethods()) {
                MethodDescriptorProto.Builder written =
                        file.getServiceBuilder(service.getIndex()).getMethodBuilder(method.getIndex());
                written.setInputType(typeName(method.getInputType(), written.getInputType()))
                        .setOutputType(typeName(method.getOutputType(), written.getOutputType()));
            }
        }
    }

    private static String typeName(Descriptor type, String written) {
        return type.getFile().equals(UnknownType.FILE) ? written : "." + type.getFullName();
    }

    private static void resolve(FieldDescriptorProto.Builder field, FieldDescriptor linked) {
        field.setJsonName(jsonName(field)).setLabel(field.getLabel());
        if (linked.isExtension()) {
            field.setExtendee(typeName(linked.getContainingType(), field.getExtendee()));
        }
        if (UnknownType.isTypeOf(linked)) {
            return;
        }
        if (linked.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            field.setType(FieldDescriptorProto.Type.TYPE_ENUM)
                    .setTypeName("." + linked.getEnumType().getFullName());
        } else if (linked.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            field.setType(field.hasType() ? field.getType() : FieldDescriptorProto.Type.TYPE_MESSAGE)
                    .setTypeName("." + linked.getMessageType().getFullName());
        } else if (field.hasDefaultValue() && linked.getDefaultValue() instanceof ByteString bytes) {
            field.setDefaultValue(ProtoPrinter.escape(bytes));
        } else if (field.hasDefaultValue() && linked.getDefaultValue() instanceof Number number) {
            field.setDefaultValue(ProtoPrinter.value(linked, number));
        }
    }
}

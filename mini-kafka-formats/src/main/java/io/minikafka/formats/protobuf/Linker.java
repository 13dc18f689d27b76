package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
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
import java.util.function.Function;
import java.util.stream.Stream;

/** Has the library resolve the names of a file, and writes what it found into the descriptor, as protoc would. */
final class Linker {
    private final FileDescriptorProto.Builder file;
    private final BiFunction<String, String, FormatException> error;
    private final List<FileDescriptor> imports = new ArrayList<>();

    /** {@code error} makes an exception from the name of an element and a reason. */
    Linker(
            FileDescriptorProto.Builder file,
            Function<String, Optional<FileDescriptor>> files,
            BiFunction<String, String, FormatException> error) {
        this.file = file;
        this.error = error;
        Set<String> names = new HashSet<>();
        Stream.concat(file.getDependencyList().stream(), file.getOptionDependencyList().stream())
                .filter(name -> !names.add(name))
                .forEach(name -> {
                    throw error.apply('"' + name, name + " is imported twice");
                });
        for (String name : file.getDependencyList()) {
            imports.add(files.apply(name)
                    .orElseThrow(() -> error.apply(
                            '"' + name,
                            "the import " + name + " is not built in, so it needs a reference of this name")));
        }
        // Generated code does not know the files of "import option", so clients cannot register them.
        file.getOptionDependencyList().forEach(name -> files.apply(name).ifPresent(imports::add));
    }

    /**
     * The result has no custom options: the library would keep custom features for ever. It is named by its content, so one
     * result serves under every name by which it is imported.
     */
    FileDescriptor link() {
        Elements.walk(file, Linker::check);
        FileDescriptorProto.Builder bare = Symbols.NONE.interpret(file.buildPartial()).toBuilder();
        bare.clearDependency()
                .addAllDependency(imports.stream().map(FileDescriptor::getName).toList());
        bare.setName(UUID.nameUUIDFromBytes(bare.buildPartial().toByteArray()).toString());
        try {
            FileDescriptor linked =
                    FileDescriptor.buildFrom(bare.buildPartial(), imports.toArray(FileDescriptor[]::new));
            resolve(linked);
            return linked;
        } catch (DescriptorValidationException e) {
            String name = e.getProblemSymbolName();
            throw error.apply(name, (name.equals(bare.getName()) ? "" : name + ": ") + e.getDescription());
        }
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
                file.getServiceBuilder(service.getIndex())
                        .getMethodBuilder(method.getIndex())
                        .setInputType("." + method.getInputType().getFullName())
                        .setOutputType("." + method.getOutputType().getFullName());
            }
        }
    }

    private static void resolve(FieldDescriptorProto.Builder field, FieldDescriptor linked) {
        field.setJsonName(linked.getJsonName()).setLabel(field.getLabel());
        if (linked.isExtension()) {
            field.setExtendee("." + linked.getContainingType().getFullName());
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

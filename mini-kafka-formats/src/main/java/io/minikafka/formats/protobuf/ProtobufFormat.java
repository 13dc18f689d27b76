package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.minikafka.common.formats.Format;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads a schema that is {@code .proto} text, or a {@code FileDescriptorProto} in base64.
 *
 * <p>An imported file may have defects that protoc rejects. These do not affect records or compatibility checks: an unknown or
 * invalid option that does not determine the encoding, an import without a reference, a built-in or referenced type without an
 * import, an enum that does not start at 0 (an absent field shows its first value), a value name in two enums, and the use of a
 * reserved name or number. Fields with the same JSON name keep the names of the file. {@code format=serialized} omits options and
 * imports that cannot be resolved.
 */
public final class ProtobufFormat implements Format {
    private static final long ELEMENT_BYTES = 640;
    private static final long BYTES_OF_A_NAME_CHAR = 3;
    private static final long BYTES_OF_A_CHAR_WITH_OPTIONS = 20;

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        if (text.isBlank()) {
            throw new FormatException("the schema is empty");
        }
        return text.strip().matches("[A-Za-z0-9+/]++={0,2}")
                ? parseDescriptor(text.strip(), references, mode, heap)
                : parseText(text, references, mode, heap);
    }

    /** Only wrong syntax and the limits are refused here. The result names any other error as its violation. */
    static ParsedSchema parseText(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        Violations violations = new Violations();
        ProtoParser parser = new ProtoParser(text, mode, violations);
        FileDescriptorProto.Builder file = parser.parse();
        OptionSetter options = parser.options();
        weigh(file, heap);
        heap.add(options.hasCustom() ? BYTES_OF_A_CHAR_WITH_OPTIONS * text.length() : 0);
        Imports imports = new Imports(file, references, violations, parser::error);
        Linker linker = new Linker(file, imports, violations, parser::error);
        Optional<FileDescriptor> linked = linker.link();
        Symbols symbols = Symbols.NONE;
        if (linked.isPresent() && options.hasCustom()) {
            symbols = Symbols.forOptions(linked.get());
            options.setCustom(symbols);
            linked = linker.link(); // features may be among them
        }
        linked.ifPresent(usable -> ProtoRules.check(usable, violations, parser::error));
        FileDescriptorProto descriptor = symbols.interpret(file.buildPartial());
        Optional<InvalidFile> invalid = Optional.empty();
        if (violations.first().isPresent()) {
            heap.add(ELEMENT_BYTES * options.addUninterpreted());
            weigh(file, heap);
            invalid = Optional.of(new InvalidFile(violations.first().get(), symbols.interpret(file.buildPartial())));
            FileDescriptorProto.Builder linkable = descriptor.toBuilder();
            imports.writeTo(linkable, (name, imported) -> name);
            descriptor = linkable.clearOptionDependency().buildPartial();
        }
        return violations.fatal().isPresent()
                ? new UnusableSchema(
                        text,
                        references,
                        descriptor,
                        invalid.orElseThrow(),
                        violations.fatal().get())
                : new ProtobufSchema(
                        text, references, descriptor, linked.orElseThrow(), parser.messagesAfterMap(), mode, invalid);
    }

    /** Also refuses a text with a violation. */
    static ProtobufSchema parseValid(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        ParsedSchema schema = parseText(text, references, mode, heap);
        if (!schema.violations().isEmpty()) {
            throw new FormatException(schema.violations().get(0));
        }
        return (ProtobufSchema) schema;
    }

    /** Counts what the library is going to make of a file, in which it keeps the full name of each element. */
    private static void weigh(FileDescriptorProto.Builder file, HeapUse heap) {
        Elements.walk(file, (element, name) -> heap.add(ELEMENT_BYTES + BYTES_OF_A_NAME_CHAR * name.length()));
    }

    /** What is stored is text. So the text is parsed and checked here, and must mean what the descriptor means. */
    private static ProtobufSchema parseDescriptor(
            String base64, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        FileDescriptorProto.Builder file = decode(base64).clearName().clearSourceCodeInfo();
        if (file.getSyntax().isEmpty() || file.getSyntax().equals("proto2")) {
            file.clearSyntax();
        }
        if (!file.getSyntax().equals("editions")) {
            file.clearEdition();
        } else if (file.getEdition() != Edition.EDITION_2023 && file.getEdition() != Edition.EDITION_2024) {
            throw new FormatException("the descriptor has " + file.getEdition() + "; allowed: 2023 and 2024");
        }
        weigh(file, heap); // it is linked, and then its text
        Violations violations = new Violations();
        BiFunction<String, String, FormatException> error = (name, reason) -> new FormatException(reason);
        Optional<FileDescriptor> linked =
                new Linker(file, new Imports(file, references, violations, error), violations, error).link();
        if (violations.first().isPresent()) {
            throw new FormatException(violations.first().get());
        }
        Symbols symbols = Symbols.forOptions(linked.orElseThrow());
        FileDescriptorProto sent = symbols.interpret(file.buildPartial());
        String text = ProtoPrinter.print(sent, symbols);
        ProtobufSchema schema;
        try {
            schema = parseValid(text, references, mode, heap);
        } catch (FormatException.TooLarge e) {
            throw e;
        } catch (FormatException e) {
            throw new FormatException("the descriptor, printed as text, is invalid: " + e.getMessage());
        }
        if (!Arrays.equals(schema.normalForm(false), NormalForm.of(sent, false).toByteArray())) {
            throw new FormatException(
                    "no .proto file gives this descriptor; send the text, or the descriptor that protoc makes of it");
        }
        return schema;
    }

    private static FileDescriptorProto.Builder decode(String base64) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64)).toBuilder();
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new FormatException(
                    "the schema is neither .proto text nor a FileDescriptorProto in base64: " + e.getMessage());
        }
    }
}

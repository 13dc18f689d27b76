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

/** Reads a schema that is {@code .proto} text, or a {@code FileDescriptorProto} in base64. */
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

    static ProtobufSchema parseText(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        ProtoParser parser = new ProtoParser(text, mode);
        FileDescriptorProto.Builder file = parser.parse();
        weigh(file, heap);
        heap.add(parser.hasCustomOptions() ? BYTES_OF_A_CHAR_WITH_OPTIONS * text.length() : 0);
        Linker linker = new Linker(file, name -> find(name, references), parser::error);
        FileDescriptor linked = linker.link();
        Symbols symbols = Symbols.NONE;
        if (parser.hasCustomOptions()) {
            symbols = Symbols.forOptions(linked);
            parser.applyCustomOptions(symbols);
            linked = linker.link(); // features may be among them
        }
        ProtoRules.check(linked, parser::error);
        return new ProtobufSchema(
                text, references, symbols.interpret(file.buildPartial()), linked, parser.messagesAfterMap(), mode);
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
        Symbols symbols = Symbols.forOptions(
                new Linker(file, name -> find(name, references), (name, reason) -> new FormatException(reason)).link());
        FileDescriptorProto sent = symbols.interpret(file.buildPartial());
        String text = ProtoPrinter.print(sent, symbols);
        ProtobufSchema schema;
        try {
            schema = parseText(text, references, mode, heap);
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

    /** Options extend the library's own descriptor.proto, so no reference replaces that. */
    private static Optional<FileDescriptor> find(String name, Map<String, ParsedSchema> references) {
        if (references.get(name) instanceof ProtobufSchema reference
                && !name.equals("google/protobuf/descriptor.proto")) {
            return Optional.of(reference.file());
        }
        return BuiltInImports.find(name);
    }
}

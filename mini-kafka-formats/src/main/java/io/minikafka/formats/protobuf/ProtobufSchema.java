package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.minikafka.common.formats.CompatibilityPolicy;
import io.minikafka.common.formats.FieldKind;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A {@code .proto} file whose messages can be read. It is valid, or has a violation that does not prevent this. */
final class ProtobufSchema extends ParsedSchema {
    private final String text;
    private final FileDescriptorProto descriptor;
    private final FileDescriptor file;
    private final Set<String> afterMap;
    private final ParseMode mode;
    private final Optional<InvalidFile> invalid;

    private volatile ProtobufCodec codec; // made by the first thread that needs it; a race only makes an equal one

    /**
     * @param descriptor what protoc would make of the text, but with each message at the place that its index names
     * @param file what the {@link Linker} made of it
     * @param afterMap as {@link ProtoParser#messagesAfterMap} returns them
     */
    ProtobufSchema(
            String text,
            Map<String, ParsedSchema> references,
            FileDescriptorProto descriptor,
            FileDescriptor file,
            Set<String> afterMap,
            ParseMode mode,
            Optional<InvalidFile> invalid) {
        super(SchemaType.PROTOBUF, references);
        this.text = text;
        this.descriptor = descriptor;
        this.file = file;
        this.afterMap = afterMap;
        this.mode = mode;
        this.invalid = invalid;
    }

    FileDescriptor file() {
        return file;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String serialized() {
        return serialize(descriptor);
    }

    static String serialize(FileDescriptorProto descriptor) {
        return Base64.getEncoder()
                .encodeToString(
                        descriptor.toBuilder().setName("default").buildPartial().toByteArray());
    }

    @Override
    public List<String> violations() {
        return invalid.stream().map(InvalidFile::violation).toList();
    }

    @Override
    protected Map<String, Set<String>> members() {
        return ProtobufMembers.of(file);
    }

    @Override
    public String decode(ByteBuffer payload) {
        return codec().toJson(codec().read(payload));
    }

    @Override
    public Optional<String> messageName(ByteBuffer payload) {
        return Optional.of(codec().read(payload).getDescriptorForType().getFullName());
    }

    @Override
    public List<String> messageNames() {
        return Elements.declaredMessages(file).stream()
                .map(Descriptor::getFullName)
                .toList();
    }

    @Override
    public void validate(ByteBuffer payload) {
        codec().read(payload);
    }

    @Override
    public List<Integer> messagePositions() {
        return Elements.declaredMessages(file).stream()
                .map(Descriptor::getIndex)
                .toList();
    }

    @Override
    public Optional<String> textWithoutCountedMapEntries() {
        FileDescriptorProto.Builder moved = descriptor.toBuilder();
        moved.getMessageTypeBuilderList().forEach(ProtobufSchema::moveEntriesToTheEnd);
        FileDescriptorProto result = moved.buildPartial();
        return result.equals(descriptor) || invalid.isPresent() // printing would drop what is invalid
                ? Optional.empty()
                : Optional.of(ProtoPrinter.print(result, Symbols.forOptions(file)));
    }

    private static void moveEntriesToTheEnd(DescriptorProto.Builder message) {
        message.getNestedTypeBuilderList().forEach(ProtobufSchema::moveEntriesToTheEnd);
        List<DescriptorProto> nested = new ArrayList<>(message.getNestedTypeList());
        nested.sort(Comparator.comparing(type -> type.getOptions().getMapEntry()));
        message.clearNestedType().addAllNestedType(nested);
    }

    @Override
    public boolean hasMessageAfterMap() {
        return !afterMap.isEmpty();
    }

    @Override
    public boolean isAfterMap(String message) {
        String inPackage = file.getPackage();
        return afterMap.contains(message)
                || (message.startsWith(inPackage + ".")
                        && afterMap.contains(message.substring(inPackage.length() + 1)));
    }

    @Override
    public Set<FieldKind> fieldKinds(String field, String message) {
        return ProtobufFieldKinds.of(codec().find(message), field);
    }

    @Override
    public byte[] encode(String json, String message) {
        if (mode == ParseMode.OLD_RECORDS && isAfterMap(message)) {
            throw new FormatException(
                    "this id is from an earlier release, which counted map fields in message indexes, so Confluent's deserializers would take a "
                            + message + " for another message; register the schema again, which gives it a new id");
        }
        return codec().encode(json, message);
    }

    @Override
    protected byte[] normalForm(boolean normalize) {
        return invalid.isPresent()
                ? invalid.get().normalForm(normalize)
                : NormalForm.of(descriptor, normalize).toByteArray();
    }

    @Override
    protected List<String> compare(ParsedSchema writer, Steps steps, CompatibilityPolicy policy) {
        return writer instanceof UnusableSchema unusable
                ? unusable.compare(this, steps, policy)
                : ProtobufCompatibility.reasons(file, ((ProtobufSchema) writer).file, steps);
    }

    private ProtobufCodec codec() {
        if (codec == null) {
            codec = new ProtobufCodec(file, mode);
        }
        return codec;
    }
}

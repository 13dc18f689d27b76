package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A valid {@code .proto} file. */
final class ProtobufSchema extends ParsedSchema {
    private final String text;
    private final FileDescriptorProto descriptor;
    private final FileDescriptor file;
    private volatile ProtobufCodec codec; // made by the first thread that needs it; a race only makes an equal one

    /** {@code descriptor} is what protoc would make of the text, and {@code file} is what the {@link Linker} made of it. */
    ProtobufSchema(
            String text, Map<String, ParsedSchema> references, FileDescriptorProto descriptor, FileDescriptor file) {
        super(SchemaType.PROTOBUF, references);
        this.text = text;
        this.descriptor = descriptor;
        this.file = file;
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
        return Base64.getEncoder()
                .encodeToString(
                        descriptor.toBuilder().setName("default").buildPartial().toByteArray());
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
    public void validate(ByteBuffer payload) {
        codec().read(payload);
    }

    @Override
    public byte[] encode(String json, String message) {
        return codec().encode(json, message);
    }

    @Override
    protected byte[] normalForm(boolean normalize) {
        return NormalForm.of(descriptor, normalize).toByteArray();
    }

    @Override
    protected List<String> compare(ParsedSchema writer, Steps steps) {
        return ProtobufCompatibility.reasons(file, ((ProtobufSchema) writer).file, steps);
    }

    private ProtobufCodec codec() {
        if (codec == null) {
            codec = new ProtobufCodec(file);
        }
        return codec;
    }
}

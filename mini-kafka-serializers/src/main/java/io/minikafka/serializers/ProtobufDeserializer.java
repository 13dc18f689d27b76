package io.minikafka.serializers;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.MessageIndexes;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SerializationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads Protobuf. Without a class it returns a {@code DynamicMessage} with the schema of the writer. With a generated class it refuses
 * messages of another name.
 */
public final class ProtobufDeserializer<T extends Message> extends SchemaDeserializer<T> {
    private static final int[] FIRST = {0};

    /** A smaller count of indexes cannot be the first byte of a message. */
    private static final int MIN_INDEXES_THAT_ARE_A_TAG = 4;

    /** Needs {@link #configure}, which a consumer calls if its settings name this class. */
    public ProtobufDeserializer() {
        super(SchemaType.PROTOBUF, Optional.empty());
    }

    /** Returns objects of a generated class. Needs {@link #configure} too. */
    public ProtobufDeserializer(Class<T> generated) {
        super(SchemaType.PROTOBUF, Optional.of(generated));
    }

    @Override
    Reader reader(Registry registry, SchemaVersion written, Optional<Class<?>> type) {
        FileDescriptorProto file = ProtoFiles.parse(written.schema.text);
        Map<ByteBuffer, String> names = new HashMap<>(); // by indexes
        if (!written.declaredIndexes) { // under such an id, some writers have not counted map entries
            ProtoFiles.paths(file, false).forEach((name, path) -> names.put(key(path), name));
        }
        ProtoFiles.paths(file, true).forEach((name, path) -> names.put(key(path), name));
        Map<String, Message> prototypes = new HashMap<>();
        if (type.isPresent()) {
            Message generated = defaultInstance(type.get());
            prototypes.put(generated.getDescriptorForType().getFullName(), generated);
        } else {
            addDynamic(ProtoFiles.link(registry, written).getMessageTypes(), prototypes);
        }
        return payload -> {
            ByteBuffer rest = payload.duplicate();
            Optional<int[]> indexes = indexes(rest);
            String name = indexes.map(path -> names.get(key(path))).orElse(null);
            if (name == null && indexes.isPresent() && indexes.get().length < MIN_INDEXES_THAT_ARE_A_TAG) {
                throw new SerializationException(
                        "schema " + written + " has no message at the indexes " + Arrays.toString(indexes.get()));
            }
            if (name == null) { // some writers leave the indexes out
                return parse(prototypes, names.get(key(FIRST)), payload);
            }
            return parse(prototypes, name, rest);
        };
    }

    private static ByteBuffer key(int[] path) {
        return ByteBuffer.wrap(MessageIndexes.write(path));
    }

    private static Optional<int[]> indexes(ByteBuffer payload) {
        try {
            return Optional.of(MessageIndexes.read(payload));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }

    private static Message parse(Map<String, Message> prototypes, String name, ByteBuffer message) throws IOException {
        Message prototype = prototypes.get(name);
        if (prototype == null) {
            throw new SerializationException(
                    "it is a message " + name + "; allowed: " + String.join(", ", prototypes.keySet()));
        }
        return prototype
                .getParserForType()
                .parseFrom(message.array(), message.arrayOffset() + message.position(), message.remaining());
    }

    private static void addDynamic(List<Descriptor> types, Map<String, Message> prototypes) {
        for (Descriptor type : types) {
            prototypes.put(type.getFullName(), DynamicMessage.getDefaultInstance(type));
            addDynamic(type.getNestedTypes(), prototypes);
        }
    }

    private static Message defaultInstance(Class<?> generated) {
        try {
            return (Message) generated.getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new SerializationException(generated.getName() + " is no class that protoc has generated", e);
        }
    }
}

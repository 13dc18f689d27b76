package io.minikafka.serializers;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.minikafka.common.formats.MessageIndexes;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.SerializationException;
import java.util.Arrays;

/**
 * Writes generated and dynamic messages of Protobuf. The schema is the message's file. Each file that it imports becomes a subject with
 * the name of that file, but for those that the registry has built in.
 */
public final class ProtobufSerializer<T extends Message> extends SchemaSerializer<T> {
    /** Needs {@link #configure}, which a producer calls if its settings name this class. */
    public ProtobufSerializer() {}

    @Override
    Object schemaOf(T data) {
        return data.getDescriptorForType();
    }

    @Override
    byte[] encode(T data) {
        return data.toByteArray();
    }

    @Override
    Writer writer(Registry registry, String subject, T first) {
        Descriptor type = first.getDescriptorForType();
        boolean latest = registry.setting(SchemaSettings.USE_LATEST_VERSION);
        SchemaVersion version = latest
                ? registry.latest(subject, SchemaType.PROTOBUF)
                : ProtoFiles.versionOf(registry, subject, type.getFile());
        FileDescriptorProto file = type.getFile().toProto();
        if (latest) {
            file = ProtoFiles.parse(version.schema.text);
        } else if (ProtoFiles.hasMessageAfterMap(file)) { // the indexes are those of the id, and not those of the class
            file = ProtoFiles.parse(registry.get(SchemaId.of(version.id), SchemaType.PROTOBUF).schema.text);
        }
        int[] path = ProtoFiles.paths(file, true).get(type.getFullName());
        if (path == null) {
            throw new SerializationException("schema " + version + " has no message " + type.getFullName());
        }
        if (latest) {
            ProtoFields.requireSameMeaning(type, ProtoFiles.link(registry, version), path);
        }
        byte[] prefix = WireFormat.write(version.id, MessageIndexes.write(path));
        return encoded -> {
            byte[] bytes = Arrays.copyOf(prefix, prefix.length + encoded.length);
            System.arraycopy(encoded, 0, bytes, prefix.length, encoded.length);
            return bytes;
        };
    }
}

package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.minikafka.common.formats.FormatException;

/**
 * What a schema keeps of a file that protoc would refuse.
 *
 * @param violation the first one
 * @param asWritten has the imports of the text, and also the options that could not be set
 */
record InvalidFile(String violation, FileDescriptorProto asWritten) {
    /**
     * A schema throws this instead of listing its violations. A new version may keep those in such a list, and only the first is known here,
     * so it could add any other.
     */
    FormatException refusal() {
        return new FormatException(violation);
    }

    /** No descriptor begins with a zero, so a valid file is never the same schema as this one. */
    byte[] normalForm(boolean normalize) {
        return ByteString.copyFrom(new byte[1])
                .concat(NormalForm.of(asWritten, normalize))
                .toByteArray();
    }
}

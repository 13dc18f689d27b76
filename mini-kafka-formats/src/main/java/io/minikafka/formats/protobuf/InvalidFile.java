package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;

/**
 * What a schema keeps of a file that protoc would refuse.
 *
 * @param violation the first one
 * @param asWritten has the imports of the text, and also the options that could not be set
 */
record InvalidFile(String violation, FileDescriptorProto asWritten) {
    /** No descriptor begins with a zero, so a valid file is never the same schema as this one. */
    byte[] normalForm(boolean normalize) {
        return ByteString.copyFrom(new byte[1])
                .concat(NormalForm.of(asWritten, normalize))
                .toByteArray();
    }
}

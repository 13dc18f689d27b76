package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;

/** The message that stands for each type which no file declares, so that the other messages of a file can be used. */
final class UnknownType {
    /** No valid file has this package. */
    static final String NAME = ".mini-kafka.Unknown";

    static final FileDescriptor FILE = file();

    private UnknownType() {}

    private static FileDescriptor file() {
        FileDescriptorProto.Builder file =
                FileDescriptorProto.newBuilder().setName("unknown").setPackage("mini-kafka");
        file.addMessageTypeBuilder()
                .setName("Unknown")
                .addExtensionRangeBuilder()
                .setStart(1)
                .setEnd(Integer.MAX_VALUE);
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]);
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The field keeps the name of its type in an option. */
    static void assignTo(FieldDescriptorProto.Builder field) {
        field.clearOptions().getOptionsBuilder().addUninterpretedOptionBuilder().setAggregateValue(field.getTypeName());
        field.setTypeName(NAME).clearType().clearDefaultValue();
    }

    static boolean isTypeOf(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFile().equals(FILE);
    }

    /** For a field that has this type. */
    static String describe(FieldDescriptor field) {
        return "the type " + field.getOptions().getUninterpretedOption(0).getAggregateValue() + " of the field "
                + field.getFullName() + " is declared neither in its schema nor in a reference";
    }
}

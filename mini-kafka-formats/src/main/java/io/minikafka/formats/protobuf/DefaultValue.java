package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;

/** Reads the option {@code default} of a field. A value of another type is a violation, and is left out. */
final class DefaultValue {
    private DefaultValue() {}

    static void read(Tokens tokens, FieldDescriptorProto.Builder field, OptionSetter options) {
        int start = tokens.position();
        tokens.expect("default");
        tokens.expect("=");
        int position = tokens.position();
        if (!readValue(tokens, field)) {
            tokens.moveTo(start);
            options.leaveOut(
                    field,
                    Option.read(tokens, ""),
                    () -> tokens.error(position, "the default of " + field.getName() + " is no value of its type"));
        }
    }

    /** Returns whether the next tokens are a value of the field's type. */
    private static boolean readValue(Tokens tokens, FieldDescriptorProto.Builder field) {
        FieldDescriptorProto.Type type = field.hasType() ? field.getType() : FieldDescriptorProto.Type.TYPE_ENUM;
        boolean fits = switch (type) {
            case TYPE_STRING, TYPE_BYTES -> tokens.atString();
            case TYPE_ENUM -> Tokens.isWord(tokens.peek());
            case TYPE_BOOL -> tokens.peek().matches("true|false");
            default -> tokens.peek().matches("-|nan|inf|\\.?\\d.*");
        };
        if (fits) {
            switch (type) {
                case TYPE_STRING -> field.setDefaultValueBytes(tokens.string());
                case TYPE_BYTES -> field.setDefaultValue(ProtoPrinter.escape(tokens.string()));
                case TYPE_ENUM, TYPE_BOOL -> field.setDefaultValue(tokens.word());
                default -> field.setDefaultValue(number(tokens));
            }
        }
        return fits;
    }

    private static String number(Tokens tokens) {
        String sign = tokens.accept("-") ? "-" : "";
        if (tokens.accept("nan")) {
            return "nan";
        }
        return sign + (tokens.accept("inf") ? "inf" : tokens.atInteger() ? tokens.unsigned() : tokens.number());
    }
}

package io.minikafka.formats.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.minikafka.common.formats.Steps;
import io.minikafka.formats.JsonText;
import java.io.IOException;

/**
 * Counts the values and the depth of a message before the library builds it. The library counts no values, starts to count the
 * depth anew in each {@code Any}, and skips a field that has the wrong wire type.
 */
record MessageBounds(Symbols symbols, Steps steps) {
    /** The library looks at each declared field of each message that it builds. */
    private static final int FIELDS_PER_STEP = 32;

    /** The library's parser of JSON is lenient and has no bounds. Any object may stand for the largest message. */
    JsonNode read(String json) {
        JsonNode value = JsonText.read(json, steps);
        objects(value);
        return value;
    }

    private void objects(JsonNode value) {
        steps.take(value.isObject() ? symbols.mostFields() / FIELDS_PER_STEP : 0);
        value.forEach(this::objects);
    }

    void check(Descriptor type, ByteString message, int depth) throws IOException {
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        fields(type, in, depth);
        in.checkLastTagWas(0);
    }

    private void fields(Descriptor type, CodedInputStream in, int depth) throws IOException {
        Steps.checkDepth(depth);
        symbols.requireKnownFields(type);
        steps.take(type.getFieldCount() / FIELDS_PER_STEP);
        if (type.getOptions().getMessageSetWireFormat()) {
            throw new IOException(type.getFullName() + " has message_set_wire_format, which is not supported");
        }
        boolean any = type.getFullName().equals("google.protobuf.Any");
        String url = "";
        ByteString content = ByteString.EMPTY;
        for (int tag = in.readTag();
                tag != 0 && WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_END_GROUP;
                tag = in.readTag()) {
            steps.take();
            FieldDescriptor field = find(type, WireFormat.getTagFieldNumber(tag));
            if (field == null) {
                in.skipField(tag);
            } else if (WireFormat.getTagWireType(tag) != field.getLiteType().getWireType()) {
                packed(field, tag, in);
            } else if (field.getType() == FieldDescriptor.Type.GROUP) {
                fields(field.getMessageType(), in, depth + 1);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                check(field.getMessageType(), in.readBytes(), depth + 1);
            } else if (field.getType() == FieldDescriptor.Type.ENUM && !field.hasPresence() && !field.isRepeated()) {
                enumValue(field, in.readEnum());
            } else if (any && field.getName().equals("type_url")) {
                url = in.readString();
            } else if (any && field.getName().equals("value")) {
                content = in.readBytes();
            } else {
                in.skipField(tag);
            }
        }
        Descriptor inner = url.isEmpty() ? null : symbols.types().getDescriptorForTypeUrl(url);
        if (inner != null) {
            check(inner, content, depth + 1);
        }
    }

    /** Only an invalid file has a closed enum without presence. The library would show an unknown number as the first value. */
    private static void enumValue(FieldDescriptor field, int number) throws IOException {
        if (field.getEnumType().isClosed() && field.getEnumType().findValueByNumber(number) == null) {
            throw new IOException("the closed enum of the field " + field.getName() + " has no value " + number);
        }
    }

    private FieldDescriptor find(Descriptor type, int number) {
        var extension =
                type.isExtensionNumber(number) ? symbols.registry().findImmutableExtensionByNumber(type, number) : null;
        return extension == null ? type.findFieldByNumber(number) : extension.descriptor;
    }

    private void packed(FieldDescriptor field, int tag, CodedInputStream in) throws IOException {
        if (!field.isPackable() || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            throw new IOException(
                    "the field " + field.getName() + " has the wrong wire type " + WireFormat.getTagWireType(tag));
        }
        int outer = in.pushLimit(in.readRawVarint32());
        while (!in.isAtEnd()) {
            steps.take();
            in.skipField(field.getLiteType().getWireType());
        }
        in.popLimit(outer);
    }
}

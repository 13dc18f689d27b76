package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.MessageIndexes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The names of what a file declares, and the ways through it. */
final class Elements {
    static final int MAX_DEPTH = MessageIndexes.MAX_DEPTH;

    /** The library keeps each full name, so a long name above many fields would fill the heap. */
    static final int MAX_NAME_LENGTH = 512;

    private Elements() {}

    static String join(String outer, String inner) {
        return outer.isEmpty() || inner.isEmpty() ? outer + inner : outer + "." + inner;
    }

    static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /** Turns {@code unit_price} into {@code unitPrice}. */
    static String jsonName(String name) {
        StringBuilder result = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                result.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return result.toString();
    }

    /** The name of the message that a map field stands for. */
    static String entryName(String fieldName) {
        return jsonName("_" + fieldName) + "Entry";
    }

    static String checkLength(String fullName) {
        if (fullName.length() > MAX_NAME_LENGTH) {
            throw new FormatException("the full name " + fullName.substring(0, 40) + "... has " + fullName.length()
                    + " characters; at most " + MAX_NAME_LENGTH + " are allowed");
        }
        return fullName;
    }

    /** Visits the file and all in it, each with its full name and before its parts. Refuses what is beyond the bounds. */
    static void walk(FileDescriptorProto.Builder file, BiConsumer<Message.Builder, String> visitor) {
        walk(file, file.getPackage(), 0, visitor);
    }

    private static void walk(
            Message.Builder element, String name, int depth, BiConsumer<Message.Builder, String> visitor) {
        if (depth > MAX_DEPTH
                && element instanceof DescriptorProto.Builder message
                && !message.getOptions().getMapEntry()) {
            throw new FormatException("messages are nested more than " + MAX_DEPTH + " deep");
        }
        visitor.accept(element, checkLength(name));
        for (FieldDescriptor list : element.getDescriptorForType().getFields()) {
            if (list.isRepeated() && list.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                FieldDescriptor nameField = list.getMessageType().findFieldByName("name");
                for (int i = 0; i < element.getRepeatedFieldCount(list); i++) {
                    Message.Builder part = element.getRepeatedFieldBuilder(list, i);
                    walk(
                            part,
                            nameField == null ? name : join(name, (String) part.getField(nameField)),
                            depth + 1,
                            visitor);
                }
            }
        }
    }

    /** All messages of the file, also the nested ones. The first one of the file comes first. */
    static List<Descriptor> messages(FileDescriptor file) {
        List<Descriptor> all = new ArrayList<>(file.getMessageTypes());
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).getNestedTypes());
        }
        return all;
    }

    /** The same without the entries of map fields. */
    static List<Descriptor> declaredMessages(FileDescriptor file) {
        return messages(file).stream()
                .filter(type -> !type.getOptions().getMapEntry())
                .toList();
    }

    static List<FieldDescriptor> extensions(FileDescriptor file) {
        List<FieldDescriptor> all = new ArrayList<>(file.getExtensions());
        messages(file).forEach(message -> all.addAll(message.getExtensions()));
        return all;
    }
}

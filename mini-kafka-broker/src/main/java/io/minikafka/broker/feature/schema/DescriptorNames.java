package io.minikafka.broker.feature.schema;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;

/**
 * The names in a {@code FileDescriptorProto}, read without Protobuf's library.
 *
 * @param inPackage empty for none
 * @param messages the simple names of all messages, also of nested ones
 */
record DescriptorNames(String inPackage, List<String> messages) {
    private static final int FILE_PACKAGE = 2;
    private static final int FILE_MESSAGES = 4;
    private static final int MESSAGE_NAME = 1;
    private static final int MESSAGE_NESTED = 3;

    static DescriptorNames of(String base64) {
        try {
            return read(ByteBuffer.wrap(Base64.getDecoder().decode(base64)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
            return new DescriptorNames("", List.of()); // the registry accepts no such descriptor
        }
    }

    private static DescriptorNames read(ByteBuffer file) {
        List<String> names = new ArrayList<>();
        Deque<ByteBuffer> messages = new ArrayDeque<>(values(file, FILE_MESSAGES));
        while (!messages.isEmpty()) {
            ByteBuffer message = messages.pop();
            names.add(text(message, MESSAGE_NAME));
            messages.addAll(values(message, MESSAGE_NESTED));
        }
        return new DescriptorNames(text(file, FILE_PACKAGE), names);
    }

    /** As in Protobuf, the last value of a field applies. */
    private static String text(ByteBuffer message, int field) {
        List<ByteBuffer> values = values(message, field);
        return values.isEmpty()
                ? ""
                : StandardCharsets.UTF_8.decode(values.getLast()).toString();
    }

    /** The values of a field whose type is a string or a message. */
    private static List<ByteBuffer> values(ByteBuffer message, int field) {
        List<ByteBuffer> values = new ArrayList<>();
        ByteBuffer in = message.duplicate();
        int openGroups = 0;
        while (in.hasRemaining()) {
            int tag = varint(in);
            switch (tag & 7) { // the wire type
                case 0 -> varint(in);
                case 1 -> in.getLong();
                case 2 -> {
                    int length = varint(in);
                    ByteBuffer value = in.slice(in.position(), length);
                    in.position(in.position() + length);
                    if (tag >>> 3 == field && openGroups == 0) {
                        values.add(value);
                    }
                }
                case 3 -> openGroups++;
                case 4 -> openGroups--;
                default -> in.getInt();
            }
        }
        return values;
    }

    /** Returns the lowest 32 bits. */
    private static int varint(ByteBuffer in) {
        long value = 0;
        byte next;
        int shift = 0;
        do {
            next = in.get();
            value |= (next & 0x7FL) << shift;
            shift += 7;
        } while (next < 0);
        return (int) value;
    }
}

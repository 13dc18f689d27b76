package io.minikafka.common.formats;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The start of a Protobuf payload: the path to the message in its file, as a count and the positions, all zigzag varints. A single
 * zero stands for the first message.
 */
public final class MessageIndexes {
    /** How many messages of a file may be declared inside each other. */
    public static final int MAX_DEPTH = 32;

    private MessageIndexes() {}

    public static byte[] write(int... path) {
        if (Arrays.equals(path, new int[] {0})) {
            return new byte[] {0};
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeNumber(path.length, out);
        for (int position : path) {
            writeNumber(position, out);
        }
        return out.toByteArray();
    }

    /**
     * Returns 1 to 32 positions, none negative, and moves the buffer to the message.
     *
     * @throws FormatException if the payload starts otherwise
     */
    public static int[] read(ByteBuffer payload) {
        int count = readNumber(payload);
        if (count > MAX_DEPTH) {
            throw new FormatException("the payload has " + count + " message indexes; allowed: " + MAX_DEPTH);
        }
        int[] path = new int[Math.max(count, 1)];
        for (int i = 0; i < count; i++) {
            path[i] = readNumber(payload);
        }
        return path;
    }

    private static void writeNumber(int number, ByteArrayOutputStream out) {
        int raw = number << 1;
        for (; (raw & ~0x7F) != 0; raw >>>= 7) {
            out.write(raw | 0x80);
        }
        out.write(raw);
    }

    private static int readNumber(ByteBuffer in) {
        int raw = 0;
        for (int shift = 0; shift < 28 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            raw |= (next & 0x7F) << shift;
            if ((raw & 1) != 0) {
                break; // negative
            }
            if (next >= 0) {
                return raw >>> 1;
            }
        }
        throw new FormatException("the payload does not start with Protobuf's message indexes");
    }
}

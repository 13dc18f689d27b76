package io.minikafka.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Writes the values of a message to the end of a borrowed buffer.
 *
 * <p>Records stay where they are: the buffer gets their length only, and {@link #cuts} says where their bytes belong.
 * Nobody may change what the buffer had before the message until the cuts were used, because their positions are its
 * indexes.
 *
 * <p>A value that this version of the message cannot carry is an error of the broker, and throws an {@link
 * IllegalStateException} that names the field: a client could not read such an answer.
 */
public final class WireWriter {
    /** {@code records} belong before the byte with the index {@code position} of the buffer. */
    public record Cut(int position, Records records) {}

    /** In characters, each of which takes 3 bytes at most. */
    private static final int MAX_TEXT_LENGTH = 10_000;

    private final ByteBuf out;
    private List<Cut> cuts = List.of();
    private int recordsBytes;

    public WireWriter(ByteBuf out) {
        this.out = out;
    }

    /** In ascending order; records of 0 bytes are not among them. */
    public List<Cut> cuts() {
        return cuts;
    }

    /** The size of all records together: the message is longer than the bytes in the buffer by as much. */
    public int recordsBytes() {
        return recordsBytes;
    }

    public void bool(boolean value) {
        out.writeBoolean(value);
    }

    public void int8(byte value) {
        out.writeByte(value);
    }

    public void int16(short value) {
        out.writeShort(value);
    }

    public void uint16(int value) {
        out.writeShort(value);
    }

    public void int32(int value) {
        out.writeInt(value);
    }

    public void int64(long value) {
        out.writeLong(value);
    }

    public void float64(double value) {
        out.writeDouble(value);
    }

    public void uuid(UUID value) {
        out.writeLong(value.getMostSignificantBits());
        out.writeLong(value.getLeastSignificantBits());
    }

    public void string(String field, String value, boolean flexible, boolean nullable) {
        int length = value == null ? nullLength(field, nullable) : ByteBufUtil.utf8Bytes(value);
        if (length > Short.MAX_VALUE) {
            throw new IllegalStateException(field + " has " + length + " bytes; allowed: at most " + Short.MAX_VALUE);
        }
        if (flexible) {
            unsignedVarint(length + 1);
        } else {
            out.writeShort(length);
        }
        if (length > 0) {
            ByteBufUtil.writeUtf8(out, value);
        }
    }

    /** A string for people: only its beginning is written if it is too long for a message. */
    public void text(String field, String value, boolean flexible, boolean nullable) {
        boolean tooLong = value != null && value.length() > MAX_TEXT_LENGTH;
        string(field, tooLong ? value.substring(0, MAX_TEXT_LENGTH) + "…" : value, flexible, nullable);
    }

    public void bytes(String field, byte[] value, boolean flexible, boolean nullable) {
        length(value == null ? nullLength(field, nullable) : value.length, flexible);
        if (value != null) {
            out.writeBytes(value);
        }
    }

    /** Null stands for no records, and is written as 0 bytes of them: clients do not expect null here. */
    public void records(String field, Records value, boolean flexible, boolean nullable) {
        int size = value == null ? 0 : value.sizeInBytes();
        length(size, flexible);
        if (size > 0) {
            if (cuts.isEmpty()) {
                cuts = new ArrayList<>();
            }
            cuts.add(new Cut(out.writerIndex(), value));
            recordsBytes = Math.addExact(recordsBytes, size);
        }
    }

    public void int8s(String field, byte[] values, boolean flexible, boolean nullable) {
        bytes(field, values, flexible, nullable);
    }

    public void int32s(String field, int[] values, boolean flexible, boolean nullable) {
        length(values == null ? nullLength(field, nullable) : values.length, flexible);
        if (values != null) {
            for (int value : values) {
                out.writeInt(value);
            }
        }
    }

    public void strings(String field, List<String> values, boolean flexible, boolean nullable) {
        for (int i = 0, count = count(field, values, flexible, nullable); i < count; i++) {
            string(field, values.get(i), flexible, false);
        }
    }

    /** Writes the length of a list whose elements follow, and returns it; 0 for null. */
    public int count(String field, List<?> values, boolean flexible, boolean nullable) {
        length(values == null ? nullLength(field, nullable) : values.size(), flexible);
        return values == null ? 0 : values.size();
    }

    /** Says whether a struct that may be null follows, and returns it. */
    public boolean isPresent(Object struct) {
        out.writeByte(struct == null ? -1 : 1);
        return struct != null;
    }

    public void noTaggedFields() {
        out.writeByte(0);
    }

    /** Returns the position of their number, for {@link #beginTaggedField}. There are fewer than 128. */
    public int beginTaggedFields() {
        out.writeByte(0);
        return out.writerIndex() - 1;
    }

    /** Returns the position of the value, for {@link #endTaggedField}. */
    public int beginTaggedField(int count, int tag) {
        out.setByte(count, out.getByte(count) + 1);
        unsignedVarint(tag);
        return out.writerIndex();
    }

    /** Puts the size before the value, which moves up. Such fields are small and rare. */
    public void endTaggedField(int begin) {
        byte[] value = ByteBufUtil.getBytes(out, begin, out.writerIndex() - begin);
        out.writerIndex(begin);
        unsignedVarint(value.length);
        out.writeBytes(value);
    }

    /** For a field that has a value, but is neither in this version nor ignorable. */
    public static IllegalStateException notInVersion(String field, int version) {
        return new IllegalStateException(field + " is set, but version " + version + " does not have it");
    }

    private static int nullLength(String field, boolean nullable) {
        if (!nullable) {
            throw new IllegalStateException(field + " is null, which this version does not allow");
        }
        return -1;
    }

    private void length(int length, boolean flexible) {
        if (flexible) {
            unsignedVarint(length + 1);
        } else {
            out.writeInt(length);
        }
    }

    private void unsignedVarint(int value) {
        int rest = value;
        while (rest > 0x7f) {
            out.writeByte((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.writeByte(rest);
    }
}

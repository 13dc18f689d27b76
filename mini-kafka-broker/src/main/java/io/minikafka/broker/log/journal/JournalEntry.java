package io.minikafka.broker.log.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Says where the batches that follow it in a frame belong.
 *
 * @param partition the name of the partition's folder
 * @param markId the entry applies only while that folder has this {@link JournalMark}
 * @param baseOffset of the segment
 * @param position of the batches in the segment
 * @param createsSegment whether a replay creates the segment if it is missing. The position is then 0
 * @param bytes the size of the batches
 */
public record JournalEntry(
        String partition, long markId, long baseOffset, int position, boolean createsSegment, int bytes) {
    /** Stands for the position in an entry that creates its segment. */
    private static final int NEW_SEGMENT = -1;

    /** The size in a frame, with the batches. The names of topics are ASCII. */
    int sizeInBytes() {
        return Short.BYTES + partition.length() + 2 * Long.BYTES + 2 * Integer.BYTES + bytes;
    }

    void writeTo(ByteBuffer frame) {
        frame.putShort((short) partition.length())
                .put(partition.getBytes(StandardCharsets.US_ASCII))
                .putLong(markId)
                .putLong(baseOffset)
                .putInt(createsSegment ? NEW_SEGMENT : position)
                .putInt(bytes);
    }

    static JournalEntry readFrom(ByteBuffer frame) {
        byte[] name = new byte[frame.getShort()];
        frame.get(name);
        long markId = frame.getLong();
        long baseOffset = frame.getLong();
        int position = frame.getInt();
        return new JournalEntry(
                new String(name, StandardCharsets.US_ASCII),
                markId,
                baseOffset,
                Math.max(0, position),
                position == NEW_SEGMENT,
                frame.getInt());
    }
}

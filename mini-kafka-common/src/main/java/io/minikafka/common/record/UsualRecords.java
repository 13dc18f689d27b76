package io.minikafka.common.record;

import java.nio.ByteBuffer;

/**
 * The fast path of {@link BatchValidator}, for one batch. It skips each record that is valid, allowed, completely in the window, and has
 * no varint of more than three bytes. It rejects nothing: {@link RecordCursor} reads all other records, and reports what is wrong.
 *
 * <p>The cursor takes about twice as long, because it has to expect the end of its window at each byte.
 */
final class UsualRecords {
    /** The bit of a varint's byte that says that another byte follows. */
    private static final int MORE = 0x80;

    /** No varint of three bytes has this value. */
    private static final int UNUSUAL = Integer.MIN_VALUE;

    private final long baseTimestamp;
    private final RecordRules rules;
    private int count;
    private long maxTimestamp = Long.MIN_VALUE;

    UsualRecords(RecordBatch batch, RecordRules rules) {
        this.baseTimestamp = batch.baseTimestamp();
        this.rules = rules;
    }

    /** The number of records that were skipped so far. */
    int count() {
        return count;
    }

    /** Their largest timestamp; {@link Long#MIN_VALUE} if there are none. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /**
     * Skips at most {@code most} records between two positions of the window, and returns the position after them.
     *
     * @param offsetDelta that the first record must have
     */
    int skip(ByteBuffer window, int from, int to, int offsetDelta, int most) {
        if (rules.readContent()) {
            return from;
        }
        int position = from;
        for (int i = 0; i < most; i++) {
            int next = skipRecord(window, position, to, offsetDelta + i);
            if (next < 0) {
                break;
            }
            position = next;
        }
        return position;
    }

    /** Returns the position after the record, or -1 if it is not a usual one. */
    private int skipRecord(ByteBuffer window, int from, int to, int offsetDelta) {
        Fields fields = new Fields(window, from, to);
        int length = fields.readVarint();
        if (length < 1 || length > to - fields.position) {
            return -1;
        }
        fields.end = fields.position + length;
        fields.position++; // the attributes
        int timestampDelta = fields.readVarint();
        if (timestampDelta == UNUSUAL || fields.readVarint() != offsetDelta) {
            return -1;
        }
        long timestamp = baseTimestamp + timestampDelta;
        int keyLength = fields.readBytes();
        if (keyLength == UNUSUAL
                || fields.readBytes() == UNUSUAL
                || !fields.readHeaders()
                || !rules.allowWithoutContent(timestamp, keyLength >= 0)) {
            return -1;
        }
        count++;
        maxTimestamp = Math.max(maxTimestamp, timestamp);
        return fields.end;
    }

    /** The position in one record. The compiler keeps it in registers, and allocates nothing. */
    private static final class Fields {
        private final ByteBuffer window;
        private int position;
        private int end;

        Fields(ByteBuffer window, int position, int end) {
            this.window = window;
            this.position = position;
            this.end = end;
        }

        int readVarint() {
            int raw = readByte();
            if (raw >= MORE) {
                raw += (readByte() - 1) << 7;
                if (raw >= MORE << 7) {
                    raw += (readByte() - 1) << 14;
                    if (raw >= MORE << 14) {
                        return UNUSUAL;
                    }
                }
            }
            return Varint.unzigzag(raw);
        }

        /** After the end, each byte says that more follow. */
        private int readByte() {
            return position < end ? window.get(position++) & 0xFF : MORE;
        }

        /** Skips a length and so many bytes. Returns the length, which is -1 for null. */
        int readBytes() {
            int length = readVarint();
            if (length < -1 || length > end - position) {
                return UNUSUAL;
            }
            position += Math.max(0, length);
            return length;
        }

        /** Whether the rest of the record consists of valid headers. */
        boolean readHeaders() {
            int left = readVarint();
            while (left > 0 && readBytes() >= 0 && readBytes() != UNUSUAL) {
                left--;
            }
            return left == 0 && position == end;
        }
    }
}

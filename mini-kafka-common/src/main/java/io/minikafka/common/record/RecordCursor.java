package io.minikafka.common.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads the records of one batch in order. {@link #next} checks the layout of the next record. The cursor copies its
 * key, value and headers only if the caller asks for them, and allocates nothing else for a record. Invalid bytes cause
 * CORRUPT_MESSAGE and end the cursor.
 *
 * <p>Close the cursor if you do not read a compressed batch to its end. This frees the decompressor's memory early.
 */
public final class RecordCursor implements AutoCloseable {
    /** The smallest header has one byte for the length of its name and one for that of its value. */
    private static final int MIN_HEADER_BYTES = 2;

    private final RecordInput input;
    private final long baseOffset;
    private final int lastOffsetDelta;
    private final long baseTimestamp;
    private final boolean logAppendTime;
    private final long maxTimestamp;

    private int left;
    private int length;
    private byte attributes;
    private int offsetDelta = -1;
    private long timestampDelta;
    private int keyLengthAt;
    private int keyAt;
    private int keyLength;
    private int valueAt;
    private int valueLength;
    private int headersAt;
    private int headerCount;

    /** Only with {@link RecordInput.Window#WHOLE_RECORDS} can the cursor return keys, values and headers. */
    RecordCursor(RecordBatch batch, InflateBudget budget, RecordInput.Window window) {
        this.input = new RecordInput(batch, budget, window);
        this.baseOffset = batch.baseOffset();
        this.lastOffsetDelta = batch.lastOffsetDelta();
        this.baseTimestamp = batch.baseTimestamp();
        this.logAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        this.maxTimestamp = batch.maxTimestamp();
        this.left = batch.recordCount();
    }

    /** Moves to the next record. Returns false after the last one. */
    public boolean next() {
        if (left <= 0) {
            if (left < 0) {
                throw input.corrupt("cannot be read: the batch claims " + left + " records");
            }
            input.end();
            return false;
        }
        left--;
        length = input.beginRecord();
        attributes = input.readByte(); // format 2 defines none
        timestampDelta = input.readVarlong();
        nextOffsetDelta(input.readVarint());
        keyLengthAt = input.position();
        keyLength = lengthOf("key", input.readVarint(), -1);
        keyAt = input.position();
        input.skip(Math.max(0, keyLength));
        valueLength = lengthOf("value", input.readVarint(), -1);
        valueAt = input.position();
        input.skip(Math.max(0, valueLength));
        headerCount = input.readVarint();
        headersAt = input.position();
        if (headerCount != 0) {
            skipHeaders();
        }
        input.endRecord();
        return true;
    }

    /** As {@link #next}, after it has skipped the records that {@code usual} takes. */
    boolean nextAfter(UsualRecords usual) {
        int skipped = input.skipRecords(usual, offsetDelta + 1, Math.min(left, lastOffsetDelta - offsetDelta));
        left -= skipped;
        offsetDelta += skipped;
        return next();
    }

    public long offset() {
        return baseOffset + offsetDelta;
    }

    /**
     * Milliseconds since the epoch. The producer has set the timestamp, or the broker if the batch has log append time.
     */
    public long timestamp() {
        return logAppendTime ? maxTimestamp : baseTimestamp + timestampDelta;
    }

    /** The uncompressed size of the record, with its length field. */
    public int sizeInBytes() {
        return Varint.sizeOf(length) + length;
    }

    public boolean hasKey() {
        return keyLength >= 0;
    }

    /** 0 if the record has no key. */
    public int keySizeInBytes() {
        return Math.max(0, keyLength);
    }

    public boolean hasValue() {
        return valueLength >= 0;
    }

    /** Returns a copy of the key; null if the record has none. */
    public byte[] key() {
        return keyLength < 0 ? null : input.copy(keyAt, keyLength);
    }

    /** Returns a copy of the value; null if the record has none. */
    public byte[] value() {
        return valueLength < 0 ? null : input.copy(valueAt, valueLength);
    }

    /** Whether {@code what} holds for the key. Unlike with {@link #key}, nothing is copied. */
    public boolean keyMatches(Predicate<ByteBuffer> what) {
        return keyLength > 0 && what.test(input.view(keyAt, keyLength));
    }

    /** The same for the value. */
    public boolean valueMatches(Predicate<ByteBuffer> what) {
        return valueLength > 0 && what.test(input.view(valueAt, valueLength));
    }

    /**
     * Lends the key, from the position to the limit; null if the record has none. Nothing is copied or allocated: all views are one
     * buffer, which is valid until the next call of this cursor.
     */
    public ByteBuffer keyView() {
        return keyLength < 0 ? null : input.lend(keyAt, keyLength);
    }

    /** The same for the value. */
    public ByteBuffer valueView() {
        return valueLength < 0 ? null : input.lend(valueAt, valueLength);
    }

    /** The same for the value of the last header with this name, in UTF-8. */
    public ByteBuffer headerView(byte[] name) {
        int end = input.position();
        int foundAt = 0;
        int foundLength = -1;
        input.seek(headersAt);
        for (int i = 0; i < headerCount; i++) {
            int nameLength = input.readVarint();
            boolean found = nameLength == name.length && input.continuesWith(name);
            input.skip(nameLength);
            int bytes = input.readVarint();
            if (found) {
                foundAt = input.position();
                foundLength = bytes;
            }
            input.skip(Math.max(0, bytes));
        }
        input.seek(end);
        return foundLength < 0 ? null : input.lend(foundAt, foundLength);
    }

    /** Frees the memory of the record if it was large. Only the next one can be read then. */
    public void release() {
        input.release();
    }

    public int headerCount() {
        return headerCount;
    }

    /** Parses the headers at each call. The list is unmodifiable. */
    public List<Header> headers() {
        if (headerCount == 0) {
            return List.of();
        }
        int end = input.position();
        input.seek(headersAt);
        List<Header> headers = new ArrayList<>(headerCount);
        for (int i = 0; i < headerCount; i++) {
            String name = new String(nextBytes(), StandardCharsets.UTF_8);
            headers.add(new Header(name, nextBytes()));
        }
        input.seek(end);
        return Collections.unmodifiableList(headers);
    }

    /** The most bytes that {@link #writeTo} writes. */
    long maxRewrittenBytes() {
        return (long) length + 2 * Varint.MAX_INT_BYTES + Varint.MAX_LONG_BYTES;
    }

    /**
     * Writes the record with its timestamp relative to another base timestamp. Returns the index after the last byte.
     */
    int writeTo(byte[] to, int index, long newBaseTimestamp) {
        long newDelta = timestamp() - newBaseTimestamp;
        int rest = input.position() - keyLengthAt;
        int at = Varint.write(to, index, 1 + Varint.sizeOf(newDelta) + Varint.sizeOf(offsetDelta) + rest);
        to[at++] = attributes;
        at = Varint.write(to, at, newDelta);
        at = Varint.write(to, at, offsetDelta);
        input.copy(keyLengthAt, rest, to, at);
        return at + rest;
    }

    @Override
    public void close() {
        input.close();
    }

    private void nextOffsetDelta(int delta) {
        if (delta <= offsetDelta || delta > lastOffsetDelta) {
            throw input.corrupt(
                    "has offset delta " + delta + ", must be " + (offsetDelta + 1) + " to " + lastOffsetDelta);
        }
        offsetDelta = delta;
    }

    private int lengthOf(String field, int bytes, int atLeast) {
        if (bytes < atLeast) {
            throw input.corrupt("has a " + field + " of length " + bytes);
        }
        return bytes;
    }

    private void skipHeaders() {
        if (headerCount < 0 || headerCount > input.leftInRecord() / MIN_HEADER_BYTES) {
            throw input.corrupt("claims " + headerCount + " headers in " + input.leftInRecord() + " bytes");
        }
        for (int i = 0; i < headerCount; i++) {
            input.skip(lengthOf("header name", input.readVarint(), 0));
            input.skip(Math.max(0, lengthOf("header value", input.readVarint(), -1)));
        }
    }

    private byte[] nextBytes() {
        int bytes = input.readVarint();
        if (bytes < 0) {
            return null;
        }
        byte[] copy = input.copy(input.position(), bytes);
        input.skip(bytes);
        return copy;
    }
}

package io.minikafka.test;

import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordCursor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A record of a topic. Text is read as UTF-8; a key or value with the id of a schema is decoded to JSON. Immutable, unless somebody writes into its byte arrays. */
public final class TestRecord {
    private final String topic;
    private final int partition;
    private final long offset;
    private final Instant timestamp;
    private final byte[] key;
    private final byte[] value;
    private final List<Header> headers;
    private final String keyText;
    private final String valueText;

    TestRecord(String topic, int partition, RecordCursor record, TestSchemas schemas) {
        this.topic = topic;
        this.partition = partition;
        this.offset = record.offset();
        this.timestamp = Instant.ofEpochMilli(record.timestamp());
        this.key = record.key();
        this.value = record.value();
        this.headers = record.headers();
        this.keyText = schemas.text(WireFormat.KEY, key, headers);
        this.valueText = schemas.text(WireFormat.VALUE, value, headers);
    }

    static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Null if the record has none. */
    public String key() {
        return keyText;
    }

    /** Null if the record has none, which deletes its key from a compacted topic. */
    public String value() {
        return valueText;
    }

    /** The key as it was sent; null if the record has none. */
    public byte[] keyBytes() {
        return key;
    }

    /** The value as it was sent; null if the record has none. */
    public byte[] valueBytes() {
        return value;
    }

    /** Names and values. Of headers with the same name this has the last one, as {@code lastHeader} of Kafka's clients. */
    public Map<String, String> headers() {
        Map<String, String> texts = new LinkedHashMap<>();
        headers.forEach(header -> texts.put(header.key(), text(header.value())));
        return Collections.unmodifiableMap(texts);
    }

    /** The last header of this name as it was sent; null if there is none. */
    public byte[] headerBytes(String name) {
        byte[] last = null;
        for (Header header : headers) {
            last = header.key().equals(name) ? header.value() : last;
        }
        return last;
    }

    public int partition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    public Instant timestamp() {
        return timestamp;
    }

    /** For people, for example {@code orders-0@17 ann=one coffee}. */
    @Override
    public String toString() {
        return topic + "-" + partition + "@" + offset + " " + key() + "=" + value()
                + (headers.isEmpty() ? "" : " " + headers());
    }
}

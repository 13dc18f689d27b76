package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A record in JSON form, for tools and people. */
public final class JsonRecord implements ApiMessage {
    /** The broker returns no record in JSON that has more: a header can be 2 bytes long, and takes fifty times that here. */
    public static final int MAX_RETURNED_HEADERS = 10_000;

    /** The transaction of the record has not ended. */
    public static final String OPEN = "open";

    public static final String ABORTED = "aborted";

    /** -1 in a produce request, because the broker assigns the offset. */
    public final long offset;

    /** Milliseconds since the epoch; -1 means the current time. */
    public final long timestamp;

    /** The key may be null. So may the value; then the record is a tombstone. */
    public final byte[] key;

    public final byte[] value;
    public final List<Header> headers;
    /** {@link #OPEN} or {@link #ABORTED}; empty for a record that belongs to no transaction or to a committed one. */
    public final Optional<String> transaction;

    public JsonRecord(long offset, long timestamp, byte[] key, byte[] value, List<Header> headers) {
        this(offset, timestamp, key, value, headers, Optional.empty());
    }

    public JsonRecord(
            long offset, long timestamp, byte[] key, byte[] value, List<Header> headers, Optional<String> transaction) {
        this.offset = offset;
        this.timestamp = timestamp;
        this.key = key;
        this.value = value;
        this.headers = List.copyOf(headers);
        this.transaction = transaction;
    }

    static JsonRecord read(JsonObject in) {
        if (!in.contains("value")) { // a typing error in the field name must not create a tombstone
            throw in.wrong("value", "a string, {\"base64\":\"…\"}, or null for a tombstone");
        }
        return new JsonRecord(
                in.int64("offset", -1, Long.MAX_VALUE, -1),
                in.int64("timestamp", -1, Long.MAX_VALUE, -1),
                in.bytes("key"),
                in.bytes("value"),
                in.listOrEmpty("headers", header -> new Header(header.string("key"), header.bytes("value"))),
                Optional.ofNullable(in.string("transaction", null)));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        if (offset >= 0) {
            out.writeNumberField("offset", offset);
        }
        out.writeNumberField("timestamp", timestamp);
        Json.writeBytes(out, "key", key);
        Json.writeBytes(out, "value", value);
        Json.writeObjects(out, "headers", headers, (fields, header) -> {
            fields.writeStringField("key", header.key());
            Json.writeBytes(fields, "value", header.value());
        });
        Json.writeIfPresent(out, "transaction", transaction);
    }
}

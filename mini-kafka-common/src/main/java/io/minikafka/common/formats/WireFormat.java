package io.minikafka.common.formats;

import io.minikafka.common.record.Header;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Where a key or a value has the id of its schema, as Confluent's serializers write it: in a header, or else in a prefix of a zero
 * and four bytes. A header has that prefix, or a one and a guid, and then Protobuf's message indexes.
 */
public enum WireFormat {
    KEY("__key_schema_id"),
    VALUE("__value_schema_id");

    public static final int PREFIX_BYTES = 5;

    private static final int GUID_PREFIX_BYTES = 17;

    /** A key or value, taken apart. */
    public static final class Framed {
        public final SchemaId schema;
        /** For {@link ParsedSchema#decode}: with Protobuf's indexes, wherever they were. It may share the record's bytes. */
        public final ByteBuffer payload;

        private Framed(SchemaId schema, ByteBuffer payload) {
            this.schema = schema;
            this.payload = payload;
        }
    }

    private final String headerName;

    WireFormat(String headerName) {
        this.headerName = headerName;
    }

    public String headerName() {
        return headerName;
    }

    /** Returns the prefix and the payload. */
    public static byte[] write(int id, byte[] payload) {
        return ByteBuffer.allocate(PREFIX_BYTES + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    /** Returns nothing if the data is null or names no schema. Of several headers the last counts. */
    public Optional<Framed> read(byte[] data, Iterable<Header> headers) {
        return data == null ? Optional.empty() : read(ByteBuffer.wrap(data), headers);
    }

    /** As {@link #read(byte[], Iterable)}; the buffer's position stays. */
    public Optional<Framed> read(ByteBuffer data, Iterable<Header> headers) {
        byte[] header = null;
        for (Header next : headers) {
            header = next.key().equals(headerName) ? next.value() : header;
        }
        ByteBuffer bytes = header == null ? data.slice() : ByteBuffer.wrap(header);
        SchemaId schema;
        if (bytes.remaining() >= PREFIX_BYTES && bytes.get(0) == 0) {
            schema = SchemaId.of(bytes.position(1).getInt());
        } else if (header != null && header.length >= GUID_PREFIX_BYTES && header[0] == 1) {
            schema = SchemaId.of(new UUID(bytes.position(1).getLong(), bytes.getLong()));
        } else {
            return Optional.empty();
        }
        if (header != null) {
            bytes = bytes.hasRemaining()
                    ? ByteBuffer.allocate(bytes.remaining() + data.remaining())
                            .put(bytes)
                            .put(data.slice())
                            .flip()
                    : data;
        }
        return Optional.of(new Framed(schema, bytes.slice()));
    }
}

package io.minikafka.cli.records;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/** How {@code consume} reads the bytes of a key or value. The names are those that users type. */
enum ValueType {
    /** By its schema if it has one. */
    auto,
    raw,
    /** A signed big-endian integer, as Kafka's serializers write it. */
    number,
    /** IEEE 754, big-endian. */
    real,
    uuid,
    hex,
    base64;

    /** Returns the bytes as JSON; empty if they have another length than this type, or it decodes nothing by itself. */
    Optional<String> json(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int length = bytes.length;
        return Optional.ofNullable(
                switch (this) {
                    case auto, raw -> null;
                    case number ->
                        length <= Long.BYTES && Integer.bitCount(length) == 1 ? new BigInteger(bytes).toString() : null;
                    case real ->
                        length == Float.BYTES
                                ? real(in.getFloat())
                                : length == Double.BYTES ? real(in.getDouble()) : null;
                    case uuid -> length == 2 * Long.BYTES ? quoted(new UUID(in.getLong(), in.getLong())) : null;
                    case hex -> quoted(HexFormat.of().formatHex(bytes));
                    case base64 -> quoted(Base64.getEncoder().encodeToString(bytes));
                });
    }

    private static String real(Number value) {
        return Double.isFinite(value.doubleValue()) ? value.toString() : quoted(value);
    }

    private static String quoted(Object text) {
        return "\"" + text + "\"";
    }
}

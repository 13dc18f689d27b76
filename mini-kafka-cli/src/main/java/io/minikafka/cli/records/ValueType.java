package io.minikafka.cli.records;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/** How {@code consume} reads the bytes of a key or value.   */
enum ValueType {
    /** By its schema if it has one. */
    AUTO,
    RAW,
    /** A signed big-endian integer, as Kafka's serializers write it. */
    NUMBER,
    /** IEEE 754, big-endian. */
    FLOAT,
    UUID,
    HEX,
    BASE64;

    /** Returns the bytes as JSON; empty if they have another length than this type, or it decodes nothing by itself. */
    Optional<String> json(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int length = bytes.length;
        return Optional.ofNullable(
                switch (this) {
                    case AUTO, RAW -> null;
                    case NUMBER ->
                        length <= Long.BYTES && Integer.bitCount(length) == 1 ? new BigInteger(bytes).toString() : null;
                    case FLOAT ->
                        length == Float.BYTES
                                ? real(in.getFloat())
                                : length == Double.BYTES ? real(in.getDouble()) : null;
                    case UUID ->
                        length == 2 * Long.BYTES ? quoted(new java.util.UUID(in.getLong(), in.getLong())) : null;
                    case HEX -> quoted(HexFormat.of().formatHex(bytes));
                    case BASE64 -> quoted(Base64.getEncoder().encodeToString(bytes));
                });
    }

    private static String real(Number value) {
        return Double.isFinite(value.doubleValue()) ? value.toString() : quoted(value);
    }

    private static String quoted(Object text) {
        return "\"" + text + "\"";
    }
}

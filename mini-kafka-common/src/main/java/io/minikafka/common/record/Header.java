package io.minikafka.common.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** A header of a record. Two headers with equal content are equal. The value is not copied, so nobody may change it. */
public final class Header {
    private final String key;
    private final byte[] keyUtf8;
    private final byte[] value;

    /** @param value may be null */
    public Header(String key, byte[] value) {
        this.key = Objects.requireNonNull(key, "key");
        this.keyUtf8 = key.getBytes(StandardCharsets.UTF_8);
        this.value = value;
    }

    public String key() {
        return key;
    }

    /** The value itself, not a copy; null if the header has none. */
    public byte[] value() {
        return value;
    }

    /** Encoded once, because the size of a record is needed more often than the record is written. */
    byte[] keyUtf8() {
        return keyUtf8;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Header
                && key.equals(((Header) other).key)
                && Arrays.equals(value, ((Header) other).value);
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return key + "=" + (value == null ? "null" : value.length + " bytes");
    }
}

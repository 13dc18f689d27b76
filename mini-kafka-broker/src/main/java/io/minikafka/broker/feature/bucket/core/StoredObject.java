package io.minikafka.broker.feature.bucket.core;

import java.util.zip.CRC32C;

/** An object with records, and what a download has to match. {@code crc} is the CRC-32C of its content. */
public record StoredObject(String key, int bytes, int crc) {

    static StoredObject of(String key, byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return new StoredObject(key, content.length, (int) crc.getValue());
    }
}

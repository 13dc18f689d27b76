package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.ReadRecord;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/** Hashes keys to 64 bits by folded multiplication, with secrets, so that clients cannot choose keys that collide. Threads: any. */
final class KeyHashes {
    private final long[] secrets = new SecureRandom().longs(3).toArray();

    long of(byte[] key) {
        if (key == null) {
            return ReadRecord.NO_KEY;
        }
        ByteBuffer bytes = ByteBuffer.wrap(key);
        long hash = fold(secrets[0] ^ key.length, secrets[1]);
        while (bytes.remaining() >= Long.BYTES) {
            hash = fold(bytes.getLong() ^ secrets[1], hash ^ secrets[2]);
        }
        long rest = 0;
        while (bytes.hasRemaining()) {
            rest = rest << 8 | (bytes.get() & 0xFF);
        }
        hash = fold(rest ^ secrets[1], hash ^ secrets[2]);
        return hash == ReadRecord.NO_KEY ? 1 : hash;
    }

    private static long fold(long a, long b) {
        return Math.multiplyHigh(a, b) ^ (a * b);
    }
}

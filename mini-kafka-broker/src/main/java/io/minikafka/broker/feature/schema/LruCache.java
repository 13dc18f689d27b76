package io.minikafka.broker.feature.schema;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keeps the values that were used last, up to a number of bytes. The newest one stays, however large it is.
 *
 * <p>Threads: any; the monitor of {@code entries} guards everything.
 */
final class LruCache<K, V> {
    private static final int ENTRY_BYTES = 256;

    private final long maxBytes;
    private final Map<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    private record Entry<V>(V value, long bytes) {}

    LruCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns null if there is none. */
    V get(K key) {
        synchronized (entries) {
            Entry<V> entry = entries.get(key);
            return entry == null ? null : entry.value;
        }
    }

    void put(K key, V value, long valueBytes) {
        synchronized (entries) {
            Entry<V> old = entries.put(key, new Entry<>(value, ENTRY_BYTES + valueBytes));
            bytes += ENTRY_BYTES + valueBytes - (old == null ? 0 : old.bytes);
            for (Iterator<Entry<V>> oldest = entries.values().iterator(); bytes > maxBytes && entries.size() > 1; ) {
                bytes -= oldest.next().bytes;
                oldest.remove();
            }
        }
    }
}

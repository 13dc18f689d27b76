package io.minikafka.broker.group.store;

import java.util.LinkedHashMap;
import java.util.Map;

/** What may be evicted from the {@link GroupMemory}, the least recently changed first. On the coordinator's owner only. */
public final class EvictionQueue {
    /** The size of the objects for one element. */
    static final int ENTRY_BYTES = 80;

    private final Map<Evictable, Long> elements = new LinkedHashMap<>();
    private long bytes;

    /** An element of the queue. */
    public interface Evictable {
        /** Frees its memory and leaves the queue. Returns false, and changes nothing, if that is not possible now. */
        boolean evict();
    }

    /** Adds an element, or moves it to the end. */
    public void put(Evictable element, long elementBytes) {
        remove(element);
        elements.put(element, elementBytes);
        bytes += elementBytes;
    }

    /** Returns whether it was in the queue. */
    public boolean remove(Evictable element) {
        Long removed = elements.remove(element);
        bytes -= removed == null ? 0 : removed;
        return removed != null;
    }

    /** Returns false if the queue is empty, or its first element cannot be evicted now. */
    boolean evictFirst() {
        return !elements.isEmpty() && elements.keySet().iterator().next().evict();
    }

    public long bytes() {
        return bytes;
    }
}

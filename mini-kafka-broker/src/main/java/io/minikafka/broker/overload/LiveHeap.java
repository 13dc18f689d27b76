package io.minikafka.broker.overload;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/** Measures what has survived garbage collection, and so also sees several full shares at once, and what nobody counts. Threads: any. */
public final class LiveHeap {
    private LiveHeap() {}

    /** A collector needs the rest of the heap to work. */
    public static long limitBytes() {
        return HeapBudgets.heapBytes() / 4 * 3;
    }

    /** While little of the heap is in use, it includes garbage: the classes that know better would enlarge each small broker. */
    public static long bytes() {
        long inUse = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        return inUse < limitBytes() / 3 ? inUse : Math.min(inUse, afterLastCollection());
    }

    private static long afterLastCollection() {
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage collected = pool.getCollectionUsage();
            if (pool.getType() == MemoryType.HEAP && collected != null) {
                bytes += collected.getUsed();
            }
        }
        return bytes;
    }
}

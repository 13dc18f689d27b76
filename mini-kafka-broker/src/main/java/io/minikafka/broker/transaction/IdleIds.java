package io.minikafka.broker.transaction;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Budget: the order in which transactional ids without an open transaction are evicted for new ones. It is an LRU, so a producer
 * that has just started outlives those that finished long ago. A client can request any number of ids and never use them, so
 * such ids may take half of the table; beyond that, they evict each other.
 *
 * <p>Threads: the coordinator's owner.
 */
final class IdleIds {
    /** A longer id counts as several, because it takes as much heap. */
    private static final int CHARS_OF_ONE = 200;

    private final int maxUnused;
    private final Set<String> all = new LinkedHashSet<>(); // those that changed last are at the end
    private final Set<String> unused = new LinkedHashSet<>(); // in the same order
    private int unusedSize;

    IdleIds(int maxIds) {
        this.maxUnused = (maxIds + 1) / 2;
    }

    /** As how many ids it counts. */
    static int sizeOf(String id) {
        return 1 + id.length() / CHARS_OF_ONE;
    }

    /** To be called after each change. */
    void changed(String id, TransactionMetadata now) {
        remove(id);
        if (now.state().isIdle()) {
            all.add(id);
            if (!isUsed(now)) {
                unused.add(id);
                unusedSize += sizeOf(id);
            }
        }
    }

    /** Whether the producer has had a transaction, or has come back. */
    private static boolean isUsed(TransactionMetadata now) {
        return now.state().isComplete() || now.epochs().current().producerEpoch() > 0;
    }

    void remove(String id) {
        all.remove(id);
        if (unused.remove(id)) {
            unusedSize -= sizeOf(id);
        }
    }

    /** The ids to evict so that {@code size} becomes free; empty if all of them together are too few. */
    Optional<Set<String>> victims(int size) {
        Set<String> victims = new LinkedHashSet<>();
        int missing = size;
        for (Iterator<String> next = (unusedSize >= maxUnused ? unused : all).iterator();
                missing > 0 && next.hasNext(); ) {
            String id = next.next();
            victims.add(id);
            missing -= sizeOf(id);
        }
        for (Iterator<String> next = all.iterator(); missing > 0 && next.hasNext(); ) {
            String id = next.next();
            missing -= victims.add(id) ? sizeOf(id) : 0;
        }
        return missing > 0 ? Optional.empty() : Optional.of(victims);
    }
}

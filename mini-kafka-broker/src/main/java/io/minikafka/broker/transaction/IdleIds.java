package io.minikafka.broker.transaction;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Budget: the order in which transactional ids without an open transaction are evicted for new ones. It is a segmented LRU: a client can
 * request any number of ids and never use them, so those go first.
 *
 * <p>Threads: the coordinator's owner.
 */
final class IdleIds {
    private final Set<String> unused = new LinkedHashSet<>(); // those that changed last are at the end
    private final Set<String> used = new LinkedHashSet<>();

    /** To be called after each change. */
    void changed(String id, TransactionMetadata now) {
        remove(id);
        if (now.state().isIdle()) {
            (isUsed(now) ? used : unused).add(id);
        }
    }

    /** Whether the producer has had a transaction, or has come back. */
    private static boolean isUsed(TransactionMetadata now) {
        return now.state().isComplete() || now.epochs().current().producerEpoch() > 0;
    }

    void remove(String id) {
        unused.remove(id);
        used.remove(id);
    }

    Iterator<String> inOrder() {
        return Stream.concat(unused.stream(), used.stream()).iterator();
    }
}

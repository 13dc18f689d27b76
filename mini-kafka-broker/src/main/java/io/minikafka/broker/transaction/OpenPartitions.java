package io.minikafka.broker.transaction;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Budget: the partitions of all open transactions of a shard. Without it, a few thousand producers that add all partitions of the
 * broker could fill the heap. At the limit, a smaller transaction evicts the largest one, so that no client can hold the whole
 * capacity until its transactions time out.
 *
 * <p>Threads: the coordinator's owner.
 */
final class OpenPartitions {
    /** No transaction is evicted before this time, in which most of them end. */
    private static final long MIN_OPEN_MS = 1_000;

    /** Markers that take longer may wait for a leader, and another transaction has to be evicted. */
    private static final long MAX_END_MS = 10_000;

    private final int limit;
    private final Map<String, TransactionalId> ids;
    private int count;

    /** @param ids all of the shard */
    OpenPartitions(int limit, Map<String, TransactionalId> ids) {
        this.limit = limit;
        this.ids = ids;
    }

    /** @throws BrokerException if there is no capacity for {@code added} more */
    void checkCapacity(int added) {
        if (!hasCapacity(added)) {
            throw BrokerException.ofElement(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "no room for " + added + " more partitions: the open transactions have " + count + "; allowed: "
                            + limit);
        }
    }

    private boolean hasCapacity(int added) {
        return added <= 0 || count + added <= limit;
    }

    /**
     * The transactional id whose transaction has to end before another one can have these partitions, if there is one. It may be
     * ending already: otherwise each request that comes meanwhile would end a further one.
     */
    Optional<String> victimFor(TransactionMetadata now, TransactionMetadata next, long nowMs) {
        int wanted = next.partitions().size();
        if (next.state() != TransactionState.ONGOING
                || hasCapacity(wanted - now.partitions().size())) {
            return Optional.empty();
        }
        return ids.entrySet().stream()
                .filter(id -> sizeOf(id) > wanted && isEvictable(id.getValue().metadata(), nowMs))
                .max(Comparator.comparingInt(OpenPartitions::sizeOf))
                .map(Map.Entry::getKey);
    }

    private static boolean isEvictable(TransactionMetadata metadata, long nowMs) {
        return metadata.isOpenSince(nowMs - MIN_OPEN_MS) || metadata.isEndingSince(nowMs - MAX_END_MS);
    }

    private static int sizeOf(Map.Entry<String, TransactionalId> id) {
        return id.getValue().metadata().partitions().size();
    }

    /** @param added below 0 if a transaction has ended */
    void add(int added) {
        count += added;
    }
}

package io.minikafka.broker.transaction;

import io.minikafka.broker.overload.Budget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * Budget: the partitions in the open transactions of a shard. At the limit, further ones are refused until a transaction ends.
 * None is aborted to make room: a producer such as Flink's stores that it will commit, and could not write the records again.
 *
 * <p>Threads: the coordinator's owner.
 */
final class OpenPartitions {
    final Budget count;

    OpenPartitions(int limit) {
        this.count = new Budget(limit);
    }

    /** @throws BrokerException if there is no capacity for {@code added} more */
    void checkCapacity(int added) {
        if (added > 0 && count.used() + added > count.limit()) {
            throw BrokerException.ofElement(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "no room for " + added + " more partitions: the open transactions have " + count.used()
                            + "; allowed: " + count.limit());
        }
    }

    /** @param added below 0 if a transaction has ended */
    void add(int added) {
        count.add(added);
    }
}

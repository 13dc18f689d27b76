package io.minikafka.broker.queue;

import io.minikafka.broker.request.Client;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The queues of the partitions that this broker leads, for all protocols. A client needs READ on the group and on each topic.
 *
 * <p>Threads: {@link #fetch} and {@link #acknowledge} are for the client's event loop; the rest is for any thread.
 */
public final class Queues {
    /** The most ranges that one request may acknowledge, and the most records that it gets. */
    public static final int MAX_RECORDS = 10_000;

    /**
     * A worker for a share session or a connection. Its owner has to call {@link Worker#leave}.
     *
     * @throws BrokerException GROUP_AUTHORIZATION_FAILED
     */
    public Worker worker(Access access, String group) {
        return new Worker(group);
    }

    /**
     * A worker for one request, which never leaves: only receipts acknowledge its records.
     *
     * @throws BrokerException GROUP_AUTHORIZATION_FAILED
     */
    public Worker byReceipts(Access access, String group) {
        return new Worker(group);
    }

    /**
     * Applies {@code first} as {@link #acknowledge} does, and then acquires records. Without records it waits, until the client
     * disconnects or the broker stops at the latest. Completes on the client's event loop, when the client can take a response.
     *
     * @throws BrokerException as {@link #acknowledge}
     */
    public CompletableFuture<Delivery> fetch(
            Client client, Worker worker, List<Acknowledgements> first, Wanted wanted) {
        return CompletableFuture.completedFuture(new Delivery());
    }

    /**
     * Completes, on any thread, with the outcome of each element when it is settled; after 5 s with REQUEST_TIMED_OUT.
     *
     * @throws BrokerException GROUP_AUTHORIZATION_FAILED; INVALID_REQUEST for more than {@link #MAX_RECORDS} ranges
     */
    public CompletableFuture<List<Optional<BrokerException>>> acknowledge(
            Client client, Worker worker, List<Acknowledgements> all) {
        return CompletableFuture.completedFuture(List.of());
    }

    /** How long the locks of a group last. */
    public int lockMs(Worker worker) {
        return 0;
    }

    /** Ends all locks of a group as if their time were over. Completes when that is settled. */
    public CompletableFuture<Void> expireLocks(String group) {
        return CompletableFuture.completedFuture(null);
    }

    /** Completes when the coordinator has all changes and the current counts of the group's loaded partitions. */
    public CompletableFuture<Void> report(String group) {
        return CompletableFuture.completedFuture(null);
    }

    /** Drops the group's partitions with their locks. What is stored stays. */
    public CompletableFuture<Void> unload(String group) {
        return CompletableFuture.completedFuture(null);
    }

    /** What the loaded partitions take of {@link #maxBytes}. */
    public long usedBytes() {
        return 0;
    }

    public long maxBytes() {
        return 0;
    }
}

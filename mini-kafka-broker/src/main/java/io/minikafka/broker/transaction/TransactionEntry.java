package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks the coordinator of a producer's transaction, on whatever broker it is. Threads: any. */
public interface TransactionEntry {
    /**
     * How often one request of V2 asks. A marker of the previous transaction outdates the guard that was taken before the question. The
     * broker then asks again, because the client would back off first.
     */
    int MAX_ENTRIES = 3;

    /**
     * To be asked before records of a producer begin a transaction in these partitions. Adds them to it, but producers of V1
     * have done that before: theirs fail with TRANSACTION_ABORTABLE if one is missing.
     */
    CompletableFuture<Void> enter(Access access, TransactionSender sender, Collection<TransactionPartition> partitions);

    /** Whether the records of transactions are synced before their response, whatever the flush policy of their topic. */
    default boolean syncsAllPartitions() {
        return false;
    }

    /** As {@link #enter}, for the offsets of a group. */
    CompletableFuture<Void> enterOffsets(Access access, TransactionSender sender, String groupId);

    /**
     * The marker that ends a transaction which no coordinator would end. Empty if a coordinator does, or if it does now that it
     * was asked. Fails while a coordinator cannot answer.
     */
    CompletableFuture<Optional<TransactionMarker>> markerFor(OpenTransactionCheck.Found open);

    /**
     * Has the coordinator abort the open transaction of this producer. Returns whether one knows such a transaction; otherwise
     * nothing has happened.
     *
     * @throws BrokerException CLUSTER_AUTHORIZATION_FAILED if the client may not alter the cluster
     */
    CompletableFuture<Boolean> abort(Access access, long producerId);
}

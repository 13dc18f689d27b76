package io.minikafka.broker.cluster.replica;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;

/** Asks the controller to change the ISR of partitions that this broker leads. Threads: any. */
@FunctionalInterface
public interface IsrRequests {
    /**
     * Proposes an ISR.
     *
     * @return completes when the controller has accepted; the next image says so, too. Fails with the {@link BrokerException}
     *     with which the controller has refused, or with {@link ErrorCode#NETWORK_EXCEPTION} or
     *     {@link ErrorCode#REQUEST_TIMED_OUT} if nobody knows what it has decided
     */
    CompletableFuture<Void> propose(TopicPartition partition, IsrProposal proposal);
}

package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a dead letter to the leader of its partition. If this broker is the leader, {@code own} appends the record. If the
 * partition has no leader, {@code own} reports that error.
 */
record ClusterAppender(PartitionLeaders leaders, Peers peers, Appender own, int maxRequestBytes) implements Appender {
    private static final Duration TIMEOUT = Duration.ofMillis(2 * TIMEOUT_MS);

    /** An upper bound for the size of a request without its batch. */
    private static final int ENVELOPE_BYTES = 512;

    @Override
    public CompletableFuture<Void> append(TopicIdPartition id, ByteBuffer batch) {
        int leader = leaders.of(id.partition).orElse(leaders.brokerId());
        if (leader == leaders.brokerId()) {
            return own.append(id, batch);
        }

        long maxBytes = (long) maxRequestBytes - ENVELOPE_BYTES + Peer.EXTRA_BYTES_OF_BROKERS;
        if (batch.remaining() > maxBytes) { // the leader would only close the connection
            throw BrokerException.ofElement(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a dead letter of " + batch.remaining() + " bytes has to be sent to the leader of " + id.partition
                            + "; allowed: " + maxBytes + " (socket.request.max.bytes)");
        }

        QueueState.Request request = new QueueState.Request(ApiMethod.WRITE_DEAD_LETTER, new QueueState.Fields(id));
        return peers.ask(leader, request, batch, TIMEOUT).thenAccept(written -> {});
    }
}

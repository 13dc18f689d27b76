package io.minikafka.common.queue;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.Calls;
import java.nio.ByteBuffer;

/** What the rules of queues need besides plain calls. */
public interface QueueCalls extends Calls {
    /** A result with its attachment. */
    final class Response<R> {
        public final R result;
        public final ByteBuffer batches;

        public Response(R result, ByteBuffer batches) {
            this.result = result;
            this.batches = batches;
        }
    }

    /** Sends a request with record batches, or for them, once to the leader of the partition. */
    <R extends ApiMessage> Response<R> callLeader(TopicPartition partition, ApiRequest<R> request, ByteBuffer batches);

    /** How a message names the user. */
    String user();

    /** Returns false if the user is known to lack a permission. The audit log does not show this question. */
    boolean allows(AclOperation operation, ResourceType type, String name);

    /** Fails if the user is known to lack a permission. That lets a change be refused before its first request. */
    void require(AclOperation operation, ResourceType type, String name);

    /** The brokers' {@code offset.metadata.max.bytes}, or {@link Integer#MAX_VALUE} if it is unknown. */
    int maxMetadataBytes();

    /** The user's {@code producer_byte_rate}, or {@link Long#MAX_VALUE}. A step copies what that allows in a second. */
    default long producerByteRate() {
        return Long.MAX_VALUE;
    }
}

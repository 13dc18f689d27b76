package io.minikafka.it.attacks;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestHeader;

/** Requests in Kafka's protocol, as they are on the wire. */
final class KafkaRequests {
    private KafkaRequests() {}

    static byte[] kafka(ApiKeys api, int version, String clientId, ApiMessage request) {
        return kafka(
                api,
                version,
                clientId,
                MessageUtil.toByteBufferAccessor(request, (short) version).buffer());
    }

    static byte[] kafka(ApiKeys api, int version, String clientId, ByteBuffer body) {
        RequestHeader header = new RequestHeader(api, (short) version, clientId, 1);
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        int length = head.remaining() + body.remaining();
        return ByteBuffer.allocate(4 + length)
                .putInt(length)
                .put(head)
                .put(body)
                .array();
    }

    static byte[] kafka(ApiKeys api, int version, ApiMessage request) {
        return kafka(api, version, "attacker", request);
    }
}

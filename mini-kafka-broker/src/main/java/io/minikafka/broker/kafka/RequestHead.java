package io.minikafka.broker.kafka;

import io.minikafka.wire.WireReader;
import io.netty.buffer.ByteBuf;

/** The beginning of every request: which API in which version, and the number that its answer repeats. */
record RequestHead(int apiKey, int version, int correlationId) {
    /** Takes it from the frame, which has as many bytes at least. */
    static RequestHead read(ByteBuf frame) {
        return new RequestHead(frame.readShort(), frame.readShort(), frame.readInt());
    }

    /** The beginning of its lines in the request log. */
    String title() {
        KafkaApi api = KafkaApi.of(apiKey);
        return "kafka " + (api == null ? "API " + apiKey : api.spec.name()) + " v" + version + " #" + correlationId
                + " ";
    }

    /** The head of newer versions has them behind the client id. */
    void skipTags(KafkaApi api, ByteBuf frame) {
        if (api.isFlexible(version)) {
            new WireReader(frame).skipTaggedFields();
        }
    }
}

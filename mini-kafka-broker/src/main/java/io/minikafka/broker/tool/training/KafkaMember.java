package io.minikafka.broker.tool.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.broker.tool.training.KafkaCall.Api;
import io.minikafka.wire.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The only member of a group, with the classic protocol, which is the default of Kafka's consumer. */
final class KafkaMember {
    private static final String GROUP = "kafka";
    private static final String TYPE = "consumer";
    private static final String ASSIGNOR = "range";

    private final FrameSocket socket;
    private final String topic;

    private String id = "";
    private int generation;

    KafkaMember(FrameSocket socket, String topic) {
        this.socket = socket;
        this.topic = topic;
    }

    void join() throws IOException {
        new KafkaCall(Api.FIND_COORDINATOR).int8(0).strings(GROUP).call(socket);
        sendJoin(); // the answer is MEMBER_ID_REQUIRED, with the id
        sendJoin();
        asMember(Api.SYNC_GROUP)
                .string(TYPE)
                .string(ASSIGNOR)
                .one(member -> member.string(id).bytes(assignment()))
                .callChecked(socket);
        new KafkaCall(Api.OFFSET_FETCH)
                .one(group -> group.string(GROUP).none().int32(-1).none())
                .int8(1)
                .call(socket);
    }

    @SuppressWarnings("ByteBufferBackingArray") // withTopic allocates it
    private void sendJoin() throws IOException {
        WireReader joined = new KafkaCall(Api.JOIN_GROUP)
                .string(GROUP)
                .int32(45_000)
                .int32(300_000)
                .string(id)
                .none()
                .string(TYPE)
                .one(protocol ->
                        protocol.string(ASSIGNOR).bytes(withTopic(0).putInt(-1).array()))
                .none()
                .call(socket);
        joined.int32("throttleTimeMs");
        joined.int16("errorCode");
        generation = joined.int32("generationId");
        joined.string("protocolType", true, true);
        joined.string("protocolName", true, true);
        joined.string("leader", true, false);
        joined.bool("skipAssignment");
        id = joined.string("memberId", true, false);
    }

    @SuppressWarnings("ByteBufferBackingArray") // withTopic allocates it
    private byte[] assignment() {
        ByteBuffer assignment = withTopic(1 + Round.PARTITIONS.size()).putInt(Round.PARTITIONS.size());
        Round.PARTITIONS.forEach(assignment::putInt);
        return assignment.putInt(-1).array();
    }

    /** How a subscription and an assignment of version 0 begin. Has room for some numbers, and the length of user data. */
    private ByteBuffer withTopic(int numbers) {
        byte[] name = topic.getBytes(UTF_8);
        return ByteBuffer.allocate(2 * Short.BYTES + name.length + (2 + numbers) * Integer.BYTES)
                .putShort((short) 0)
                .putInt(1)
                .putShort((short) name.length)
                .put(name);
    }

    void commit(Batches batches) throws IOException {
        asMember(Api.HEARTBEAT).callChecked(socket);
        asMember(Api.OFFSET_COMMIT)
                .one(offsets -> offsets.string(topic)
                        .list(
                                Round.PARTITIONS,
                                partition -> offsets.int32(partition)
                                        .int64(batches.endOffset(partition))
                                        .int32(0)
                                        .string("")))
                .call(socket);
    }

    void leave() throws IOException {
        new KafkaCall(Api.LEAVE_GROUP)
                .string(GROUP)
                .one(member -> member.string(id).none().none())
                .callChecked(socket);
    }

    private KafkaCall asMember(Api api) {
        return new KafkaCall(api).string(GROUP).int32(generation).string(id).none();
    }
}

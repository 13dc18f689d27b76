package io.minikafka.broker.tool.training;

import io.minikafka.wire.WireReader;
import io.minikafka.wire.WireWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** A request of Kafka's protocol, field by field. The generated messages only read requests. */
final class KafkaCall {
    private static final String FIELD = "a field of the training";
    private static final int MAX_BYTES = 40 << 10; // a full batch for each partition

    /** Each in a flexible version that the clients of Kafka 4 use. */
    enum Api {
        PRODUCE(0, 13),
        FETCH(1, 18),
        LIST_OFFSETS(2, 10),
        METADATA(3, 13),
        OFFSET_COMMIT(8, 9),
        OFFSET_FETCH(9, 9),
        FIND_COORDINATOR(10, 5),
        JOIN_GROUP(11, 9),
        HEARTBEAT(12, 4),
        LEAVE_GROUP(13, 5),
        SYNC_GROUP(14, 5),
        API_VERSIONS(18, 4),
        INIT_PRODUCER_ID(22, 5);

        private final int key;
        private final int version;

        Api(int key, int version) {
            this.key = key;
            this.version = version;
        }
    }

    private final Api api;
    private final ByteBuf frame = Unpooled.wrappedBuffer(new byte[MAX_BYTES]).clear();
    private final WireWriter out = new WireWriter(frame);

    KafkaCall(Api api) {
        this.api = api;
        int16(api.key).int16(api.version).int32(0);
        out.string(FIELD, "training", false, false);
        out.noTaggedFields();
    }

    KafkaCall int8(int value) {
        out.int8((byte) value);
        return this;
    }

    KafkaCall int16(int value) {
        out.int16((short) value);
        return this;
    }

    KafkaCall int32(int value) {
        out.int32(value);
        return this;
    }

    KafkaCall int64(long value) {
        out.int64(value);
        return this;
    }

    KafkaCall uuid(UUID value) {
        out.uuid(value);
        return this;
    }

    KafkaCall string(String value) {
        out.string(FIELD, value, true, false);
        return this;
    }

    /** A string or a list that is null. */
    KafkaCall none() {
        return int8(0);
    }

    KafkaCall strings(String only) {
        out.strings(FIELD, List.of(only), true, false);
        return this;
    }

    KafkaCall bytes(byte[] value) {
        out.bytes(FIELD, value, true, false);
        return this;
    }

    /** A list with a struct for each of {@code values}. */
    <T> KafkaCall list(List<T> values, Consumer<T> fields) {
        out.count(FIELD, values, true, false);
        for (T value : values) {
            fields.accept(value);
            out.noTaggedFields();
        }
        return this;
    }

    /** A list with a single struct. */
    KafkaCall one(Consumer<KafkaCall> fields) {
        return list(List.of(this), fields);
    }

    void send(FrameSocket socket) throws IOException {
        out.noTaggedFields();
        socket.send(ByteBufUtil.getBytes(frame));
    }

    /** The response, after its header. */
    WireReader receive(FrameSocket socket) throws IOException {
        WireReader response = new WireReader(Unpooled.wrappedBuffer(socket.receive()));
        response.int32("correlationId");
        if (api != Api.API_VERSIONS) {
            response.skipTaggedFields();
        }
        return response;
    }

    WireReader call(FrameSocket socket) throws IOException {
        send(socket);
        return receive(socket);
    }

    /** Reads an error code, and fails unless it is 0. */
    void check(WireReader response) throws IOException {
        short error = response.int16("errorCode");
        if (error != 0) {
            throw new IOException("the broker has answered " + api + " with error " + error);
        }
    }

    /** For responses that begin with the throttle time and an error code. Returns the rest. */
    WireReader receiveChecked(FrameSocket socket) throws IOException {
        WireReader response = receive(socket);
        response.int32("throttleTimeMs");
        check(response);
        return response;
    }

    WireReader callChecked(FrameSocket socket) throws IOException {
        send(socket);
        return receiveChecked(socket);
    }
}

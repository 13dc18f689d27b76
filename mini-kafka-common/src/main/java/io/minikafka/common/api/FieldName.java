package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.util.List;

/** The name of a field that most produce and fetch messages have. It is encoded once, and not for each message. Thread-safe. */
final class FieldName {
    static final FieldName ACKS = new FieldName("acks");
    static final FieldName BASE_OFFSET = new FieldName("baseOffset");
    static final FieldName COUNT = new FieldName("count");
    static final FieldName DURABLE_OFFSET = new FieldName("durableOffset");
    static final FieldName FORMAT = new FieldName("format");
    static final FieldName HIGH_WATERMARK = new FieldName("highWatermark");
    static final FieldName LAST_EPOCH = new FieldName("lastEpoch");
    static final FieldName LAST_STABLE_OFFSET = new FieldName("lastStableOffset");
    static final FieldName LEADER_EPOCH = new FieldName("leaderEpoch");
    static final FieldName LOG_APPEND_TIME_MS = new FieldName("logAppendTimeMs");
    static final FieldName LOG_START_OFFSET = new FieldName("logStartOffset");
    static final FieldName MAX_BYTES = new FieldName("maxBytes");
    static final FieldName MAX_WAIT_MS = new FieldName("maxWaitMs");
    static final FieldName MIN_BYTES = new FieldName("minBytes");
    static final FieldName OFFSET = new FieldName("offset");
    static final FieldName PARTITION = new FieldName("partition");
    static final FieldName PARTITIONS = new FieldName("partitions");
    static final FieldName SIZE = new FieldName("size");
    static final FieldName TIMEOUT_MS = new FieldName("timeoutMs");
    static final FieldName TOPIC = new FieldName("topic");
    static final FieldName TOPIC_ID = new FieldName("topicId");

    private final SerializedString encoded;

    private FieldName(String name) {
        encoded = new SerializedString(name);
        encoded.asQuotedUTF8(); // before other threads see it
    }

    void write(JsonGenerator out, long value) throws IOException {
        out.writeFieldName(encoded);
        out.writeNumber(value);
    }

    void write(JsonGenerator out, String value) throws IOException {
        out.writeFieldName(encoded);
        out.writeString(value);
    }

    void write(JsonGenerator out, List<? extends Json.Writer> elements) throws IOException {
        out.writeFieldName(encoded);
        out.writeStartArray();
        for (Json.Writer element : elements) {
            element.writeTo(out);
        }
        out.writeEndArray();
    }
}

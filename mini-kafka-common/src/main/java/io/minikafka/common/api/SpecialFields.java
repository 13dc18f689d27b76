package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The hand-written readers and writers that specifications name for fields with an irregular form in JSON. */
final class SpecialFields {
    /** 16 bytes, but not only zeros: that means no id in Kafka's protocol. */
    private static final Pattern TOPIC_ID = Pattern.compile("(?!A+$)[A-Za-z0-9_-]{21}[AQgw]");

    private SpecialFields() {}

    /** The topics are required unless the request changes brokers or groups. */
    static List<AlterConfigs.Topic> readAlteredTopics(JsonObject in) {
        return in.has("brokers") || in.has("groups")
                ? in.listOrEmpty("topics", AlterConfigs.Topic::read)
                : in.list("topics", AlterConfigs.Topic::read);
    }

    static Optional<String> readNewTopicId(JsonObject in) {
        Optional<String> id = Lists.readTopicId(in);
        if (id.isPresent() && !TOPIC_ID.matcher(id.get()).matches()) {
            throw in.wrong("topicId", "16 random bytes in base64 for URLs, without padding");
        }
        return id;
    }

    /** An older broker sends only {@code lastTimestamp}. */
    static long readLastBatchTimestamp(JsonObject in) {
        return in.int64(in.has("lastBatchTimestamp") ? "lastBatchTimestamp" : "lastTimestamp");
    }

    /** An element that has failed has neither a producer id nor an epoch. */
    static TransactionalProducer readProducerOrUnknown(JsonObject in) {
        return new TransactionalProducer(
                in.string("transactionalId"),
                in.int64("producerId", -1, Long.MAX_VALUE, -1),
                in.int32("producerEpoch", -1, Short.MAX_VALUE, -1));
    }

    static long readTimestamp(JsonObject in) {
        if (!in.isString("timestamp")) {
            return in.int64("timestamp", 0, Long.MAX_VALUE);
        }
        switch (in.string("timestamp")) {
            case "earliest":
                return ListOffsets.EARLIEST;
            case "latest":
                return ListOffsets.LATEST;
            default:
                throw in.wrong("timestamp", "milliseconds since the epoch, \"earliest\" or \"latest\"");
        }
    }

    static void writeTimestamp(JsonGenerator out, long timestamp) throws IOException {
        if (timestamp == ListOffsets.EARLIEST || timestamp == ListOffsets.LATEST) {
            out.writeStringField("timestamp", timestamp == ListOffsets.EARLIEST ? "earliest" : "latest");
        } else {
            out.writeNumberField("timestamp", timestamp);
        }
    }

    /** Clients of Kafka's protocol may commit any negative offset, but JSON-RPC has only {@link OffsetFetch#NONE}. */
    static void writeCommittedOffset(JsonGenerator out, long offset) throws IOException {
        out.writeNumberField("offset", Math.max(OffsetFetch.NONE, offset));
    }

    static Map<String, Long> readLags(JsonObject in) {
        Map<String, Long> lags = new LinkedHashMap<>();
        in.list("groups", group -> lags.put(group.string("groupId"), group.int64("lag")));
        return lags;
    }

    static void writeLags(JsonGenerator out, Map<String, Long> lags) throws IOException {
        out.writeArrayFieldStart("groups");
        for (Map.Entry<String, Long> group : lags.entrySet()) {
            out.writeStartObject();
            out.writeStringField("groupId", group.getKey());
            out.writeNumberField("lag", group.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    static List<byte[]> readEncoded(JsonObject in) {
        return in.list("values", value -> Base64.getDecoder().decode(value.string("base64")));
    }

    static void writeEncoded(JsonGenerator out, List<byte[]> values) throws IOException {
        out.writeArrayFieldStart("values");
        for (byte[] value : values) {
            out.writeStartObject();
            out.writeBinaryField("base64", value);
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}

package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SubjectSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
        Json.writeObjects(out, "groups", lags.entrySet(), (fields, group) -> {
            fields.writeStringField("groupId", group.getKey());
            fields.writeNumberField("lag", group.getValue());
        });
    }

    static List<byte[]> readEncoded(JsonObject in) {
        return in.list("values", value -> Base64.getDecoder().decode(value.string("base64")));
    }

    static void writeEncoded(JsonGenerator out, List<byte[]> values) throws IOException {
        Json.writeObjects(out, "values", values, (fields, value) -> fields.writeBinaryField("base64", value));
    }

    static Optional<AbortTransaction.Hanging> readHanging(JsonObject in) {
        if (in.has("transactionalId") == in.has("producerId")) {
            throw in.wrong("transactionalId", "either transactionalId, or producerId, topic and partition");
        }
        return in.has("producerId") ? Optional.of(AbortTransaction.Hanging.read(in)) : Optional.empty();
    }

    /** The short form with user and password stands for PLAIN. */
    static Optional<String> readMechanism(JsonObject in) {
        return Optional.ofNullable(in.has("user") ? "PLAIN" : in.string("mechanism", null));
    }

    static byte[] readCredentials(JsonObject in) {
        return in.has("user")
                ? ("\0" + in.string("user") + "\0" + in.string("password")).getBytes(StandardCharsets.UTF_8)
                : readToken(in);
    }

    static byte[] readToken(JsonObject in) {
        try {
            return Base64.getDecoder().decode(in.string("data"));
        } catch (IllegalArgumentException e) {
            throw new BrokerException(ErrorCode.INVALID_PARAMS, "data is not Base64 (RFC 4648 section 4)", e);
        }
    }

    static void writeToken(JsonGenerator out, byte[] token) throws IOException {
        out.writeStringField("data", Base64.getEncoder().encodeToString(token));
    }

    /** No exception shows a value. */
    static Map<String, String> readSourceConfig(JsonObject in) {
        if (in.isString("sourceConfig")) {
            throw new BrokerException(ErrorCode.INVALID_PARAMS, "params.sourceConfig is a string; allowed: an object");
        }
        JsonObject given = in.has("sourceConfig") ? in.object("sourceConfig") : JsonObject.EMPTY;
        Map<String, String> config = new HashMap<>();
        given.names().forEach(key -> given.secret(key).ifPresent(secret -> config.put(key, secret.value())));
        return config;
    }

    static Optional<Map<String, String>> readNewSourceConfig(JsonObject in) {
        return in.has("sourceConfig") ? Optional.of(readSourceConfig(in)) : Optional.empty();
    }

    static Optional<VerifyMirror.Range> readRange(JsonObject in) {
        if (Stream.of("topic", "partition", "offset", "endOffset").noneMatch(in::has)) {
            return Optional.empty();
        }
        if (in.has("topics")) {
            throw in.wrong("topics", "none in a request for a part of a partition");
        }
        in.int32("partition", 0, Integer.MAX_VALUE);
        return Optional.of(VerifyMirror.Range.read(in));
    }

    static void writeVerdict(JsonGenerator out, List<String> reasons) throws IOException {
        out.writeBooleanField("compatible", reasons.isEmpty());
        Lists.writeStrings(out, "reasons", reasons);
    }

    static Map<String, SubjectSettings> readSubjects(JsonObject in) {
        Map<String, SubjectSettings> subjects = new LinkedHashMap<>();
        in.list("subjects", subject -> subjects.put(subject.string("subject"), SubjectSettings.read(subject)));
        return subjects;
    }

    static void writeSubjects(JsonGenerator out, Map<String, SubjectSettings> subjects) throws IOException {
        Json.writeObjects(out, "subjects", subjects.entrySet(), (fields, subject) -> {
            fields.writeStringField("subject", subject.getKey());
            subject.getValue().writeFields(fields);
        });
    }

    static Map<String, List<String>> readSubjectTopics(JsonObject in) {
        return Lists.readMap(in, "topics", JsonObject::strings);
    }

    static void writeSubjectTopics(JsonGenerator out, Map<String, List<String>> topics) throws IOException {
        if (!topics.isEmpty()) {
            out.writeObjectFieldStart("topics");
            for (Map.Entry<String, List<String>> subject : topics.entrySet()) {
                Lists.writeStrings(out, subject.getKey(), subject.getValue());
            }
            out.writeEndObject();
        }
    }

    static List<QueueLimit> readLimits(JsonObject in) {
        return in.list(
                "limits",
                limit -> new QueueLimit(
                        limit.string("setting"),
                        limit.has("offset") ? OptionalLong.of(limit.int64("offset")) : OptionalLong.empty()));
    }

    static void writeLimits(JsonGenerator out, List<QueueLimit> limits) throws IOException {
        Json.writeObjects(out, "limits", limits, (fields, limit) -> {
            fields.writeStringField("setting", limit.setting());
            Json.writeOrNull(fields, "offset", limit.offset());
        });
    }
}

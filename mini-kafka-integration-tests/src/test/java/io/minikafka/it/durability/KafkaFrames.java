package io.minikafka.it.durability;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.network.RequestConvertToJson;

/** Translates between JSON and the frames of Kafka's protocol, with Kafka's own classes. A text stands for a batch with that value. */
final class KafkaFrames {
    private static final ObjectMapper JSON = RawClient.JSON
            .copy()
            .registerModule(new SimpleModule()
                    .addDeserializer(Uuid.class, fromText(Uuid::fromString))
                    .addDeserializer(
                            BaseRecords.class,
                            fromText(value -> MemoryRecords.withRecords(
                                    Compression.NONE, new SimpleRecord(value.getBytes(StandardCharsets.UTF_8))))));

    private KafkaFrames() {}

    static ByteBuffer request(Call call, String params) throws IOException {
        RequestHeader header = header(call);
        ApiMessage request = JSON.readValue(params, type(call).newRequest().getClass());
        return RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion());
    }

    static JsonNode response(Call call, ByteBuffer frame) {
        RequestHeader header = header(call);
        return RequestConvertToJson.response(AbstractResponse.parseResponse(frame, header), header.apiVersion());
    }

    private static RequestHeader header(Call call) {
        return new RequestHeader(ApiKeys.forId(type(call).apiKey()), (short) call.version(), "test", 1);
    }

    private static ApiMessageType type(Call call) {
        for (ApiMessageType type : ApiMessageType.values()) {
            if (type.name.equals(call.name())) {
                return type;
            }
        }
        throw new IllegalArgumentException("Kafka has no API " + call.name());
    }

    private static <T> JsonDeserializer<T> fromText(Function<String, T> parse) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return parse.apply(in.getText());
            }
        };
    }
}

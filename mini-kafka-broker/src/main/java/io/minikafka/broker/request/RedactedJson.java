package io.minikafka.broker.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.common.rpc.Json;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Set;

/** Shows a message without secrets and without the contents of records. A text is hidden unless its field is known to be harmless. */
public final class RedactedJson {
    private static final int MAX_CHARS = 2000;
    private static final int MAX_READ_BYTES = 32 << 10;
    private static final JsonFactory JSON = new JsonFactory();

    private static final Set<String> SHOWN_TEXTS = Set.of("""
            acks assignor clientId clientSoftwareName clientSoftwareVersion clusterId coordinatorKeys error format groupId groupIds
            groupInstanceId groups host instanceId isolationLevel keyType leader mechanism mechanisms memberId name protocolName
            protocolType queue resourceName serverAssignor state subject subscribedTopicNames subscribedTopics timestamp topic topicId
            topicName topics transactionalId type""".split("\\s"));

    /** Records, and maps in which even a name or a number may be secret. */
    private static final Set<String> HIDDEN_WHOLE = Set.of(
            "records",
            "headers",
            "key",
            "value",
            "values",
            "configs",
            "set",
            "settings",
            "sourceConfig",
            "command",
            "image");

    private RedactedJson() {}

    /** One line of JSON, which ends in {@code ...} if it was cut. It never fails, so that a request is served as without it. */
    public static String of(Json.Writer message) {
        ByteBuf json = Unpooled.buffer();
        StringWriter line = new StringWriter();
        try {
            try {
                Json.write(json, message, MAX_READ_BYTES);
            } finally {
                copy(json, line); // also the beginning of a longer message
            }
        } catch (IOException | RuntimeException e) {
            line.append("...");
        } finally {
            json.release();
        }
        return line.getBuffer().length() > MAX_CHARS
                ? line.getBuffer().substring(0, MAX_CHARS) + "..."
                : line.toString();
    }

    private static void copy(ByteBuf json, StringWriter line) throws IOException {
        try (JsonParser in = JSON.createParser(json.array(), json.arrayOffset(), json.readableBytes());
                JsonGenerator out = JSON.createGenerator(line).disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT)) {
            while (in.nextToken() != null) {
                if (in.hasToken(JsonToken.FIELD_NAME) && HIDDEN_WHOLE.contains(in.currentName())) {
                    out.writeStringField(in.currentName(), "[hidden]");
                    in.nextToken();
                    in.skipChildren();
                } else if (in.hasToken(JsonToken.VALUE_STRING)
                        && in.getTextLength() > 0
                        && !isShown(in.getParsingContext())) {
                    out.writeString("[hidden]");
                } else {
                    out.copyCurrentEvent(in);
                }
            }
        }
    }

    private static boolean isShown(JsonStreamContext place) {
        return place.inArray()
                ? isShown(place.getParent())
                : place.inObject() && SHOWN_TEXTS.contains(place.getCurrentName());
    }
}

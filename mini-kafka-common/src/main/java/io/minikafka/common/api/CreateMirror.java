package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.CreatedMirror;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** {@code createMirror}: begins to copy topics from another cluster. */
public final class CreateMirror {
    private CreateMirror() {}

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

    public static final class Request implements ApiRequest<Result> {
        public final NewMirror mirror;

        public Request(NewMirror mirror) {
            this.mirror = mirror;
        }

        static Request read(JsonObject in) {
            return new Request(new NewMirror(in.string("name"), in.string("source"))
                    .withSourceConfig(readSourceConfig(in))
                    .withTopicPattern(in.string("topicPattern", ""))
                    .withSinceMs(in.int64("sinceMs", -1, Long.MAX_VALUE, -1))
                    .withBytesPerSecond(in.int64("bytesPerSecond", 0, Long.MAX_VALUE, 0))
                    .withSchemasFrom(in.string("schemasFrom", ""))
                    .withAcls(in.bool("acls", false)));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.CREATE_MIRROR;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(new CreatedMirror(
                    result.strings("topics"), result.stringsOrEmpty("skippedTopics"), result.strings("warnings")));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", mirror.name);
            out.writeStringField("source", mirror.source);
            Lists.writeTexts(out, "sourceConfig", mirror.sourceConfig);
            out.writeStringField("topicPattern", mirror.topicPattern);
            out.writeNumberField("sinceMs", mirror.sinceMs);
            out.writeNumberField("bytesPerSecond", mirror.bytesPerSecond);
            out.writeStringField("schemasFrom", mirror.schemasFrom);
            out.writeBooleanField("acls", mirror.acls);
        }
    }

    public static final class Result implements ApiMessage {
        public final CreatedMirror created;

        public Result(CreatedMirror created) {
            this.created = created;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "topics", created.topics);
            Lists.writeStrings(out, "skippedTopics", created.skippedTopics);
            Lists.writeStrings(out, "warnings", created.warnings);
        }
    }
}

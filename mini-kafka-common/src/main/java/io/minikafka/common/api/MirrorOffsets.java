package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;

/**
 * {@code mirrorOffsets}: the broker that steers a mirror reads and writes offsets at the coordinator of groups. Between brokers only,
 * so the broker reads and writes the fields.
 */
public final class MirrorOffsets {
    private MirrorOffsets() {}

    public static final class Request implements ApiRequest<Result> {
        public final JsonObject fields;

        public Request(JsonObject fields) {
            this.fields = fields;
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.MIRROR_OFFSETS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            fields.writeFields(out);
        }
    }

    public static final class Result implements ApiMessage {
        public final JsonObject fields;

        public Result(JsonObject fields) {
            this.fields = fields;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            fields.writeFields(out);
        }
    }
}

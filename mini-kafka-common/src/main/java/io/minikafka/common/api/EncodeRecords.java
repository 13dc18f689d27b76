package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** {@code encodeRecords}: turns JSON into keys or values that name their schema, all or none. The broker that is asked serves it. */
public final class EncodeRecords {
    private EncodeRecords() {}

    public static final class Request implements ApiRequest<Result> {
        /** Names it by subject and version, by id or by guid. */
        public final GetSchema.Request schema;
        /** Protobuf's message; the first of the file if empty. */
        public final Optional<String> message;
        /** Each is a JSON text. */
        public final List<String> values;

        public Request(GetSchema.Request schema, Optional<String> message, List<String> values) {
            this.schema = schema;
            this.message = message;
            this.values = List.copyOf(values);
        }

        static Request read(JsonObject in) {
            return new Request(
                    GetSchema.Request.read(in), Optional.ofNullable(in.string("message", null)), in.strings("values"));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.ENCODE_RECORDS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            schema.writeFields(out);
            if (message.isPresent()) {
                out.writeStringField("message", message.get());
            }
            Lists.writeStrings(out, "values", values);
        }
    }

    public static final class Result implements ApiMessage {
        public final int id;
        /** With their prefix. Each is written as {@code {"base64":"…"}}, which {@code produce} takes. */
        public final List<byte[]> values;

        public Result(int id, List<byte[]> values) {
            this.id = id;
            this.values = List.copyOf(values);
        }

        static Result read(JsonObject in) {
            return new Result(
                    in.int32("id"),
                    in.list("values", value -> Base64.getDecoder().decode(value.string("base64"))));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeArrayFieldStart("values");
            for (byte[] value : values) {
                out.writeStartObject();
                out.writeBinaryField("base64", value);
                out.writeEndObject();
            }
            out.writeEndArray();
        }
    }
}

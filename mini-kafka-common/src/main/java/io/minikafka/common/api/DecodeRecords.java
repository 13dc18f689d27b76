package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code decodeRecords}: turns keys and values that name their schema into JSON. The broker that is asked serves it. */
public final class DecodeRecords {
    private DecodeRecords() {}

    public static final class Request implements ApiRequest<Result> {
        /** As {@code fetch} returns them. Keys, values and headers count. */
        public final List<JsonRecord> records;

        public Request(List<JsonRecord> records) {
            this.records = List.copyOf(records);
        }

        static Request read(JsonObject in) {
            return new Request(in.list("records", JsonRecord::read));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DECODE_RECORDS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "records", records);
        }
    }

    public static final class Result implements ApiMessage {
        /** In the order of the request. */
        public final List<Decoded> records;

        public Result(List<Decoded> records) {
            this.records = List.copyOf(records);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("records", Decoded::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "records", records);
        }
    }

    /** A part is empty if it names no schema that the caller may see, or does not decode. */
    public static final class Decoded implements ApiMessage {
        public final Optional<Part> key;
        public final Optional<Part> value;
        /** Why a part that names a schema is empty. */
        public final Optional<String> reason;

        public Decoded(Optional<Part> key, Optional<Part> value, Optional<String> reason) {
            this.key = key;
            this.value = value;
            this.reason = reason;
        }

        static Decoded read(JsonObject in) {
            return new Decoded(
                    Optional.of("key").filter(in::has).map(in::object).map(Part::read),
                    Optional.of("value").filter(in::has).map(in::object).map(Part::read),
                    Optional.ofNullable(in.string("reason", null)));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (key.isPresent()) {
                out.writeFieldName("key");
                key.get().writeTo(out);
            }
            if (value.isPresent()) {
                out.writeFieldName("value");
                value.get().writeTo(out);
            }
            if (reason.isPresent()) {
                out.writeStringField("reason", reason.get());
            }
        }
    }

    public static final class Part implements ApiMessage {
        public final int id;
        public final SchemaType type;
        /** The full name of the Protobuf message. */
        public final Optional<String> message;
        /** As text, so that a reader in JavaScript keeps all digits of a long number. */
        public final String json;

        public Part(int id, SchemaType type, Optional<String> message, String json) {
            this.id = id;
            this.type = type;
            this.message = message;
            this.json = json;
        }

        static Part read(JsonObject in) {
            return new Part(
                    in.int32("id"),
                    in.oneOf("schemaType", SchemaType.class),
                    Optional.ofNullable(in.string("message", null)),
                    in.string("json"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeStringField("schemaType", type.name());
            if (message.isPresent()) {
                out.writeStringField("message", message.get());
            }
            out.writeStringField("json", json);
        }
    }
}

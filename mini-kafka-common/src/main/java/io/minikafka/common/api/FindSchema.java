package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;

/** {@code findSchema}: the version of a subject that has a schema. Options: NORMALIZE, DELETED, SERIALIZED, RESOLVED. */
public final class FindSchema {
    private FindSchema() {}

    public static Result result(SchemaVersion version) {
        return new Result(version);
    }

    public static final class Request extends SchemaRequest<Result> {
        public final Schema schema;

        public Request(String subject, Schema schema, SchemaOption... options) {
            super(ApiMethod.FIND_SCHEMA, subject, options);
            this.schema = schema;
        }

        static Request read(JsonObject in) {
            return new Request(in.string("subject"), Schema.read(in), options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return result(SchemaVersion.read(result));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            schema.writeFields(out);
        }
    }

    public static final class Result implements ApiMessage {
        public final SchemaVersion version;

        private Result(SchemaVersion version) {
            this.version = version;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            version.writeFields(out);
        }
    }
}

package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.OptionalInt;

/** {@code registerSchema}: adds a version to a subject, unless it has the schema. Options: NORMALIZE, IMPORT, OLD_INDEXES, FORCE. The result has no text. */
public final class RegisterSchema {
    private RegisterSchema() {}

    public static Result result(SchemaVersion version) {
        return new Result(version);
    }

    public static final class Request extends SchemaRequest<Result> {
        public final Schema schema;
        /** Only for the mode IMPORT. */
        public final OptionalInt id;
        /** Any number in the mode IMPORT; otherwise only that of the next version. */
        public final OptionalInt version;

        public Request(String subject, Schema schema, OptionalInt id, OptionalInt version, SchemaOption... options) {
            super(ApiMethod.REGISTER_SCHEMA, subject, options);
            this.schema = schema;
            this.id = id;
            this.version = version;
        }

        public Request(String subject, Schema schema, SchemaOption... options) {
            this(subject, schema, OptionalInt.empty(), OptionalInt.empty(), options);
        }

        static Request read(JsonObject in) {
            int version = in.int32("version", -1, Integer.MAX_VALUE, 0);
            return new Request(
                    in.string("subject"),
                    Schema.read(in),
                    id(in),
                    version > 0 ? OptionalInt.of(version) : OptionalInt.empty(),
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return result(SchemaVersion.read(result));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            schema.writeFields(out);
            writeId(out, id);
            writeVersion(out, version.orElse(SchemaVersion.ALL));
        }
    }

    public static final class Result implements ApiMessage {
        public final SchemaVersion version;

        private Result(SchemaVersion version) {
            this.version = version;
        }

        @Override
        public boolean wasDoneBefore() {
            return version.existed();
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            version.writeFields(out);
        }
    }
}

package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code checkSchema}: whether a schema could be the next version of a subject. */
public final class CheckSchema {
    private CheckSchema() {}

    public static final class Request extends SchemaRequest<Result> {
        /** With which it is compared. {@link SchemaVersion#ALL}: with those that a registration would check. */
        public final int version;

        public final Schema schema;
        /** In place of the level of the subject. */
        public final Optional<Compatibility> compatibility;

        public Request(
                String subject,
                int version,
                Schema schema,
                Optional<Compatibility> compatibility,
                SchemaOption... options) {
            super(ApiMethod.CHECK_SCHEMA, subject, options);
            this.version = version;
            this.schema = schema;
            this.compatibility = compatibility;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.string("subject"),
                    version(in, SchemaVersion.ALL),
                    Schema.read(in),
                    SubjectSettings.read(in).compatibility,
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            writeVersion(out, version);
            schema.writeFields(out);
            new SubjectSettings(compatibility, Optional.empty()).writeFields(out);
        }
    }

    public static final class Result implements ApiMessage {
        /** Why it is not compatible; empty if it is. */
        public final List<String> reasons;

        public Result(List<String> reasons) {
            this.reasons = List.copyOf(reasons);
        }

        static Result read(JsonObject in) {
            return new Result(in.strings("reasons"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeBooleanField("compatible", reasons.isEmpty());
            Lists.writeStrings(out, "reasons", reasons);
        }
    }
}

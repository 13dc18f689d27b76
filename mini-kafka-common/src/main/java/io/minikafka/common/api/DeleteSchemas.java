package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** {@code deleteSchemas}: deletes one version, or all of a subject. Option: PERMANENT. */
public final class DeleteSchemas {
    private DeleteSchemas() {}

    public static final class Request extends SchemaRequest<Result> {
        /** May be {@link SchemaVersion#LATEST} or {@link SchemaVersion#ALL}. */
        public final int version;
        /** If the subject has a version with a higher number, nothing is deleted. */
        public final OptionalInt lastVersion;
        /** If the last of the versions to delete has another id, nothing is deleted. A permanent delete lets a number be used again. */
        public final OptionalInt lastId;
        /** Whether the deletion is only checked. */
        public final boolean validates;

        public Request(String subject, int version, SchemaOption... options) {
            this(subject, version, OptionalInt.empty(), OptionalInt.empty(), options);
        }

        public Request(
                String subject, int version, OptionalInt lastVersion, OptionalInt lastId, SchemaOption... options) {
            this(subject, version, lastVersion, lastId, false, options);
        }

        private Request(
                String subject,
                int version,
                OptionalInt lastVersion,
                OptionalInt lastId,
                boolean validates,
                SchemaOption... options) {
            super(ApiMethod.DELETE_SCHEMAS, subject, options);
            this.validates = validates;
            this.version = version;
            this.lastVersion = lastVersion;
            this.lastId = lastId;
        }

        /** Returns a request that only checks the deletion. A broker of an earlier release refuses it with INVALID_PARAMS. */
        public static Request validating(String subject, int version, SchemaOption... options) {
            return new Request(subject, version, OptionalInt.empty(), OptionalInt.empty(), true, options);
        }

        static Request read(JsonObject in) {
            boolean validates = in.has("validate");
            if (validates && in.has("subject")) {
                throw in.wrong("validate", "none, unless subject is absent");
            }
            int last = in.int32("lastVersion", 1, Integer.MAX_VALUE, 0);
            return new Request(
                    in.string(validates ? "validate" : "subject"),
                    version(in, SchemaVersion.ALL),
                    last > 0 ? OptionalInt.of(last) : OptionalInt.empty(),
                    in.has("lastId") ? OptionalInt.of(in.int32("lastId")) : OptionalInt.empty(),
                    validates,
                    options(in));
        }

        @Override
        String subjectField() {
            return validates ? "validate" : super.subjectField();
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            writeVersion(out, version);
            if (lastVersion.isPresent()) {
                out.writeNumberField("lastVersion", lastVersion.getAsInt());
            }
            if (lastId.isPresent()) {
                out.writeNumberField("lastId", lastId.getAsInt());
            }
        }
    }

    public static final class Result implements ApiMessage {
        public final List<Integer> versions;

        public Result(List<Integer> versions) {
            this.versions = List.copyOf(versions);
        }

        static Result read(JsonObject in) {
            return new Result(in.int32s("versions"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeInts(out, "versions", versions);
        }
    }
}
